/**
 * The judges of the exercises accept correct programs and explain wrong ones. scripts/test-exercises.ts runs more
 * seeds.
 */
import { describe, expect, test } from "vitest";
import { testInline } from "../../src/main/batch/inline-test.ts";
import { alternatives } from "./alternatives.ts";
import { alternativeOf, exerciseLab, exerciseNames, mistakeOf, solutionOf, starterOf } from "./exercise-cases.ts";
import { mistakes } from "./mistakes.ts";

describe.each(exerciseNames)("%s", (name) => {
	test("the reference solution passes", () => {
		expect(testInline(exerciseLab(name, solutionOf(name)), { seeds: 12 })).toMatchObject({ status: "passed" });
	});

	test.each(Object.keys(alternatives[name]))("a solution that %s passes", (title) => {
		expect(testInline(exerciseLab(name, alternativeOf(name, title)), { seeds: 4 })).toMatchObject({ status: "passed" });
	});

	test("the starter code runs, and fails a check without any added fault", () => {
		const { summary, explanation } = testInline(exerciseLab(name, starterOf(name)));
		expect(summary).toMatch(/^Seed 1 fails without any added fault\. Failed check: /);
		expect(explanation).toMatch(/\d ?m?s/);
	});

	test.each(Object.entries(mistakes[name]))(
		"the default test explains a solution that %s",
		(title, { explanation }) => {
			const verdict = testInline(exerciseLab(name, mistakeOf(name, title)));
			expect(verdict.status).toMatch(/^(failed|overLimit)$/);
			expect(verdict.explanation).toMatch(explanation);
		},
	);
});
