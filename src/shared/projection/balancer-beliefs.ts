/**
 * Folds what each balancer believes about the health of its servers. It publishes no fact about it, so this reads its
 * log lines. test/simulator/pictures compares it with the balancer's memory. Pure.
 */
import { bodyOf } from "../events/event-record.ts";
import { decodeOrNull } from "../events/preview.ts";
import { parseLogEntry } from "../events/recorded-texts.ts";
import type { ServerBelief } from "../events/snapshot.ts";
import type { Plan } from "../plan/plan.ts";
import { planIndexOf } from "../plan/plan-index.ts";

export class BalancerBeliefs {
	readonly #plan: Plan;
	/** By balancer. The lists are never changed, so clones and snapshots share them. */
	#beliefs = new Map<number, readonly ServerBelief[]>();

	constructor(plan: Plan) {
		this.#plan = plan;
	}

	clone(): BalancerBeliefs {
		const copy = new BalancerBeliefs(this.#plan);
		copy.#beliefs = new Map(this.#beliefs);
		return copy;
	}

	of(node: number): readonly ServerBelief[] | undefined {
		return this.#beliefs.get(node);
	}

	onLogLine(words: Int32Array, start: number, node: number): void {
		if (!this.#plan.nodes[node]?.services.some(({ service }) => service === "balancer")) return;
		const line = decodeOrNull(bodyOf(words, start));
		const entry = typeof line === "string" ? parseLogEntry(line) : null;
		if (entry?.code === "serverUp" || entry?.code === "serverUndrained") this.#believe(node, entry.server, "up");
		else if (entry?.code === "serverDown") this.#believe(node, entry.server, "down");
		else if (entry?.code === "serverDraining") this.#believe(node, entry.server, "draining");
	}

	onCrash(node: number): void {
		this.#beliefs.delete(node);
	}

	#believe(balancer: number, name: string, state: ServerBelief["state"]): void {
		const server = planIndexOf(this.#plan).vertexOf(name);
		const beliefs = this.#beliefs.get(balancer) ?? [];
		const before = beliefs.find((belief) => belief.server === server);
		// The recovery of a draining server is not logged, so "down" could outlast the belief.
		if (server === undefined || (state === "down" && before?.state === "draining")) return;
		this.#beliefs.set(balancer, [...beliefs.filter((belief) => belief !== before), { server, state }]);
	}
}
