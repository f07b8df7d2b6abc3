/** Lists the runs with which a program is marked, so that two releases can be compared. */

import { labWithCode } from "../../../src/engine/program-test/lab-with-code.ts";
import { type CodeToTest, testOverrides } from "../../../src/engine/program-test/program-tests.ts";
import { executeInline, type RunSequence } from "../../../src/engine/run/headless-run.ts";
import { prepareSearch } from "../../../src/engine/search/search-setup.ts";
import { runSeed } from "../../../src/engine/search/seed-search.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { serviceTables } from "../../../src/os/registry.ts";
import { testSpec } from "../../../src/shared/batch/test-spec.ts";
import { describeLab } from "../../../src/shared/lab/compile.ts";

const digestChars = 8;

function* recordDigests<Result>(runs: RunSequence<Result>, digests: string[]): RunSequence<Result> {
	let step = runs.next();
	while (step.done !== true) {
		const end = yield step.value;
		digests.push(end?.digest.slice(0, digestChars) ?? "overLimit");
		step = runs.next(end);
	}
	return step.value;
}

/** One line for each of the first seeds: the digests of its runs, and then `passed` or the check that failed. */
export function listMarkingRuns(toTest: CodeToTest, seeds: number): readonly string[] {
	const lab = labWithCode(serviceTables, toTest.lesson, toTest.block, toTest.code);
	const setup = prepareSearch(engineContext, lab, testSpec(describeLab(lab.text).search, testOverrides(toTest)));
	return Array.from({ length: seeds }, (_, index) => {
		const digests: string[] = [];
		const result = executeInline(
			engineContext,
			recordDigests(runSeed(serviceTables, setup, setup.spec.firstSeed + index), digests),
		);
		const outcome = result.status === "finished" ? (result.failure?.check ?? "passed") : result.status;
		return [...digests, outcome].join(" ");
	});
}
