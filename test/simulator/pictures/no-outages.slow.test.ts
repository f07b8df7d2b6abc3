/** The ordinary behaviour of a built-in lab is never told as an outage. */
import { expect, test } from "vitest";
import { serviceTables } from "../../../src/os/registry.ts";
import { TurningPointFold } from "../../../src/shared/account/turning-point-fold.ts";
import { outagePeriodText } from "../../../src/shared/health/outage-list.ts";
import { firstSeeds } from "../../support/depth.ts";
import { labIds, labPlan, reducedParameters, runPlan, variantsOf } from "../../support/runs/lab-run.ts";

const runs = labIds.flatMap((lab) => firstSeeds(2, 5).map((seed) => [lab, seed] as const));

test.each(runs)("%s has no outage without faults, with seed %i", { timeout: 120_000 }, (lab, seed) => {
	const plan = labPlan(lab, { parameters: reducedParameters[lab] ?? {}, ...overridesOf(lab) });
	const fold = new TurningPointFold(plan, serviceTables);
	runPlan(plan, seed, { observers: [fold] });
	const { outages } = fold.health.at({ atUs: plan.untilUs, reachedUs: plan.untilUs });
	expect(outages.map((outage) => `${outagePeriodText(outage)}: ${outage.text}`)).toEqual([]);
});

function overridesOf(lab: string): { readonly variant?: string } {
	return variantsOf(lab).some(({ id }) => id === "no-faults") ? { variant: "no-faults" } : {};
}
