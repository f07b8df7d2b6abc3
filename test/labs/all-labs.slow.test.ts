/**
 * Complements all-labs.test.ts with variants of long labs, more seeds, and every lab with threads. Set `QUORATE_SEEDS=50` for a long
 * search, which also runs variants at full size and with threads.
 */
import { describe, test } from "vitest";
import { labPlan, runPlan } from "../support/lab-run.ts";
import { casesOf, expectOutcome, inProcessLabs, longLabs } from "./lab-cases.ts";
import { expectSameWithThreads } from "./same-with-threads.ts";

const seedsMax = Math.max(2, Number(process.env.QUORATE_SEEDS ?? 5));
const isSearch = seedsMax > 5;
/** Limits the seeds of one case. Events, unlike seconds, are the same on every machine. */
const eventsMax = (isSearch ? 4_000 : 2_500) * seedsMax;

describe.each(inProcessLabs)("%s", (lab) => {
	const isLong = longLabs.has(lab);

	test.each(casesOf(lab, { isFullSize: isSearch }).filter(([, { breaks }]) => breaks !== null || !isLong || isSearch))("%s", async (_, labCase) => {
		const plan = labPlan(lab, labCase.overrides);
		for (let seed = isLong ? 1 : 2, events = 0; seed <= seedsMax && events < eventsMax; seed++) {
			const outcome = runPlan(plan, seed);
			expectOutcome(labCase, outcome, seed);
			events += outcome.events;
		}
		if (isSearch) await expectSameWithThreads(plan);
	});

	test("threads give the same events", () => expectSameWithThreads(labPlan(lab)));
});
