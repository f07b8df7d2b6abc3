/**
 * Folds which web servers are draining. Neither service publishes a fact about it, so this reads the servers' answers
 * to `ask` and the balancers' log lines. src/os/balancer/draining.test.ts compares it with both services. Pure.
 */
import { bodyOf } from "../events/event-record.ts";
import { decodeOrNull } from "../events/preview.ts";
import { parseDrainAnswer, parseLogEntry } from "../events/recorded-texts.ts";
import type { DrainState } from "../events/snapshot.ts";
import type { Plan } from "../plan/plan.ts";
import { planIndexOf } from "../plan/plan-index.ts";

export class DrainStates {
	readonly #plan: Plan;
	/** The servers that ask for no new requests. */
	#draining = new Set<number>();
	/** For each server, the balancers that know it, and whether each has drained it. */
	#balancers = new Map<number, ReadonlyMap<number, boolean>>();

	constructor(plan: Plan) {
		this.#plan = plan;
	}

	clone(): DrainStates {
		const copy = new DrainStates(this.#plan);
		copy.#draining = new Set(this.#draining);
		copy.#balancers = new Map(this.#balancers);
		return copy;
	}

	/** Undefined unless the node is a web server that asks for no new requests. */
	of(node: number): DrainState | undefined {
		if (!this.#draining.has(node)) return undefined;
		const haveDrained = [...(this.#balancers.get(node)?.values() ?? [])];
		return haveDrained.length > 0 && !haveDrained.includes(false) ? "drained" : "draining";
	}

	onAnswer(words: Int32Array, start: number, node: number): void {
		if (!this.#runs(node, "web-server")) return;
		const text = decodeOrNull(bodyOf(words, start));
		const answer = typeof text === "string" ? parseDrainAnswer(text) : null;
		if (answer === "draining") this.#draining.add(node);
		else if (answer === "serving") this.#draining.delete(node);
	}

	onLogLine(words: Int32Array, start: number, node: number): void {
		if (!this.#runs(node, "balancer")) return;
		const line = decodeOrNull(bodyOf(words, start));
		const entry = typeof line === "string" ? parseLogEntry(line) : null;
		// A pair's server can share the balancer's node.
		if (entry === null || !("server" in entry) || entry.code === "steppedDown") return;
		const server = planIndexOf(this.#plan).vertexOf(entry.server);
		if (server === undefined) return;
		const balancers = this.#balancers.get(server);
		// Failed health checks do not end draining.
		if (entry.code === "serverDown" && balancers?.has(node) === true) return;
		this.#balancers.set(server, new Map(balancers).set(node, entry.code === "serverDrained"));
	}

	/** A server forgets that it is draining, and a balancer has no requests left to wait for. */
	onCrash(node: number): void {
		this.#draining.delete(node);
		for (const [server, balancers] of this.#balancers)
			if (balancers.get(node) === false)
				this.#balancers.set(server, new Map([...balancers].filter(([balancer]) => balancer !== node)));
	}

	#runs(node: number, name: string): boolean {
		return this.#plan.nodes[node]?.services.some(({ service }) => service === name) === true;
	}
}
