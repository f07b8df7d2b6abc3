/** Finds the periods in which no work had been served for a long time. Pure. */
import { usPerSecond } from "../units.ts";
import type { Period } from "./health.ts";

/** Bounds the memory, because a session file can claim any number. */
const lullsMax = 100_000;
/** A success is recent for this multiple of the mean time between two, and at least for `recentUsMin`. */
const gapMultiple = 5;
const recentUsMin = 5 * usPerSecond;

export class LullList {
	readonly #lulls: Period[] = [];
	#successCount = 0;
	#firstSuccessUs = 0;
	#lastSuccessUs = 0;

	addSuccess(atUs: number): void {
		const lull = this.#lullAt(atUs);
		if (lull !== null && this.#lulls.length < lullsMax) this.#lulls.push({ ...lull, endUs: atUs });
		if (this.#successCount++ === 0) this.#firstSuccessUs = atUs;
		this.#lastSuccessUs = atUs;
	}

	until(reachedUs: number): readonly Period[] {
		const open = this.#lullAt(reachedUs);
		return open === null ? [...this.#lulls] : [...this.#lulls, open];
	}

	/** Null if the latest success is recent at this time. */
	#lullAt(atUs: number): Period | null {
		if (this.#successCount === 0) return null;
		const lastSuccessUs = this.#lastSuccessUs;
		const meanGapUs = (lastSuccessUs - this.#firstSuccessUs) / Math.max(1, this.#successCount - 1);
		const fromUs = lastSuccessUs + Math.max(recentUsMin, Math.round(gapMultiple * meanGapUs));
		return fromUs < atUs ? { fromUs, endUs: null } : null;
	}
}
