/**
 * Shrinks and explains a search's failure on a pool. It can begin with a seed that has failed while lower seeds are
 * still running, and begins again if one of those fails too. Thread: main.
 */

import { explainFailure } from "../../engine/search/search-cause.ts";
import type { Candidate, Finding } from "../../engine/search/search-failure.ts";
import type { SearchSetup } from "../../engine/search/search-setup.ts";
import { serviceTables } from "../../os/registry.ts";
import type { SearchProgress } from "../../shared/search/search-spec.ts";
import { type PoolOptions, runTrials, SpeculativeWork } from "./search-pool.ts";

interface ExplanationOptions extends Pick<PoolOptions, "pool"> {
	onProgress?(progress: SearchProgress): void;
}

/** @returns null if cancelled */
export async function explainOnPool(
	setup: SearchSetup,
	found: Candidate,
	options: ExplanationOptions & PoolOptions,
): Promise<Finding | null> {
	const explaining = explainFailure(serviceTables, setup, found);
	let step = explaining.next();
	while (step.done !== true) {
		options.onProgress?.(step.value.progress);
		const runs = await runTrials(step.value.setup, step.value, options);
		if (runs === null) return null;
		step = explaining.next(runs);
	}
	return step.value;
}

export class Explanations {
	readonly #setup: SearchSetup;
	readonly #options: ExplanationOptions;
	readonly #speculative = new SpeculativeWork((found: Candidate, signal) => this.#explain(found, signal));
	#lowest: Candidate | null = null;
	/** Only the progress of this seed is reported. */
	#finalSeed: number | null = null;

	constructor(setup: SearchSetup, options: ExplanationOptions) {
		this.#setup = setup;
		this.#options = options;
	}

	/** Begins with this failure, unless a lower seed is known to fail. */
	speculate(found: Candidate): void {
		if (this.#lowest !== null && this.#lowest.seed <= found.seed) return;
		void this.cancel();
		this.#lowest = found;
		this.#speculative.start(found);
	}

	/** Explains the search's result. @returns null if cancelled */
	finish(found: Candidate, signal: AbortSignal | undefined): Promise<Finding | null> {
		this.#finalSeed = found.seed;
		const started = this.#lowest?.seed === found.seed ? this.#speculative.take(this.#lowest, signal) : null;
		void this.cancel();
		return started ?? this.#explain(found, signal);
	}

	/** Cancels the speculative explanation. Resolves when none is left on the pool. */
	cancel(): Promise<void> {
		return this.#speculative.cancel();
	}

	#explain(found: Candidate, signal: AbortSignal | undefined): Promise<Finding | null> {
		const onProgress = (progress: SearchProgress): void => {
			if (found.seed === this.#finalSeed) this.#options.onProgress?.(progress);
		};
		return explainOnPool(this.#setup, found, { pool: this.#options.pool, signal, onProgress });
	}
}
