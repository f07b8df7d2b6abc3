/** The ordinary behaviour of a built-in lab is never told as an outage. */
import { expect, test } from "vitest";
import { serviceTables } from "../../../src/os/registry.ts";
import { outagePeriodText } from "../../../src/shared/overview/outage-list.ts";
import { TurningPointFold } from "../../../src/shared/overview/turning-point-fold.ts";
import { labIds, labPlan, reducedParameters, runPlan, variantsOf } from "../../support/lab-run.ts";

test.each(labIds)("%s has no outage without faults", { timeout: 120_000 }, (lab) => {
	const plan = labPlan(lab, { parameters: reducedParameters[lab] ?? {}, ...overridesOf(lab) });
	const fold = new TurningPointFold(plan, serviceTables);
	runPlan(plan, 42, { observers: [fold] });
	const { outages } = fold.health.at({ atUs: plan.untilUs, reachedUs: plan.untilUs });
	expect(outages.map((outage) => `${outagePeriodText(outage)}: ${outage.text}`)).toEqual([]);
});

function overridesOf(lab: string): { readonly variant?: string } {
	return variantsOf(lab).some(({ id }) => id === "no-faults") ? { variant: "no-faults" } : {};
}
