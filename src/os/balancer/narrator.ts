/**
 * Tells which servers a balancer uses, and when it panics or refuses requests. It publishes no facts, so this reads its
 * log lines. Pure.
 */

import type { LogEntry } from "../../shared/events/recorded-texts.ts";
import type { Narration, Narrator, Source } from "../../shared/narration/narration.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { pluralise } from "../../shared/plural.ts";
import { formatThousands, usPerSecond } from "../../shared/units.ts";
import { Period } from "../common/period-narration.ts";
import { refusedMeasure } from "./balancer.ts";
import { balancerService } from "./config.ts";

const togetherUs = usPerSecond / 2;

/** What a balancer has decided since its start. */
interface Decisions {
	readonly servers: Map<number, "up" | "down" | "draining" | "spare">;
	isPanicking: boolean;
}

class BalancerNarration {
	readonly #run: Narration;
	readonly #isAlone: boolean;
	readonly #decisions = new Map<number, Decisions>();
	readonly #refusals = new Map<number, Period>();

	constructor(run: Narration) {
		this.#run = run;
		this.#isAlone = run.nodesOf(balancerService).length === 1;
	}

	onCrash(source: Source): void {
		this.#decisions.delete(source.node);
		this.#refusals.get(source.node)?.end({
			tone: "problem",
			text: `${this.#nameOf(source)} was still refusing requests when it crashed`,
			label: "requests refused",
		});
	}

	onLogEntry(entry: LogEntry, source: Source): void {
		switch (entry.code) {
			case "serverDown":
				this.#onDown(entry.server, entry.failures, source);
				break;
			case "serverUp":
			case "serverUndrained":
				this.#onUp(entry.server, entry.slowStartUs > 0, source);
				break;
			case "serverDraining":
				this.#onDraining(entry.server, entry.outstanding, source);
				break;
			case "serverDrained":
				this.#onDrained(entry.server, source);
				break;
			case "panicBegan":
			case "panicEnded":
				this.#onPanic(entry.code === "panicBegan", `${entry.upCount} of ${entry.serverCount}`, source);
				break;
			default:
				// Another service on the same node logged it.
				break;
		}
	}

	#onDown(name: string, failures: number, source: Source): void {
		const decisions = this.#decisionsOf(source);
		const server = this.#run.nodeOf(name);
		const wasUsed = decisions.servers.get(server) === "up";
		const isSpare = !wasUsed && this.#run.faults.on(server, "off") !== null;
		decisions.servers.set(server, isSpare ? "spare" : "down");
		if (isSpare) return;
		// In a panic, which is logged next, the balancer goes on using the server.
		this.#run.tellAfterInstant(() => {
			const hasStopped = wasUsed && !decisions.isPanicking;
			return [
				{
					topic: "servers found to be down",
					tone: "progress",
					importance: "major",
					text: `${this.#nameOf(source)} ${hasStopped ? `stopped using ${who}` : `considered ${who} down`}`,
					detail: failures === 1 ? ", after a failed health check" : `, after ${failures} failed health checks`,
					label: `${who} ${hasStopped ? "taken out" : "considered down"}`,
					subject: name,
					nodes: [source.node, server],
					togetherUs,
				},
			];
		});
	}

	#onDraining(name: string, outstanding: number, source: Source): void {
		const server = this.#run.nodeOf(name);
		this.#decisionsOf(source).servers.set(server, "draining");
		this.#run.tell({
			topic: "servers that began to drain",
			tone: "progress",
			importance: "major",
			text: `${this.#nameOf(source)} began to drain ${who}`,
			detail: `: no new requests${outstanding === 0 ? "" : `, ${pluralise(outstanding, "request")} still running`}`,
			label: `${who} draining`,
			subject: name,
			nodes: [source.node, server],
		});
	}

	#onDrained(name: string, source: Source): void {
		this.#run.tell({
			topic: "drained servers",
			tone: "progress",
			importance: "major",
			text: `${this.#nameOf(source)} had drained ${who}`,
			detail: ": no request was left",
			label: `${who} drained`,
			subject: name,
			nodes: [source.node, this.#run.nodeOf(name)],
		});
	}

	#onUp(name: string, hasSlowStart: boolean, source: Source): void {
		const { servers, isPanicking } = this.#decisionsOf(source);
		const server = this.#run.nodeOf(name);
		const before = servers.get(server) ?? "up";
		servers.set(server, "up");
		if (before === "up") return;
		if (before === "spare") {
			this.#onSpareJoined(name, source);
			return;
		}
		this.#run.tell({
			topic: "servers found to be up",
			tone: "recovery",
			text: `${this.#nameOf(source)} ${isPanicking && before === "down" ? `considered ${who} up again` : `took ${who} back into use`}`,
			detail: hasSlowStart ? ", with a slow start" : "",
			label: `${who} back in use`,
			subject: name,
			nodes: [source.node, server],
			togetherUs,
		});
	}

	#onSpareJoined(name: string, source: Source): void {
		this.#run.tell({
			topic: "spares that came into use",
			tone: "progress",
			text: `${this.#nameOf(source)} began to use ${who}`,
			label: `${who} in use`,
			subject: name,
			nodes: [source.node, this.#run.nodeOf(name)],
			togetherUs,
		});
	}

	#onPanic(isPanicking: boolean, share: string, source: Source): void {
		this.#decisionsOf(source).isPanicking = isPanicking;
		this.#run.tell({
			topic: "changes of panic mode",
			tone: isPanicking ? "problem" : "recovery",
			text: `${this.#nameOf(source)} ${isPanicking ? "panicked and used all servers" : "ended its panic"}`,
			detail: `: it considered ${share} servers up`,
			label: isPanicking ? "panic" : "panic over",
		});
	}

	onRefused(count: number, source: Source): void {
		const name = this.#nameOf(source);
		const refusals =
			this.#refusals.get(source.node) ??
			new Period(this.#run, {
				topic: "changes of admission",
				label: "requests refused",
				beginText: `${name} was refusing requests`,
				lastingText: `${name} was still refusing requests`,
			});
		this.#refusals.set(source.node, refusals);
		if (count > 0) refusals.update({ count, text: `${formatThousands(count)} per second` }, source);
		// Refusals also stop when no request arrives, so only the clients can tell of a recovery.
		else refusals.end({ tone: "progress", text: `${name} had stopped refusing requests`, label: "no more refusals" });
	}

	#nameOf({ name }: Source): string {
		return this.#isAlone ? "the balancer" : name;
	}

	#decisionsOf({ node }: Source): Decisions {
		const decisions = this.#decisions.get(node) ?? { servers: new Map(), isPanicking: false };
		this.#decisions.set(node, decisions);
		return decisions;
	}
}

export const balancerNarrator: Narrator = {
	start(run) {
		const narration = new BalancerNarration(run);
		run.onLogEntry(balancerService, (entry, source) => narration.onLogEntry(entry, source));
		run.onMeasured(refusedMeasure, (count, source) => narration.onRefused(count, source));
		run.onEvent("nodeCrashed", (_event, source) => narration.onCrash(source));
	},
};
