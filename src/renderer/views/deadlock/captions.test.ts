import { expect, test } from "vitest";
import { describeLocks } from "./captions.ts";

test.each([
	[[], null, "has no lock"],
	[[], 0, "needs account 1"],
	[[1], 3, "has account 2, needs 4"],
	[[1, 3], 3, "has accounts 2, 4"],
])("a node that holds %j and has requested %j: %s", (heldResources, requestedResource, text) => {
	expect(describeLocks({ heldResources, requestedResource })).toBe(text);
});
