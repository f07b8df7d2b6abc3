/** Of the two runs that a lab's card offers, the failure occurs in one and not in the other. */
import { expect, test } from "vitest";
import { contrasts } from "../../../src/renderer/features/start/state/contrasts.ts";
import { defaultSeed } from "../../../src/renderer/features/start/state/default-run.ts";
import { labPlan, runPlan, variantsOf } from "../../support/runs/lab-run.ts";

test.each([...contrasts])("%s fails its check only in the variant on its card", (lab, { variant, check }) => {
	const defaultPlan = labPlan(lab);
	const failingPlan = labPlan(lab, { variant });
	expect(failingPlan.story).toEqual(defaultPlan.story);
	expect(runPlan(defaultPlan, defaultSeed).failures).toEqual([]);
	// An endless loop needs the watchdog, so `misbehaving.slow.test.ts` shows that this variant fails what it names.
	if (lab === "misbehaving") expect(variantsOf(lab).find(({ id }) => id === variant)?.breaks).toBe(check);
	else expect(runPlan(failingPlan, defaultSeed).failed).toContain(check);
});
