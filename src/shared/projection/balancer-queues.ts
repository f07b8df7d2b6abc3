/** Counts the requests in each balancer's queue, from the spans of their waits. Pure. */
import { offsetOf } from "../events/event-record.ts";
import type { Plan } from "../plan/plan.ts";

const waitSpan = "balancer.wait";
const nameOffsets = { started: offsetOf("spanStarted", "name"), finished: offsetOf("spanFinished", "name") };

export class BalancerQueues {
	readonly #plan: Plan;
	/** Index into the plan's names; -1 without a balancer. */
	readonly #name: number;
	#lengths = new Map<number, number>();

	constructor(plan: Plan) {
		this.#plan = plan;
		this.#name = plan.names.indexOf(waitSpan);
	}

	clone(): BalancerQueues {
		const copy = new BalancerQueues(this.#plan);
		copy.#lengths = new Map(this.#lengths);
		return copy;
	}

	of(node: number): number {
		return this.#lengths.get(node) ?? 0;
	}

	onSpanStarted(words: Int32Array, start: number, node: number): void {
		if (words[start + nameOffsets.started] === this.#name) this.#lengths.set(node, this.of(node) + 1);
	}

	onSpanFinished(words: Int32Array, start: number, node: number): void {
		if (words[start + nameOffsets.finished] === this.#name) this.#lengths.set(node, Math.max(0, this.of(node) - 1));
	}

	onCrash(node: number): void {
		this.#lengths.delete(node);
	}
}
