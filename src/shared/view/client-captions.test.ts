import { expect, test } from "vitest";
import { describeUnserved } from "./client-captions.ts";

const served = { waiting: 2, isOverdue: false, succeededPerSecond: 10, failedPerSecond: 0 };

test.each([
	["has requests in transit", {}, undefined],
	["gets some errors", { failedPerSecond: 3 }, undefined],
	["is idle", { waiting: 0, succeededPerSecond: 0 }, undefined],
	["has an overdue request", { isOverdue: true }, "2 requests wait"],
	["gets only errors", { succeededPerSecond: 0, failedPerSecond: 3 }, "3 errors a second"],
])("the warning for a client that %s", (_, changes, text) => {
	expect(describeUnserved({ ...served, ...changes })?.text).toBe(text);
});
