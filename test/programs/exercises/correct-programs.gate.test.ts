/** The judges of the exercises accept correct programs. scripts/test-exercises.ts runs more seeds. */

import { describe, expect, test } from "vitest";
import { testInline } from "../../../src/engine/program-test/inline-test.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { seedCount } from "../../support/depth.ts";
import { exerciseLab, exerciseNames, programs, solutionOf, sourceOf } from "./exercise-cases.ts";

describe.each(exerciseNames)("%s", (name) => {
	test("the reference solution passes", () => {
		const verdict = testInline(engineContext, exerciseLab(name, solutionOf(name)), { seeds: seedCount(4, 12) });
		expect(verdict).toMatchObject({ status: "passed" });
	});

	test.each(Object.entries(programs[name].alternatives))("a solution that %s passes", (_title, program) => {
		const verdict = testInline(engineContext, exerciseLab(name, sourceOf(name, program)), { seeds: seedCount(1, 4) });
		expect(verdict).toMatchObject({ status: "passed" });
	});
});
