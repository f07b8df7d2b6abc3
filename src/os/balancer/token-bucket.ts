/**
 * A token bucket. A token is one microsecond of CPU time. It fills at `rate` up to `capacityUs`, and requests take
 * tokens. When the true CPU time is known, the difference is corrected, so the level can be negative until the bucket
 * has filled again.
 *
 * In any T microseconds at most `rate * T + capacityUs` is taken, apart from the errors of open estimates (see
 * cpu-budget.ts).
 *
 * @source Turner, New Directions in Communications (IEEE Communications Magazine 24:10, 1986)
 */
import type { SlowStart } from "./slow-start.ts";

export class TokenBucket {
	/** Microseconds of CPU time per microsecond. */
	#rate = 0;
	#capacityUs = 0;
	#levelUs = 0;
	#filledUs = 0;
	readonly #slowStart: SlowStart;

	constructor(slowStart: SlowStart) {
		this.#slowStart = slowStart;
	}

	/** Changes the rate and the capacity. The level stays, up to the new capacity. */
	resize(nowUs: number, { rate, capacityUs }: { readonly rate: number; readonly capacityUs: number }): void {
		this.#fill(nowUs);
		this.#rate = rate;
		this.#capacityUs = capacityUs;
		this.#levelUs = Math.min(this.#levelUs, capacityUs);
	}

	get rate(): number {
		return this.#rate;
	}

	get capacityUs(): number {
		return this.#capacityUs;
	}

	/** Reading changes nothing, not even by rounding: the inspector must not influence a run. */
	levelUs(nowUs: number): number {
		if (nowUs <= this.#filledUs || this.#levelUs >= this.#capacityUs) return this.#levelUs;
		return Math.min(this.#capacityUs, this.#levelUs + this.#rate * this.#slowStart.areaUs(this.#filledUs, nowUs));
	}

	/** Takes tokens; the level can become negative, but not below `-debtMaxUs`. A negative amount returns tokens. */
	take(nowUs: number, amountUs: number, debtMaxUs: number): void {
		this.#fill(nowUs);
		this.#levelUs = Math.max(-debtMaxUs, Math.min(this.#capacityUs, this.#levelUs - amountUs));
	}

	/** Time until the level is `neededUs` without other requests; an upper limit during slow start. */
	waitUs(nowUs: number, neededUs: number): number {
		const missingUs = neededUs - this.levelUs(nowUs);
		return missingUs <= 0 ? 0 : Math.ceil(missingUs / (this.#rate * this.#slowStart.ratioAt(nowUs)));
	}

	#fill(nowUs: number): void {
		this.#levelUs = this.levelUs(nowUs);
		if (nowUs > this.#filledUs) this.#filledUs = nowUs;
	}
}
