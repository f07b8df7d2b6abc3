/** The work of a sweep that pool threads do: compiling a combination, and executing one run. */

import { LRUCache } from "lru-cache";
import { measuredRun } from "../../engine/sweep/sweep-run.ts";
import type { CompiledCombination, SweepSetup } from "../../engine/sweep/sweep-setup.ts";
import { compileCombination } from "../../engine/sweep/sweep-setup.ts";
import { serviceTables } from "../../os/registry.ts";
import type { SweepRow } from "../../shared/batch/sweep-row.ts";
import { runAt } from "../../shared/batch/sweep-spec.ts";
import { toQuorateError } from "../files/unknown-error.ts";
import { isSandboxFull } from "../sandbox/memory-budget.ts";
import { executeHeadless } from "./headless-executor.ts";
import { compileMeasured, measurementRun } from "./measure/measurement.ts";

/** Runs are ordered by combination, so a thread needs only the last few. */
const compiled = new LRUCache<string, CompiledCombination>({ max: 16 });

const compileAnew = (setup: SweepSetup, combination: number): CompiledCombination =>
	setup.spec.question === undefined
		? compileCombination(serviceTables, setup, setup.layout.grid, combination)
		: compileMeasured(setup, combination);

function cachedCombination(setup: SweepSetup, combination: number): CompiledCombination {
	const key = `${setup.id} ${combination}`;
	const entry = compiled.get(key) ?? (combination === 0 ? setup.first : compileAnew(setup, combination));
	compiled.set(key, entry);
	return entry;
}

/** @throws like `compileCombination` */
export const combinationWarnings = (setup: SweepSetup, combination: number): readonly string[] =>
	cachedCombination(setup, combination).warnings;

export async function sweepRun(setup: SweepSetup, index: number): Promise<SweepRow> {
	const { combination, seed } = runAt(setup.layout.grid, index);
	const run =
		setup.spec.question === undefined
			? measuredRun(serviceTables, setup, cachedCombination(setup, combination), seed)
			: measurementRun(setup, index);
	try {
		return await executeHeadless(run);
	} catch (error) {
		if (isSandboxFull(error)) throw error;
		// One run that hits a bug must not cost the results of all others.
		return { status: "error", reason: toQuorateError(error).message };
	}
}
