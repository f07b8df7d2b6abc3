/**
 * Experiments as generators: they yield the runs that they need, so that a pool and a single thread get the same
 * result. Shared by a search and by `quorate why`. Pure.
 */
import type { Shrinking } from "./shrink.ts";

/** Two runs have the same failure only if their times differ by at most this share of a run. */
export const timeToleranceRatio = 0.1;

/** Asks for the results in order, up to the first wanted one; a non-empty prefix will do. A run over a limit is null. */
export interface TrialRequest<Trial, Run> {
	readonly trials: readonly Trial[];
	isWanted(run: Run | null): boolean;
}

export type Experiments<Step, Run, Result> = Generator<Step, Result, readonly (Run | null)[]>;

/** Runs no trial twice. */
export class TrialCache<Trial, Run, Step> {
	readonly #results = new Map<string, Run | null>();
	readonly #stepOf: (request: TrialRequest<Trial, Run>) => Step;

	/** @param stepOf makes the step to yield */
	constructor(stepOf: (request: TrialRequest<Trial, Run>) => Step) {
		this.#stepOf = stepOf;
	}

	get size(): number {
		return this.#results.size;
	}

	/** Undefined if the trial has not been run. */
	get(trial: Trial): Run | null | undefined {
		return this.#results.get(JSON.stringify(trial));
	}

	/** The first trial with a wanted result. */
	*first(
		trials: readonly Trial[],
		isWanted: (run: Run | null) => boolean,
	): Experiments<Step, Run, { readonly index: number; readonly run: Run | null } | null> {
		const keyed = trials.map((trial) => [JSON.stringify(trial), trial] as const);
		for (const [index, [key]] of keyed.entries()) {
			if (!this.#results.has(key)) {
				const missing = new Map(keyed.filter(([other]) => !this.#results.has(other)));
				const missingKeys = [...missing.keys()];
				const runs = yield this.#stepOf({ trials: [...missing.values()], isWanted });
				for (const [position, run] of runs.entries()) this.#results.set(missingKeys[position] as string, run);
			}
			const run = this.#results.get(key) ?? null;
			if (isWanted(run)) return { index, run };
		}
		return null;
	}

	*firstIndex(trials: readonly Trial[], isWanted: (run: Run | null) => boolean): Experiments<Step, Run, number> {
		return (yield* this.first(trials, isWanted))?.index ?? -1;
	}

	/** Executes the trials side by side. */
	*all(trials: readonly Trial[]): Experiments<Step, Run, readonly (Run | null)[]> {
		yield* this.first(trials, () => false);
		return trials.map((trial) => this.#results.get(JSON.stringify(trial)) ?? null);
	}

	*one(trial: Trial): Experiments<Step, Run, Run | null> {
		return (yield* this.first([trial], () => true))?.run ?? null;
	}
}

/** Answers each step of a shrinker with the index that `firstFailing` finds. */
export function* follow<Item, Step, Run>(
	shrinking: Shrinking<Item>,
	firstFailing: (lists: readonly (readonly Item[])[]) => Experiments<Step, Run, number>,
): Experiments<Step, Run, readonly Item[]> {
	let step = shrinking.next();
	while (step.done !== true) step = shrinking.next(yield* firstFailing(step.value));
	return step.value;
}
