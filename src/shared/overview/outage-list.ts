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

/** Bounds the memory, because a session file can claim any number. */
const lossesMax = 5_000_000;

export class OutageList {
	/** In order of their beginning. */
	readonly items: Outage[] = [];
	readonly #openTimes = new Map<string, number[]>();
	#lossCount = 0;

	addLoss(kind: LossKind, atUs: number): void {
		if (++this.#lossCount > lossesMax) return;
		const open = this.#openTimes.get(kind.id);
		if (open !== undefined) {
			open.push(atUs);
			return;
		}
		const timesUs = [atUs];
		this.#openTimes.set(kind.id, timesUs);
		this.items.push({ kind, timesUs });
	}

	end(kind: LossKind): void {
		this.#openTimes.delete(kind.id);
	}
}
