/**
 * With seed 1, every lab passes its checks and each variant fails the check that it names. all-labs.slow.test.ts has
 * the rest.
 */
import { describe, expect, test } from "vitest";
import { labIds, labPlan, reducedParameters, runPlan, variantsOf } from "../support/lab-run.ts";
import { buildLabCases, expectOutcome, inProcessLabs, longestLabs, longLabs } from "./lab-cases.ts";
import { expectSameWithThreads } from "./same-with-threads.ts";

const dayUs = 86_400_000_000;

test("every lab has at least one variant", () => {
	expect(labIds.length).toBeGreaterThan(15);
	expect(labIds.filter((lab) => variantsOf(lab).length === 0)).toEqual([]);
});

describe.each(inProcessLabs.filter((lab) => !longestLabs.has(lab)))("%s", (lab) => {
	test.each(buildLabCases(lab).filter(([, { breaks }]) => breaks === null || !longLabs.has(lab)))(
		"%s",
		(_, labCase) => {
			expectOutcome(labCase, runPlan(labPlan(lab, labCase.overrides), 1), 1);
		},
	);
});

test.each([
	{ lab: "fifty-servers", untilUs: 1_000_000 },
	{ lab: "ten-thousand-drives", untilUs: 30 * dayUs },
])("$lab passes its first check in a shortened run", ({ lab, untilUs }) => {
	const plan = labPlan(lab, { untilUs, parameters: reducedParameters[lab] ?? {} });
	expect(runPlan(plan, 1).failures).not.toContain(plan.checks[0]?.id);
});

// The other variants need a watchdog or a heap limit: misbehaving.slow.test.ts.
test.each(buildLabCases("misbehaving").filter(([title]) => !/loops|allocates/.test(title)))(
	"misbehaving: %s",
	(_, labCase) => {
		expectOutcome(labCase, runPlan(labPlan("misbehaving", labCase.overrides), 1), 1);
	},
);

test("a lab gives the same events with threads", () => expectSameWithThreads(labPlan("tickets")));
