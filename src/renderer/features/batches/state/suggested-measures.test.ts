import { expect, test } from "vitest";
import { labPlan } from "../../../../../test/support/lab-run.ts";
import { suggestMeasures } from "./sweep-form.ts";

test("a sweep suggests the values that a lab's checks compare, with their intervals, before those of its services", () => {
	expect(suggestMeasures(labPlan("ping")).slice(0, 3)).toEqual(["p99 of ping", "errors of ping", "throughput of ping"]);
	expect(suggestMeasures(labPlan("split-brain")).slice(0, 2)).toEqual([
		"throughput of pair-customer.order after 14s",
		"errors of pair-customer.order",
	]);
});
