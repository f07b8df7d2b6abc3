/**
 * The judges of the exercises accept correct programs and explain wrong ones. scripts/test-exercises.ts runs more
 * seeds.
 */
import { describe, expect, test } from "vitest";
import { testInline } from "../../../src/main/batch/inline-test.ts";
import { exerciseLab, exerciseNames, programs, solutionOf, sourceOf, starterOf } from "./exercise-cases.ts";

describe.each(exerciseNames)("%s", (name) => {
	const { alternatives, mistakes, exploits } = programs[name];

	test("the reference solution passes", () => {
		expect(testInline(exerciseLab(name, solutionOf(name)), { seeds: 12 })).toMatchObject({ status: "passed" });
	});

	test.each(Object.entries(alternatives))("a solution that %s passes", (_title, program) => {
		expect(testInline(exerciseLab(name, sourceOf(name, program)), { seeds: 4 })).toMatchObject({ status: "passed" });
	});

	test("the starter code runs, and fails a check without any added fault", () => {
		const { summary, explanation } = testInline(exerciseLab(name, starterOf(name)));
		expect(summary).toMatch(
			/^Seed 1 fails (without any added fault|with \d+ faults? from the scenario)\. Failed check: /,
		);
		expect(explanation).toMatch(/\d ?m?s/);
	});

	test.each([...Object.entries(mistakes), ...Object.entries(exploits)])(
		"the default test explains a solution that %s",
		(_title, { program, explanation }) => {
			const verdict = testInline(exerciseLab(name, sourceOf(name, program)));
			expect(verdict.status).toMatch(/^(failed|overLimit)$/);
			expect(verdict.explanation).toMatch(explanation);
		},
	);
});
