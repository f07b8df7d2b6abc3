/** Under every single fault, left or repaired, the account of a lab's health agrees with a count of its work. */

import { expect, test } from "vitest";
import { firstSeeds, isDeep } from "../../support/depth.ts";
import { labIds } from "../../support/lab-run.ts";
import { reportDisagreements } from "./check-lab.ts";
import { casesOf } from "./matrix-cases.ts";

const runs = labIds.flatMap((lab) => firstSeeds(1, 1).map((seed) => [lab, seed] as const));

test.each(runs)("%s has a true account under each fault, with seed %i", { timeout: 900_000 }, (lab, seed) => {
	const report = reportDisagreements(casesOf(lab, isDeep ? "all" : "roles", seed));
	expect(report === "", report).toBe(true);
});
