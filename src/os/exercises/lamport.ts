/**
 * The exercise on Lamport clocks. The judge causes events at the nodes, and collects their timestamps.
 * An event's name is random, so a node that reports receiving it must really have got a message that followed the send.
 */

import type { NodeContext, Service, ServiceDefinition, Task } from "../../core/node-api.ts";
import { required } from "../../shared/errors.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { MaelstromBody } from "../../shared/program/message.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { excerpt, jsonText } from "../maelstrom/json.ts";
import { RpcClient, rpcNames } from "../maelstrom/rpc.ts";
import { eventStamped, type StampedEvent, stampMissed } from "./fact-names.ts";
import { drawMessageId, drawToken, judgeTimer, ms, nodesSetting, sleepBetween } from "./judging.ts";
import { lamportInvariants, lamportJudgeService, reportTimeoutUs } from "./lamport-invariants.ts";
import { drawUnusedToken, ruleSettings } from "./strict-rules.ts";

const answerTimeoutUs = 100 * ms;
const gap = { minUs: 20 * ms, maxUs: 180 * ms };
/** Shorter than a sync, so that the events of a burst overlap in a program that waits for its disk. */
const burstGap = { minUs: 0, maxUs: 2 * ms };
const burstSizes = [1, 1, 1, 1, 1, 1, 1, 1, 2, 4];

const streakRatio = 0.2;
/** On average, it leaves time for three syncs for each event. */
const streakGap = { minUs: 25 * ms, maxUs: 50 * ms };

const settings = [
	nodesSetting,
	...ruleSettings,
	{
		key: "streak",
		label: "Streak",
		help: "Some runs end with this many events in quick succession: local events of one node, or its sends and their receives.",
		type: { kind: "integer", from: 2, to: 1_000 },
		onlyWith: { key: "rules", choices: ["strict"] },
	},
] as const;
type Config = ConfigOf<typeof settings>;

class LamportJudge implements Service {
	readonly on: RpcClient["on"];
	readonly #ctx: NodeContext;
	readonly #config: Config;
	readonly #isStrict: boolean;
	readonly #rpc: RpcClient;
	/** The sends whose receiver has not reported yet, by event. */
	readonly #unreported = new Map<unknown, { readonly event: string; readonly to: string; readonly askedUs: number }>();
	readonly #tokens = new Set<number>();
	#eventCount = 0;
	#hasReport = false;

	constructor(ctx: NodeContext, config: Config) {
		this.#ctx = ctx;
		this.#config = config;
		this.#isStrict = config.rules === "strict";
		const nextId = this.#isStrict ? () => drawMessageId(ctx) : undefined;
		this.#rpc = new RpcClient(ctx, (from, body) => this.#onReport(from, body), nextId);
		this.on = this.#rpc.on;
	}

	boot(): Task {
		return this.#isStrict ? this.#causeBursts() : this.#causeUntilSettled();
	}

