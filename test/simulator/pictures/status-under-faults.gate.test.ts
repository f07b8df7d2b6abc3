/** The status sentence of every lab is short and true, under random faults. */

import { expect, test } from "vitest";
import { usPerSecond } from "../../../src/shared/units.ts";
import { firstSeeds } from "../../support/depth.ts";
import { labIds, labPlan, reducedParameters } from "../../support/runs/lab-run.ts";
import { observeLab } from "./lab-truth.ts";
import { randomLabFaults } from "./random-lab-faults.ts";
import { StatusOracle } from "./status-checks.ts";

const secondsMax = 12;

const runs = labIds.flatMap((lab, index) => firstSeeds(1, 5).map((round) => [lab, round * 1000 + index] as const));

test.each(runs)("the status of %s is short and true under the faults of seed %i", async (lab, seed) => {
	const plan = labPlan(lab, { parameters: reducedParameters[lab] ?? {} });
	const untilSeconds = Math.min(secondsMax, plan.untilUs / usPerSecond);
	const faults = await randomLabFaults(plan, { seed, untilSeconds });
	const labCase = { title: lab, lab, variant: undefined, untilSeconds, faults, labels: [] };
	let oracle: StatusOracle | undefined;
	const sentences = new Set<string>();
	for (const moment of observeLab(labCase, (kernel) => (oracle = new StatusOracle(kernel))))
		sentences.add(oracle!.check(moment));
	expect(sentences.size).toBeGreaterThan(1);
});
