/** The summary lists a clock step only until synchronisation has corrected it. */
import { expect, test } from "vitest";
import { labPlan, runPlan } from "../../../test/support/runs/lab-run.ts";
import { listActiveFaults } from "../../shared/health/active-faults.ts";
import { Projection } from "../../shared/projection/projection.ts";

const ahead = "fast has its clock set 1 s ahead";

function faultsAt(untilMs: number, algorithm: string, ...story: readonly string[]): readonly string[] {
	const plan = labPlan("clock-sync", { parameters: { algorithm }, story });
	const projection = new Projection(plan);
	const onEvent = (words: Int32Array, start: number): void => projection.apply(words, start);
	runPlan(plan, 1, { untilUs: untilMs * 1_000, observers: [{ onEvent }] });
	return listActiveFaults(projection.clone().snapshot(), plan).map(({ text }) => text);
}

test.each(["cristian", "ntp", "berkeley"])("with %s, a step is a fault while the clock is wrong", (algorithm) => {
	const step = "5s clock fast +1s";
	expect(faultsAt(5_001, algorithm, step)).toEqual([ahead]);
	expect(faultsAt(9_000, algorithm, step)).toEqual([]);
	expect(faultsAt(9_000, algorithm, step, "4s cut fast *")).toContain(ahead);
	expect(faultsAt(9_101, algorithm, step, "9s restart fast")).toEqual([ahead]);
	expect(faultsAt(9_001, algorithm, `${step} for 4s`)).toEqual(["fast has its clock set 1 s back"]);
	expect(faultsAt(13_000, algorithm, `${step} for 4s`)).toEqual([]);
	expect(faultsAt(9_000, algorithm, "5s clock server +1s")).toEqual(["server has its clock set 1 s ahead"]);
});
