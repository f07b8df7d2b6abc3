/**
 * The exercises judge Python as they judge JavaScript. The deep tier runs the solutions through their full tests and
 * levels, and searches for each failure instead of replaying it.
 */

import { describe, expect, test } from "vitest";
import { testInline } from "../../../src/engine/program-test/inline-test.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { readExercise } from "../../../src/main/teaching/lesson-catalog/lesson-exercise.ts";
import { isDeep, seedCount } from "../../support/depth.ts";
import { exerciseLab, exerciseNames, levelsOf, programsOf, solutionOf, sourceOf, starterOf } from "./exercise-cases.ts";
import { readKnownFailures, replayFailure, toKnownFailure } from "./known-failures.ts";

const recordAdvice = "After an intended change, run: node scripts/test-exercises.ts --python --record";
const fullTestsMs = 3_600_000;

describe.each(exerciseNames)("%s in Python", (name) => {
	const labOf = (source: string) => exerciseLab(name, source, "python");
	const { mistakes } = programsOf(name, "python");

	test("the lesson's starter code fails for the same reason as in JavaScript", () => {
		const { lab, starter } = readExercise(name, import.meta.dirname, "python");
		const { status, summary } = testInline(engineContext, exerciseLab(name, starterOf(name)), { seeds: 1 });
		expect([starter, status]).toEqual([starterOf(name, "python"), "failed"]);
		expect(testInline(engineContext, lab, { seeds: 1 })).toMatchObject({ status, summary });
	});

	test("the reference solution passes", () => {
		const verdict = testInline(engineContext, labOf(solutionOf(name, "python")), { seeds: seedCount(2, 12) });
		expect(verdict).toMatchObject({ status: "passed" });
	});

	test.runIf(isDeep).each(levelsOf(name))(
		"the reference solution passes all seeds of the level $id",
		(level) =>
			expect(testInline(engineContext, labOf(solutionOf(name, "python")), {}, level)).toMatchObject({
				status: "passed",
			}),
		fullTestsMs,
	);

	test.each(Object.entries(mistakes))("the judge explains a solution that %s", (title, { program, explanation }) => {
		const lab = labOf(sourceOf(name, program, "python"));
		const known = readKnownFailures(name, "python")[title];
		expect(known?.status, recordAdvice).toMatch(/^(failed|overLimit)$/);
		expect(replayFailure(lab, known!), recordAdvice).toContainEqual(
			expect.objectContaining({ status: known!.status, explanation: expect.stringMatching(explanation) }),
		);
		if (isDeep) expect(toKnownFailure(testInline(engineContext, lab)), recordAdvice).toEqual(known);
	});
});
