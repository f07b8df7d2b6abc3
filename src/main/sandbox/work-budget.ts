/**
 * Limits a sandbox's work over simulation time, so that a program cannot stay just below the limits of a call forever.
 */
import type { CallResult } from "./guest-call.ts";
import type { SandboxLimits } from "./limits.ts";

export type WorkLimits = Pick<SandboxLimits, "work" | "longCalls">;

/** The fuel of a call, with the surcharges. */
export function workOf({ work }: WorkLimits, { fuel, output, outputBytes }: Omit<CallResult, "stop">): number {
	return fuel + work.fuelPerCall + output.length * work.fuelPerOutput + outputBytes * work.fuelPerOutputByte;
}

/** Two token buckets of fuel. */
export class WorkBudget {
	readonly #limits: WorkLimits;
	#workLeft: number;
	#longCallsLeft: number;
	#refilledAtUs: number;

	constructor(limits: WorkLimits, nowUs: number) {
		this.#limits = limits;
		this.#workLeft = limits.work.reserveFuel;
		this.#longCallsLeft = limits.longCalls.reserveFuel;
		this.#refilledAtUs = nowUs;
	}

	/**
	 * @param collectionFuel does not make a call long
	 * @returns false if the call exceeded the budget
	 */
	charge(call: CallResult, nowUs: number, collectionFuel = 0): boolean {
		const { work, longCalls } = this.#limits;
		const elapsedUs = nowUs - this.#refilledAtUs;
		const cost = workOf(this.#limits, call);
		this.#refilledAtUs = nowUs;
		this.#workLeft = Math.min(work.reserveFuel, this.#workLeft + elapsedUs * work.fuelPerUs) - cost;
		this.#longCallsLeft =
			Math.min(longCalls.reserveFuel, this.#longCallsLeft + elapsedUs * longCalls.fuelPerUs) -
			Math.max(0, call.fuel - longCalls.fromFuel - collectionFuel);
		return this.#workLeft >= 0 && this.#longCallsLeft >= 0;
	}
}
