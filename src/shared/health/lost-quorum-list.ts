/** Finds the periods in which a service had too few nodes in reach to decide anything. Pure. */
import type { QuorumNeed } from "../narration/narration.ts";
import type { LostQuorum } from "./health.ts";

/** Bounds the memory, because a session file can claim any number. */
const periodsMax = 100_000;
/** A change in one of them begins a new period. */
const needFields = ["text", "isTotal", "isCutOff", "hasOwnCause"] as const;

interface OpenPeriod extends LostQuorum {
	endUs: number | null;
}

interface Watch {
	describe(): QuorumNeed | null;
	open: OpenPeriod | null;
}

export class LostQuorumList {
	readonly #watches: Watch[] = [];
	readonly #periods: OpenPeriod[] = [];

	get items(): readonly LostQuorum[] {
		return this.#periods.map((period) => ({ ...period }));
	}

	watch(describe: Watch["describe"]): void {
		this.#watches.push({ describe, open: null });
	}

	check(atUs: number): void {
		for (const watch of this.#watches) {
			const need = watch.describe();
			if (needFields.every((field) => need?.[field] === watch.open?.[field])) continue;
			if (watch.open !== null) watch.open.endUs = atUs;
			watch.open = need && { ...need, fromUs: atUs, endUs: null };
			if (watch.open !== null && this.#periods.length < periodsMax) this.#periods.push(watch.open);
		}
	}
}
