import { expect, test } from "vitest";
import { labPlan } from "../../../../../test/support/runs/lab-run.ts";
import type { RunView } from "../../../state/contract-types.ts";
import { horizonUs } from "./run-state.ts";

test("the time axis of free play stays ahead of the run and near it, and that of a scenario ends with it", () => {
	const scenario = labPlan("ping");
	const plan = labPlan("ping", { freePlay: true });
	for (const virtualUs of [0, scenario.untilUs, 300e6, 86_400e6]) {
		const endUs = horizonUs({ plan, run: { virtualUs, untilUs: plan.untilUs } as RunView });
		expect(endUs).toBeGreaterThan(virtualUs);
		expect(endUs).toBeLessThanOrEqual(Math.max(scenario.untilUs, virtualUs * 2.5));
	}
	const { untilUs } = scenario;
	expect(horizonUs({ plan: scenario, run: { virtualUs: untilUs, untilUs } as RunView })).toBe(untilUs);
});