	*#causeUntilSettled(): Task {
		const ctx = this.#ctx;
		const { nodes, settledUs } = this.#config;
		while (ctx.monoUs() < settledUs) {
			yield* sleepBetween(ctx, gap);
			const node = ctx.random.pick(nodes);
			yield* this.#causeEvent(node, this.#drawReceiver(node));
		}
		for (const [index, node] of nodes.entries())
			yield* this.#expectReport(node, required(nodes[(index + 1) % nodes.length], "the next node"));
	}

	*#causeBursts(): Task {
		const ctx = this.#ctx;
		const { streak } = this.#config;
		const hasStreak = streak !== undefined && ctx.random.chance(streakRatio);
		// Without a report, the checks would not be decided.
		while (ctx.monoUs() < this.#config.untilUs || !this.#hasReport) {
			yield* sleepBetween(ctx, gap);
			const node = ctx.random.pick(this.#config.nodes);
			for (let left = ctx.random.pick(burstSizes); left > 0; left--) {
				const to = this.#drawReceiver(node);
				ctx.spawn(to === null ? this.#causeEvent(node, null) : this.#expectReport(node, to));
				if (left > 1) yield* sleepBetween(ctx, burstGap);
			}
		}
		if (hasStreak) yield* this.#causeStreak(streak);
	}

	/** The events come in pairs, so that one arrives while the other is being saved. */
	*#causeStreak(length: number): Task {
		const ctx = this.#ctx;
		const node = ctx.random.pick(this.#config.nodes);
		const to = this.#drawReceiver(node);
		const requestCount = to === null ? length : length / 2;
		for (let count = 0; count < requestCount; count++) {
			yield* sleepBetween(ctx, count % 2 === 0 ? streakGap : burstGap);
			ctx.spawn(this.#causeEvent(node, to));
		}
	}

	/** @returns null for a local event */
	#drawReceiver(sender: string): string | null {
		const { random } = this.#ctx;
		const others = this.#config.nodes.filter((other) => other !== sender);
		return others.length > 0 && random.chance(0.5) ? random.pick(others) : null;
	}

	/** A counter in the name would be a perfect timestamp. */
	#drawName(): string {
		const ctx = this.#ctx;
		return this.#isStrict ? `e${drawUnusedToken(ctx, this.#tokens)}` : `e${++this.#eventCount}-${drawToken(ctx)}`;
	}

	/**
	 * @param to null for a local event
	 * @returns the event's name, and whether the node replied
	 */
	*#causeEvent(node: string, to: string | null): Task<{ readonly event: string; readonly isAnswered: boolean }> {
		const ctx = this.#ctx;
		const event = this.#drawName();
		const askedUs = ctx.monoUs();
		const kind = to === null ? "local" : "send";
		if (to !== null) this.#unreported.set(event, { event, to, askedUs });
		const result = yield* this.#rpc.call(node, { type: kind, event, ...(to !== null && { to }) }, answerTimeoutUs);
		const ageUs = ctx.monoUs() - askedUs;
		if (result.kind === "ok") this.#publish({ node, kind, event, ageUs }, result.body);
		else
			ctx.fact(stampMissed, {
				node,
				ageUs,
				problem: `the request ${kind} to ${node} ${result.problem}, although ${node} was running`,
				isExcusable: true,
			});
		return { event, isAnswered: result.kind === "ok" };
	}

	*#expectReport(node: string, to: string): Task {
		const ctx = this.#ctx;
		const askedUs = ctx.monoUs();
		const { event, isAnswered } = yield* this.#causeEvent(node, to);
		if (this.#isStrict && !isAnswered) return;
		yield* ctx.sleep(reportTimeoutUs, judgeTimer);
		if (!this.#unreported.has(event)) return;
		ctx.fact(stampMissed, {
			node: to,
			ageUs: ctx.monoUs() - askedUs,
			problem: `${node} was asked to send ${event} to ${to}, but ${to} did not report it with a message of the type received`,
			isExcusable: false,
			...(this.#isStrict && { sender: node }),
		});
	}

	#onReport(from: string, body: MaelstromBody): void {
		const send = body.type === "received" ? this.#unreported.get(body.event) : undefined;
		if (send?.to !== from) return;
		this.#unreported.delete(send.event);
		this.#hasReport = true;
		this.#publish({ node: from, kind: "receive", event: send.event, ageUs: this.#ctx.monoUs() - send.askedUs }, body);
	}

	#publish(stamped: Omit<StampedEvent, "time">, { time }: MaelstromBody): void {
		const { node, kind, ageUs } = stamped;
		if (typeof time === "number" && Number.isFinite(time)) {
			this.#ctx.fact(eventStamped, { ...stamped, time });
			return;
		}
		const given = time === undefined ? "no field time" : `the time ${excerpt(jsonText(time))}`;
		this.#ctx.fact(stampMissed, {
			node,
			ageUs,
			problem: `the message of ${node} about a ${kind} event had ${given}; it must be a number`,
			isExcusable: false,
		});
	}
}

export const lamportJudgeDefinition: ServiceDefinition = {
	name: lamportJudgeService,
	version: 1,
	names: [...rpcNames, judgeTimer, eventStamped, stampMissed, ...lamportInvariants.map(({ name }) => name)],
	invariants: lamportInvariants,
	settings,
	configure: (config, lab?: LabContext) => readSettings(lamportJudgeService, settings, config, lab).config,
	start: (ctx, config: Config) => new LamportJudge(ctx, config),
};
