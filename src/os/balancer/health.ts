/**
 * Decides whether a server is up or down. The state changes only after several equal results in a row, because a single
 * message can be lost. A server without any result is `unknown` and gets no requests; its first answer makes it `up`.
 *
 * Pure; any thread.
 */
export type HealthState = "unknown" | "up" | "down";

export interface HealthRule {
	/** Number of failures in a row after which a server is down. */
	readonly failures: number;
	/** Number of successes in a row after which it is up again. */
	readonly successes: number;
}

export class Health {
	readonly #rule: HealthRule;
	#state: HealthState = "unknown";
	/** Probes in a row with the same result: positive successes, negative failures. */
	#streak = 0;

	constructor(rule: HealthRule) {
		this.#rule = rule;
	}

	get state(): HealthState {
		return this.#state;
	}

	get streak(): number {
		return this.#streak;
	}

	/** @returns the state before, if this result changed it */
	report(healthy: boolean): HealthState | undefined {
		if (healthy) this.#streak = this.#streak > 0 ? this.#streak + 1 : 1;
		else this.#streak = this.#streak < 0 ? this.#streak - 1 : -1;
		const before = this.#state;
		const needed = before === "unknown" ? 1 : this.#rule.successes;
		// If one result were enough, a single lost message would take a working server out, and a server that answers only
		// now and then would get its visitors back each time.
		if (this.#streak >= needed) this.#state = "up";
		if (this.#streak <= -this.#rule.failures) this.#state = "down";
		return this.#state === before ? undefined : before;
	}
}
