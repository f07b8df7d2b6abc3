import { expect, test } from "vitest";
import { readAssignment } from "./assignment.ts";

test.each([
	["deep nesting", "[".repeat(100_000), /nested too deeply: the limit is 32 levels/],
	["too many values", `[${"0,".repeat(1_000_000)}0]}`, /too large: the limit is 1.000.000 values/],
	["a missing end", "[", /incomplete/],
	["brackets in a string, which are no nesting", `"\\"${"[".repeat(100)}"}`, /damaged: .* at version/],
])("an invalid assignment is rejected with its cause: %s", (_what, parts, message) => {
	expect(() => readAssignment(`{"format":"quorate-assignment","parts":${parts}`, "a.json")).toThrow(message);
});
