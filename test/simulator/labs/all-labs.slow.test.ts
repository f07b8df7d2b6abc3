/**
 * Complements all-labs.test.ts with the variants of long labs, and with threads. The deep tier adds seeds. Set
 * `QUORATE_SEEDS=50` for a long search, which also runs variants at full size and with threads.
 */
import { describe, test } from "vitest";
import { isDeep, sample, seedCount } from "../../support/depth.ts";
import { labPlan, type reducedParameters, runPlan } from "../../support/runs/lab-run.ts";
import { buildLabCases, expectOutcome, inProcessLabs, longestLabs, longLabs } from "./lab-cases.ts";
import { expectReleasedDigest } from "./released-digests.ts";
import { expectSameWithThreads } from "./same-with-threads.ts";

const seedsMax = seedCount(1, 5);
const isLongSearch = seedsMax > 5;
/** Event budget per case, which limits its number of seeds. Unlike a time budget, it is the same on every machine. */
const eventsMax = (isLongSearch ? 4_000 : 2_500) * seedsMax;

/** Smaller clusters of the same services. In the deep tier, slowest-answer covers large numbers of threads. */
const parametersWithThreads: typeof reducedParameters = {
	"fifty-servers": { servers: "5", ratePerSecond: "875" },
	...(!isDeep && { "slowest-answer": { servers: "5" } }),
	"one-computer-500": { machinesEach: "2" },
	"ten-thousand-drives": { machinesEach: "1", drivesEach: "110", sparesEach: "10" },
};

/** all-labs.test.ts runs the other labs with seed 1. */
const labsWithNewRuns = inProcessLabs.filter((lab) => longLabs.has(lab) || seedsMax > 1);

describe.each(labsWithNewRuns)("%s", (lab) => {
	const isLong = longLabs.has(lab);
	const cases = buildLabCases(lab, { isFullSize: isLongSearch }).filter(
		([, { breaks }]) => breaks !== null || !isLong || longestLabs.has(lab) || isLongSearch,
	);
	// Of the longest labs, the sample has the lab itself and its first variant.
	const sampledCases = longestLabs.has(lab) ? cases.slice(0, 2) : cases;

	test.each(sample(cases, sampledCases))("%s", async (_, labCase) => {
		const plan = labPlan(lab, labCase.overrides);
		for (let seed = isLong ? 1 : 2, eventCount = 0; seed <= seedsMax && eventCount < eventsMax; seed++) {
			const outcome = runPlan(plan, seed);
			expectOutcome(labCase, outcome, seed);
			if (seed === 1) expectReleasedDigest(plan, labCase.overrides.variant, outcome);
			eventCount += outcome.events;
		}
		if (isLongSearch) await expectSameWithThreads(plan);
	});
});

/** Each thread costs more than its events, so this leaves out a lab whose services all run in smaller labs. */
function labsWithEveryService(): readonly string[] {
	const plans = inProcessLabs.map((lab) => ({ lab, nodes: planWithThreads(lab).nodes }));
	const seen = new Set<string>();
	const labs: string[] = [];
	for (const { lab, nodes } of plans.sort((a, b) => a.nodes.length - b.nodes.length)) {
		const countBefore = seen.size;
		for (const { service } of nodes.flatMap(({ services }) => services)) seen.add(service);
		if (seen.size > countBefore) labs.push(lab);
	}
	return labs;
}

function planWithThreads(lab: string): ReturnType<typeof labPlan> {
	return labPlan(lab, { parameters: parametersWithThreads[lab] ?? {} });
}

test.each(isDeep ? inProcessLabs : labsWithEveryService())(
	"the threads executor gives the same events as the inline executor in %s",
	(lab) => expectSameWithThreads(planWithThreads(lab)),
);
