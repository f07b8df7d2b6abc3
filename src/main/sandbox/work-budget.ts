/**
 * Limits a sandbox's work over simulation time, so that a program cannot stay just below the limits of a call forever.
 */
import type { CallResult } from "./guest-call.ts";
import { sandboxLimits } from "./limits.ts";

const { work, longCalls } = sandboxLimits;

/** Two token buckets of fuel. */
export class WorkBudget {
	#workLeft: number = work.reserveFuel;
	#longCallsLeft: number = longCalls.reserveFuel;
	#refilledAtUs: number;

	constructor(nowUs: number) {
		this.#refilledAtUs = nowUs;
	}

	/** @returns false if the call exceeded the budget */
	charge({ fuel, output, outputBytes }: CallResult, nowUs: number): boolean {
		const elapsedUs = nowUs - this.#refilledAtUs;
		const cost = fuel + work.fuelPerCall + output.length * work.fuelPerOutput + outputBytes * work.fuelPerOutputByte;
		this.#refilledAtUs = nowUs;
		this.#workLeft = Math.min(work.reserveFuel, this.#workLeft + elapsedUs * work.fuelPerUs) - cost;
		this.#longCallsLeft =
			Math.min(longCalls.reserveFuel, this.#longCallsLeft + elapsedUs * longCalls.fuelPerUs) -
			Math.max(0, fuel - longCalls.fromFuel);
		return this.#workLeft >= 0 && this.#longCallsLeft >= 0;
	}
}
