/** Searches for a failure synchronously on the calling thread, and shrinks it. The result is that of a pool. */

import { assert } from "../../shared/errors.ts";
import type { SearchFailure, SearchResult } from "../../shared/search/search-spec.ts";
import { endsSearch } from "../../shared/search/search-spec.ts";
import type { EngineContext } from "../context.ts";
import { parseFault } from "../faults/fault.ts";
import { executeInline } from "../run/headless-run.ts";
import { explainFailure } from "./search-cause.ts";
import type { Candidate } from "./search-failure.ts";
import type { SearchSetup } from "./search-setup.ts";
import { addSeed, nothingTried } from "./search-tally.ts";
import { type CheckedRun, failedVerdicts, runSeed, trialRun } from "./seed-search.ts";
import { resultAfter, selectWatched } from "./watched-checks.ts";

function explainInline(context: EngineContext, setup: SearchSetup, found: Candidate): SearchFailure {
	const explaining = explainFailure(context.services, setup, found);
	let step = explaining.next();
	while (step.done !== true) {
		const runs: (CheckedRun | null)[] = [];
		for (const trial of step.value.trials) {
			const run = executeInline(context, trialRun(context.services, step.value.setup, trial));
			runs.push(run);
			if (step.value.isWanted(run)) break;
		}
		step = explaining.next(runs);
	}
	return step.value.failure;
}

/** First runs the first seed without faults. If a check of the lab or a selected one fails there, that is the result. */
export function findFailureInline(context: EngineContext, prepared: SearchSetup): SearchResult {
	const { services } = context;
	const { spec } = prepared;
	const baseline = executeInline(context, trialRun(services, prepared, { seed: spec.firstSeed, faults: [] }));
	const failedIds = failedVerdicts(baseline).map(({ id }) => id);
	const watched = selectWatched(prepared, failedIds);
	const { setup, candidates } = watched;
	let tried = nothingTried;
	const failing = (found: Candidate): SearchResult => ({
		...resultAfter(watched, tried, "found"),
		failure: explainInline(context, prepared, found),
	});
	const failed = candidates.find(({ id }) => failedIds.includes(id));
	if (failed !== undefined)
		return failing({ seed: spec.firstSeed, check: failed, faults: [], run: baseline ?? undefined });
	for (let seed = spec.firstSeed; tried.seeds < spec.seeds; seed++) {
		const result = executeInline(context, runSeed(services, setup, seed));
		tried = addSeed(tried, result, seed, spec);
		if (result.status === "finished" && result.failure !== null) {
			const check = candidates.find(({ id }) => id === result.failure?.check);
			assert(check !== undefined, "only a watched check fails");
			const faults = result.failure.faults.map((fault) => parseFault(fault, setup.plan));
			return failing({ seed, check, faults, run: result.reported?.run });
		}
		if (endsSearch(spec, result)) break;
	}
	return resultAfter(watched, tried, "notFound");
}
