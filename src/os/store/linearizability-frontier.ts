/** The set of configurations that the linearizability search keeps, without those that another one dominates. Pure. */

/** Remaining steps of a search. A count rather than a time, so that the result is the same on every computer. */
export interface Budget {
	steps: number;
}

/** A state that the single copy can be in. The masks have one bit for each call that waits for its answer. */
export interface Configuration {
	readonly value: number;
	/** Calls that may be answered now. */
	readonly satisfied: bigint;
	/** Changes that were applied and cannot be applied again. */
	readonly applied: bigint;
	/** The unanswered changes that were applied, by their group of identical changes; ascending, with repetitions. */
	readonly used: readonly number[];
}

/**
 * Limits the configurations that differ only in `used` to `width`, and those with one value to a multiple of it. Beyond
 * that, `drop` discards the costliest one, so the search may miss an order. `merge` replaces two by one that dominates
 * both, so the search may accept an impossible history.
 */
export interface Approximation {
	readonly mode: "drop" | "merge";
	readonly width: number;
	/** Set once the limit has had an effect. */
	wasApplied: boolean;
}

export interface FrontierContext {
	readonly budget: Budget;
	readonly approximation: Approximation;
	/**
	 * For each group, the group of unconditional writes of the same value, which has a higher number unless it is the
	 * group itself.
	 */
	readonly writeGroups: readonly number[];
}

/** Whether `a` has every unanswered change left that `b` has. A write can stand in for a swap to the same value. */
function hasUsedNoMore(a: readonly number[], b: readonly number[], writeGroups: readonly number[]): boolean {
	if (a === b) return true;
	if (a.length > b.length) return false;
	let next = 0;
	for (let i = 0; i < a.length;) {
		const writeGroup = writeGroups[a[i] as number] as number;
		let unmatchedCount = 0;
		for (; i < a.length && (a[i] as number) <= writeGroup; i++) {
			const group = a[i] as number;
			while (next < b.length && (b[next] as number) < group) next++;
			if (b[next] === group) next++;
			else unmatchedCount++;
		}
		while (next < b.length && (b[next] as number) < writeGroup) next++;
		for (; unmatchedCount > 0; unmatchedCount--) if (b[next++] !== writeGroup) return false;
	}
	return true;
}

function intersection(a: readonly number[], b: readonly number[]): readonly number[] {
	let next = 0;
	return a.filter((group) => {
		while (next < b.length && (b[next] as number) < group) next++;
		if (b[next] !== group) return false;
		next++;
		return true;
	});
}

function merge(a: Configuration, b: Configuration): Configuration {
	return {
		value: a.value,
		satisfied: a.satisfied | b.satisfied,
		applied: a.applied & b.applied,
		used: intersection(a.used, b.used),
	};
}

function countBits(mask: bigint): number {
	let count = 0;
	for (let rest = mask; rest !== 0n; rest >>= 32n) {
		for (let word = Number(BigInt.asIntN(32, rest)); word !== 0; word &= word - 1) count++;
	}
	return count;
}

const perValueFactor = 12;

export class Frontier {
	readonly #context: FrontierContext;
	readonly #byValue = new Map<number, Configuration[]>();

	constructor(context: FrontierContext) {
		this.#context = context;
	}

	get configurations(): readonly Configuration[] {
		return [...this.#byValue.values()].flat();
	}

	has(configuration: Configuration): boolean {
		return this.#byValue.get(configuration.value)?.includes(configuration) === true;
	}

	/** @returns the configuration as it was added, or null if it was not needed */
	add(candidate: Configuration): Configuration | null {
		const { budget, approximation } = this.#context;
		const others = this.#byValue.get(candidate.value) ?? [];
		budget.steps -= 1 + others.length;
		if (others.some((other) => this.#dominates(other, candidate))) return null;
		const kept = others.filter((other) => !this.#dominates(candidate, other));
		this.#byValue.set(candidate.value, kept);
		const twins = kept.filter(
			({ satisfied, applied }) => satisfied === candidate.satisfied && applied === candidate.applied,
		);
		const rivals =
			twins.length >= approximation.width ? twins : kept.length >= perValueFactor * approximation.width ? kept : null;
		if (rivals !== null) {
			approximation.wasApplied = true;
			if (approximation.mode === "merge")
				return this.add(this.#costliest(rivals.map((rival) => merge(rival, candidate))));
			const costliest = this.#costliest([...rivals, candidate]);
			if (costliest === candidate) return null;
			kept.splice(kept.indexOf(costliest), 1);
		}
		kept.push(candidate);
		return candidate;
	}

	/** Whether every continuation of `b` is also possible from `a`, given equal values. */
	#dominates(a: Configuration, b: Configuration): boolean {
		return (
			a.used.length <= b.used.length &&
			(a.satisfied & b.satisfied) === b.satisfied &&
			(a.applied & b.applied) === a.applied &&
			hasUsedNoMore(a.used, b.used, this.#context.writeGroups)
		);
	}

	/** The last of the configurations that have the fewest options left. */
	#costliest(configurations: readonly Configuration[]): Configuration {
		const costs = configurations.map((configuration) => this.#cost(configuration));
		return configurations[costs.lastIndexOf(costs.reduce((a, b) => Math.max(a, b)))] as Configuration;
	}

	/**
	 * Unanswered changes weigh most, because they stay useful to the end; a write more than a swap, because it fits any
	 * value.
	 */
	#cost({ used, satisfied, applied }: Configuration): number {
		const usedCost = used.reduce((sum, group) => sum + (this.#context.writeGroups[group] === group ? 12 : 8), 0);
		return usedCost + countBits(applied) - countBits(satisfied);
	}
}
