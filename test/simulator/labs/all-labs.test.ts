/**
 * With seed 1, every lab passes its checks unless it is a real outage, each variant breaks or fixes the check that it
 * names, all facts match their schemas, and the digests are those of the latest release.
 * all-labs.slow.test.ts has the rest.
 */
import { describe, expect, test } from "vitest";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import {
	type LabOutcome,
	labIds,
	labPlan,
	reducedParameters,
	runPlan,
	variantsOf,
} from "../../support/runs/lab-run.ts";
import { MalformedFactFinder } from "../../support/runs/malformed-facts.ts";
import { buildLabCases, expectOutcome, inProcessLabs, longestLabs, longLabs } from "./lab-cases.ts";
import { expectReleasedDigest } from "./released-digests.ts";
import { expectSameWithThreads } from "./same-with-threads.ts";

const dayUs = 86_400_000_000;

function runAndValidateFacts(plan: Plan): LabOutcome {
	const malformedFacts = new MalformedFactFinder(plan);
	const outcome = runPlan(plan, 1, { observers: [malformedFacts] });
	expect(malformedFacts.found).toEqual({});
	return outcome;
}

test("every lab has at least one variant", () => {
	expect(labIds.length).toBeGreaterThan(15);
	expect(labIds.filter((lab) => variantsOf(lab).length === 0)).toEqual([]);
});

describe.each(inProcessLabs.filter((lab) => !longestLabs.has(lab)))("%s", (lab) => {
	test.each(buildLabCases(lab).filter(([, { breaks }]) => breaks === null || !longLabs.has(lab)))(
		"%s",
		(_, labCase) => {
			const plan = labPlan(lab, labCase.overrides);
			const outcome = runAndValidateFacts(plan);
			expectOutcome(labCase, outcome, 1);
			expectReleasedDigest(plan, labCase.overrides.variant, outcome);
		},
	);
});

test.each([
	{ lab: "fifty-servers", untilUs: 1_000_000 },
	{ lab: "ten-thousand-drives", untilUs: 30 * dayUs },
])("$lab passes its first check in a shortened run", ({ lab, untilUs }) => {
	const plan = labPlan(lab, { untilUs, parameters: reducedParameters[lab] ?? {} });
	expect(runAndValidateFacts(plan).failures).not.toContain(plan.checks[0]?.id);
});

// The other variants need a watchdog or a heap limit: misbehaving.slow.test.ts.
test.each(buildLabCases("misbehaving").filter(([title]) => !/loops|allocates/.test(title)))(
	"misbehaving: %s",
	(_, labCase) => {
		const plan = labPlan("misbehaving", labCase.overrides);
		const outcome = runPlan(plan, 1);
		expectOutcome(labCase, outcome, 1);
		expectReleasedDigest(plan, labCase.overrides.variant, outcome);
	},
);

test("a lab gives the same events with threads", () => expectSameWithThreads(labPlan("tickets")));
