/** The outages of a run: periods in which users did not get what they asked for. `quorate why` explains each. Pure. */

/** What users did not get, in words that follow a count: "visit failed", "visits failed". */
export interface LossKind {
	/** The same in all runs of a lab. */
	readonly id: string;
	readonly text: readonly [one: string, many: string];
}

export interface Outage {
	readonly kind: LossKind;
	/** The time of each loss, ascending. Never empty. */
	readonly timesUs: readonly number[];
}

interface RecordedOutage extends Outage {
	readonly timesUs: number[];
	/** When it was certain to be over; null until then. */
	endUs: number | null;
}

/** Bounds the memory, because a session file can claim any number. */
const lossesMax = 5_000_000;

export class OutageList {
	/** In order of their beginning. */
	readonly items: RecordedOutage[] = [];
	readonly #open = new Map<string, RecordedOutage>();
	#lossCount = 0;

	addLoss(kind: LossKind, atUs: number): void {
		if (++this.#lossCount > lossesMax) return;
		const open = this.#open.get(kind.id);
		if (open !== undefined) {
			open.timesUs.push(atUs);
			return;
		}
		const outage = { kind, timesUs: [atUs], endUs: null };
		this.#open.set(kind.id, outage);
		this.items.push(outage);
	}

	end(kind: LossKind, atUs: number): void {
		const open = this.#open.get(kind.id);
		if (open !== undefined) open.endUs = atUs;
		this.#open.delete(kind.id);
	}
}
