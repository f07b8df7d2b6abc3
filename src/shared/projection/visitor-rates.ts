/** Folds the rates that `rate N` has given to crowds. It reads the request, because a paused run has no answer yet. Pure. */
import { bodyOf } from "../events/event-record.ts";
import { decodeOrNull } from "../events/preview.ts";
import type { Plan } from "../plan/plan.ts";
import { labVisitorRate, rateOfRequest } from "../plan/visitor-rate.ts";

export class VisitorRates {
	readonly #plan: Plan;
	#rates = new Map<number, number>();

	constructor(plan: Plan) {
		this.#plan = plan;
	}

	clone(): VisitorRates {
		const copy = new VisitorRates(this.#plan);
		copy.#rates = new Map(this.#rates);
		return copy;
	}

	/** Undefined until a command has set it. */
	of(node: number): number | undefined {
		return this.#rates.get(node);
	}

	onAsked(words: Int32Array, start: number, node: number): void {
		const perSecond = rateOfRequest(node, decodeOrNull(bodyOf(words, start)), this.#plan);
		if (perSecond !== null) this.#rates.set(node, perSecond);
	}

	/** The rate is only in memory, so a crowd restarts with that of the lab. */
	onCrash(node: number): void {
		const labRate = labVisitorRate(this.#plan, node);
		if (labRate !== undefined && this.#rates.has(node)) this.#rates.set(node, labRate);
	}
}
