/**
 * Tests a lab synchronously on the calling thread, for marking. Its only limits are counts, so every computer gets the
 * same verdict, which is also that of `findFailure` on a pool.
 */
import { replayOf } from "../../core/fault-search/seed-runs.ts";
import { shrinkWith } from "../../core/fault-search/shrink.ts";
import { registry } from "../../os/registry.ts";
import { addSeed, nothingTried } from "../../shared/batch/search-tally.ts";
import { testSpec } from "../../shared/batch/test-spec.ts";
import { type TestVerdict, testVerdict } from "../../shared/batch/test-verdict.ts";
import { assert, QuorateError } from "../../shared/errors.ts";
import type { Fault } from "../../shared/search/fault-kinds.ts";
import type { SearchFailure, SearchResult, SearchSpec } from "../../shared/search/search-spec.ts";
import { compile, type LabText } from "../run/lab-catalog.ts";
import { executeInline } from "./headless-run.ts";
import { type Candidate, describeFailure } from "./search-failure.ts";
import { type CheckedRun, checkedRun, failedVerdicts, runSeed } from "./search-job.ts";
import { labOverridesOf, prepareSearch, type SearchSetup } from "./search-setup.ts";

const replay = (setup: SearchSetup, seed: number, faults: readonly Fault[]): CheckedRun | null =>
	executeInline(checkedRun(setup, seed, replayOf(faults)));

function shrinkFailure(setup: SearchSetup, found: Candidate): SearchFailure {
	const run = (faults: readonly Fault[]): CheckedRun | null =>
		replay({ ...setup, checks: [found.check] }, found.seed, faults);
	const faults = shrinkWith(found.faults, (candidate) => failedVerdicts(run(candidate)).length > 0, setup.space.healUs);
	return describeFailure({ ...found, faults }, run(faults), found.faults.length);
}

function findFailureInline(setup: SearchSetup): SearchResult {
	const { spec, space, checks } = setup;
	let tried = nothingTried;
	const resultOf = (failure: SearchFailure | null): SearchResult => {
		const watched = {
			checks: checks.map(({ id }) => id),
			alreadyViolated: [],
			kinds: [...space.kinds],
			nodes: [...space.nodes],
		};
		return { status: failure === null ? "notFound" : "found", failure, ...watched, tried };
	};
	const baseline = replay(setup, spec.firstSeed, []);
	const failed = checks.find(({ id }) => failedVerdicts(baseline).some((verdict) => verdict.id === id));
	if (failed !== undefined)
		return resultOf(describeFailure({ seed: spec.firstSeed, check: failed, faults: [] }, baseline, 0));
	for (let seed = spec.firstSeed; tried.seeds < spec.seeds; seed++) {
		const result = executeInline(runSeed(setup, seed));
		tried = addSeed(tried, result, seed);
		if (result.status !== "finished") break;
		if (result.failure === null) continue;
		const check = checks.find(({ id }) => id === result.failure?.check);
		assert(check !== undefined, "only a watched check fails");
		return resultOf(shrinkFailure(setup, { seed, check, faults: result.failure.faults }));
	}
	return resultOf(null);
}

/**
 * @param lab with its program files attached
 * @param overrides replace the lab's `search` section: `firstSeed`, `seeds`, `variant`, `settings`
 * @throws QuorateError `lab-invalid` if the lab or a program does not compile; `usage`
 */
export function testInline(lab: LabText, overrides: Partial<SearchSpec> = {}): TestVerdict {
	const { plan, description } = compile(lab, registry, labOverridesOf(testSpec({}, overrides)));
	const unlimited = plan.nodes
		.flatMap(({ services }) => services)
		.find(({ service }) => registry.get(service)?.needsOwnThread === true);
	if (unlimited !== undefined)
		throw new QuorateError(
			"usage",
			`A lab with the service ${unlimited.service} cannot be marked, because its nodes may hang`,
		);
	const spec = testSpec(description.search, overrides);
	return testVerdict(findFailureInline(prepareSearch(lab, spec)), spec);
}
