import { expect, test } from "vitest";
import { describeUnserved } from "./clients.captions.ts";

const served = { waiting: 2, waitingSinceUs: 4_900_000, succeededPerSecond: 10, failedPerSecond: 0 };

test.each([
	["has requests in transit", {}, undefined],
	["gets some errors", { failedPerSecond: 3 }, undefined],
	["is idle", { waiting: 0, waitingSinceUs: 0, succeededPerSecond: 0 }, undefined],
	["has waited for a second", { waitingSinceUs: 4_000_000 }, "2 requests wait"],
	["gets only errors", { succeededPerSecond: 0, failedPerSecond: 3 }, "3 errors a second"],
])("the warning for a client that %s", (_, changes, text) => {
	expect(describeUnserved({ ...served, ...changes }, 5_000_000)?.text).toBe(text);
});
