/**
 * A plan survives serialisation: the start of every lab's run is identical, although canonical JSON reorders the keys.
 */
import { expect, test } from "vitest";
import { canonicalJson } from "../../../src/shared/encoding/canonical-json.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { labIds, labPlan, reducedParameters, runPlan } from "../../support/runs/lab-run.ts";

/** Its programs hang and exhaust memory. */
const excludedLab = "misbehaving";
const untilUs = 6_000_000;

test.each(labIds.filter((id) => id !== excludedLab))("%s runs the same after a JSON round trip of its plan", (lab) => {
	const plan = labPlan(lab, { parameters: reducedParameters[lab] ?? {} });
	const saved = JSON.parse(canonicalJson(plan)) as Plan;
	expect(runPlan(saved, 1, { untilUs }).fingerprint).toBe(runPlan(plan, 1, { untilUs }).fingerprint);
});
