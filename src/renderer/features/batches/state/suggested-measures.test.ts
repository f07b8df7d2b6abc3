import { expect, test } from "vitest";
import { labPlan } from "../../../../../test/support/lab-run.ts";
import { suggestMeasures } from "./sweep-form.ts";

test("a sweep suggests the values that a lab's checks compare, with their intervals, and no invariants", () => {
	expect(suggestMeasures(labPlan("ping"))).toEqual(["p99 of ping", "errors of ping", "count messageSent"]);
	expect(suggestMeasures(labPlan("split-brain"))).toEqual([
		"throughput of pair-customer.order after 14s",
		"count messageSent",
	]);
});
