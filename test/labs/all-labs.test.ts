/**
 * With seed 1, every lab passes its checks and each variant fails the check that it names. all-labs.slow.test.ts has
 * the rest.
 */
import { describe, expect, test } from "vitest";
import { labIds, labPlan, runPlan, variantsOf } from "../support/lab-run.ts";
import { buildLabCases, expectOutcome, inProcessLabs, longLabs } from "./lab-cases.ts";
import { expectSameWithThreads } from "./same-with-threads.ts";

test("every lab has at least one variant", () => {
	expect(labIds.length).toBeGreaterThan(15);
	expect(labIds.filter((lab) => variantsOf(lab).length === 0)).toEqual([]);
});

describe.each(inProcessLabs)("%s", (lab) => {
	test.each(buildLabCases(lab).filter(([, { breaks }]) => breaks === null || !longLabs.has(lab)))(
		"%s",
		(_, labCase) => {
			expectOutcome(labCase, runPlan(labPlan(lab, labCase.overrides), 1), 1);
		},
	);
});

test.each(["budget-pdf", "split-brain", "two-phase-commit"])("%s gives the same events with threads", (lab) =>
	expectSameWithThreads(labPlan(lab)),
);
