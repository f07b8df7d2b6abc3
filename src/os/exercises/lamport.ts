/**
 * The exercise on Lamport clocks. The judge causes events at the nodes, one at a time, and collects their timestamps.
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
import { drawToken, judgeTimer, ms, nodesSetting, settledSetting } from "./judging.ts";
import { lamportInvariants } from "./lamport-invariants.ts";

const answerTimeoutUs = 100 * ms;
const reportTimeoutUs = 200 * ms;

const settings = [nodesSetting, settledSetting] as const;

function startJudge(ctx: NodeContext, { nodes, settledUs }: ConfigOf<typeof settings>): Service {
	/** The sends whose receiver has not reported yet, by event. */
	const unreported = new Map<unknown, { readonly event: string; readonly to: string; readonly askedUs: number }>();
	let eventCount = 0;

	function publish(stamped: Omit<StampedEvent, "time">, { time }: MaelstromBody): void {
		const { node, kind, ageUs } = stamped;
		if (typeof time === "number" && Number.isFinite(time)) {
			ctx.fact(eventStamped, { ...stamped, time });
			return;
		}
		const given = time === undefined ? "no field time" : `the time ${excerpt(jsonText(time))}`;
		ctx.fact(stampMissed, {
			node,
			ageUs,
			problem: `the message of ${node} about a ${kind} event had ${given}; it must be a number`,
			isExcusable: false,
		});
	}

	const rpc = new RpcClient(ctx, (from, body) => {
		const send = body.type === "received" ? unreported.get(body.event) : undefined;
		if (send?.to !== from) return;
		unreported.delete(send.event);
		publish({ node: from, kind: "receive", event: send.event, ageUs: ctx.monoUs() - send.askedUs }, body);
	});

	/** @param to null for a local event */
	function* causeEvent(node: string, to: string | null): Task<string> {
		const event = `e${++eventCount}-${drawToken(ctx)}`;
		const askedUs = ctx.monoUs();
		const kind = to === null ? "local" : "send";
		if (to !== null) unreported.set(event, { event, to, askedUs });
		const result = yield* rpc.call(node, { type: kind, event, ...(to !== null && { to }) }, answerTimeoutUs);
		const ageUs = ctx.monoUs() - askedUs;
		if (result.kind === "ok") publish({ node, kind, event, ageUs }, result.body);
		else
			ctx.fact(stampMissed, {
				node,
				ageUs,
				problem: `the request ${kind} to ${node} ${result.problem}, although ${node} was running`,
				isExcusable: true,
			});
		return event;
	}

	function* boot(): Task {
		while (ctx.monoUs() < settledUs) {
			yield* ctx.sleep(20 * ms + ctx.random.below(160 * ms), judgeTimer);
			const node = ctx.random.pick(nodes);
			const others = nodes.filter((other) => other !== node);
			yield* causeEvent(node, others.length > 0 && ctx.random.chance(0.5) ? ctx.random.pick(others) : null);
		}
		for (const [index, node] of nodes.entries()) {
			const to = required(nodes[(index + 1) % nodes.length], "the next node");
			const askedUs = ctx.monoUs();
			const event = yield* causeEvent(node, to);
			yield* ctx.sleep(reportTimeoutUs, judgeTimer);
			const problem = `${node} was asked to send ${event} to ${to}, but ${to} did not report it with a message of the type received`;
			if (unreported.has(event))
				ctx.fact(stampMissed, { node: to, ageUs: ctx.monoUs() - askedUs, problem, isExcusable: false });
		}
	}

	return { boot, on: rpc.on };
}

export const lamportJudgeDefinition: ServiceDefinition = {
	name: "exercise-lamport-judge",
	version: 1,
	summary: "Causes events at nodes that run a program, and judges whether their timestamps follow causality.",
	names: [...rpcNames, judgeTimer, eventStamped, stampMissed, ...lamportInvariants.map(({ name }) => name)],
	invariants: lamportInvariants,
	settings,
	configure: (config, lab?: LabContext) => readSettings("exercise-lamport-judge", settings, config, lab).config,
	start: startJudge,
};
