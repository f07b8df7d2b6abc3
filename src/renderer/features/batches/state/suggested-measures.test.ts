import { expect, test } from "vitest";
import { labPlan } from "../../../../../test/support/runs/lab-run.ts";
import { suggestMeasures } from "./sweep-form.ts";

test("a sweep suggests the values that a lab's checks compare, with their intervals, before those of its services", () => {
	expect(suggestMeasures(labPlan("ping")).slice(0, 3)).toEqual(["p99 of ping", "errors of ping", "throughput of ping"]);
	const counts = suggestMeasures(labPlan("split-brain")).filter((measure) => !measure.startsWith("time"));
	expect(counts.slice(0, 2)).toEqual(["throughput of pair-customer.order after 14s", "errors of pair-customer.order"]);
});

test("the time to a new leader is suggested from each kind of fault that the sweep has, and from the start", () => {
	const timesWith = (commands: readonly string[]): readonly string[] =>
		suggestMeasures(labPlan("leader-election", { variant: "no-faults" }), commands).filter((measure) =>
			measure.startsWith("time"),
		);
	const time = "time of first fact raft.leader";
	expect(timesWith([])).toEqual([time]);
	expect(timesWith(["2s pause server-1", "3s crash leader of server-*"])).toEqual([
		`${time} after crash leader of *`,
		`${time} after pause leader of *`,
		time,
	]);
});
