/**
 * Tests a lab synchronously on the calling thread, for marking. Its only limits are counts, so every computer gets the
 * same verdict, which is also that of `findFailure` on a pool.
 */

import { addSeed, nothingTried } from "../../application/batch/search-tally.ts";
import { testSpec } from "../../application/batch/test-spec.ts";
import { type TestVerdict, testVerdict } from "../../application/batch/test-verdict.ts";
import { type Level, levelSpec } from "../../application/lesson/level.ts";
import { parseFault } from "../../core/fault-search/fault.ts";
import { registry } from "../../os/registry.ts";
import { assert, QuorateError } from "../../shared/errors.ts";
import type { SearchFailure, SearchResult, SearchSpec } from "../../shared/search/search-spec.ts";
import { compile, type LabText } from "../run/lab-catalog.ts";
import { executeInline } from "./headless-run.ts";
import { explainFailure } from "./search-cause.ts";
import { type Candidate, resultOf, violationIn } from "./search-failure.ts";
import { type CheckedRun, runSeed, trialRun } from "./search-job.ts";
import { labOverridesOf, prepareSearch, type SearchSetup } from "./search-setup.ts";

function explainInline(setup: SearchSetup, found: Candidate): SearchFailure {
	const explaining = explainFailure(setup, found);
	let step = explaining.next();
	while (step.done !== true) {
		const runs: (CheckedRun | null)[] = [];
		for (const trial of step.value.trials) {
			const run = executeInline(trialRun(step.value.setup, trial));
			runs.push(run);
			if (step.value.isWanted(run)) break;
		}
		step = explaining.next(runs);
	}
	return step.value.failure;
}

export function findFailureInline(setup: SearchSetup): SearchResult {
	const { spec, checks } = setup;
	let tried = nothingTried;
	const failing = (found: Candidate): SearchResult => resultOf(setup, tried, explainInline(setup, found));
	const baseline = executeInline(trialRun(setup, { seed: spec.firstSeed, faults: [] }));
	const failed = checks.find((check) => violationIn(baseline, check) !== undefined);
	if (failed !== undefined)
		return failing({ seed: spec.firstSeed, check: failed, faults: [], run: baseline ?? undefined });
	for (let seed = spec.firstSeed; tried.seeds < spec.seeds; seed++) {
		const result = executeInline(runSeed(setup, seed));
		tried = addSeed(tried, result, seed, spec);
		if (result.status !== "finished") break;
		if (result.failure === null) continue;
		const check = checks.find(({ id }) => id === result.failure?.check);
		assert(check !== undefined, "only a watched check fails");
		const faults = result.failure.faults.map((fault) => parseFault(fault, setup.plan));
		return failing({ seed, check, faults, run: result.reported?.run });
	}
	return resultOf(setup, tried, null);
}

/**
 * @param lab with its program files attached
 * @param overrides replace the lab's `search` section: `firstSeed`, `seeds`, `variant`, `settings`
 * @param level by default the full test
 * @throws QuorateError `lab-invalid` if the lab or a program does not compile; `usage`
 */
export function testInline(lab: LabText, overrides: Partial<SearchSpec> = {}, level?: Level): TestVerdict {
	const { plan, description } = compile(lab, registry, labOverridesOf(testSpec({}, overrides)));
	const unlimited = plan.nodes
		.flatMap(({ services }) => services)
		.find(({ service }) => registry.get(service)?.needsOwnThread === true);
	if (unlimited !== undefined)
		throw new QuorateError(
			"usage",
			`A lab with the service ${unlimited.service} cannot be marked, because its nodes may hang`,
		);
	const spec = levelSpec(testSpec(description.search, overrides), level);
	return testVerdict(findFailureInline(prepareSearch(lab, spec)), spec);
}
