/**
 * Under every single fault, left or repaired, the account of a lab's health agrees with a count of its work, and the
 * stories of its failures agree with its log.
 */

import { expect, test } from "vitest";
import { firstSeeds, isDeep } from "../../support/depth.ts";
import { labIds } from "../../support/runs/lab-run.ts";
import { reportAccountsAndStories } from "../story/story-cases.ts";
import { reportDisagreements } from "./check-lab.ts";
import { casesOf, faultlessCase } from "./matrix-cases.ts";

const runs = labIds.flatMap((lab) => firstSeeds(1, 1).map((seed) => [lab, seed] as const));

test.each(runs)(
	"%s has a true account and true stories under each fault, with seed %i",
	{ timeout: 900_000 },
	(lab, seed) => {
		const repeat = `QUORATE_SEEDS=${seed} npm run test:full -- --deep health/matrix -t "^${lab} .* ${seed}$"`;
		const report = reportAccountsAndStories(casesOf(lab, isDeep ? "all" : "roles", seed), repeat);
		expect(report === "", report).toBe(true);
	},
);

// Whether ordinary slowness looks like an outage depends on the seed more than anything else does.
test.each(labIds)("%s has no outage in free play without a fault", { timeout: 120_000 }, (lab) => {
	const reports = firstSeeds(4, 20).map((seed) => reportDisagreements([faultlessCase(lab, seed)]));
	expect(reports.filter((report) => report !== "")).toEqual([]);
});
