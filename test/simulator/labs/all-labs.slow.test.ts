/**
 * Complements all-labs.test.ts with variants of long labs, more seeds, and every lab with threads. Set
 * `QUORATE_SEEDS=50` for a long search, which also runs variants at full size and with threads.
 */
import { describe, test } from "vitest";
import { labPlan, type reducedParameters, runPlan } from "../../support/lab-run.ts";
import { buildLabCases, expectOutcome, inProcessLabs, longestLabs, longLabs } from "./lab-cases.ts";
import { expectSameWithThreads } from "./same-with-threads.ts";

const seedsMax = Math.max(2, Number(process.env.QUORATE_SEEDS ?? 5));
const isLongSearch = seedsMax > 5;
/** Event budget per case, which limits its number of seeds. Unlike a time budget, it is the same on every machine. */
const eventsMax = (isLongSearch ? 4_000 : 2_500) * seedsMax;

/** Smaller clusters of the same services. slowest-answer, with 101 nodes, covers large numbers of threads. */
const parametersWithThreads: typeof reducedParameters = {
	"fifty-servers": { servers: "5", ratePerSecond: "875" },
	"ten-thousand-drives": { machinesEach: "1", drivesEach: "110", sparesEach: "10" },
};

describe.each(inProcessLabs)("%s", (lab) => {
	const isLong = longLabs.has(lab);

	test.each(
		buildLabCases(lab, { isFullSize: isLongSearch }).filter(
			([, { breaks }]) => breaks !== null || !isLong || longestLabs.has(lab) || isLongSearch,
		),
	)("%s", async (_, labCase) => {
		const plan = labPlan(lab, labCase.overrides);
		for (let seed = isLong ? 1 : 2, eventCount = 0; seed <= seedsMax && eventCount < eventsMax; seed++) {
			const outcome = runPlan(plan, seed);
			expectOutcome(labCase, outcome, seed);
			eventCount += outcome.events;
		}
		if (isLongSearch) await expectSameWithThreads(plan);
	});

	test("the threads executor gives the same events as the inline executor", () =>
		expectSameWithThreads(labPlan(lab, { parameters: parametersWithThreads[lab] ?? {} })));
});
