import { expect, test } from "vitest";
import { nodeIcons } from "./node-icons.ts";
import { nodeStates } from "./node-state.ts";

test("every node state has a distinct icon", () => {
	expect(Object.keys(nodeIcons).sort()).toEqual([...nodeStates].sort());
	expect(new Set(Object.values(nodeIcons)).size).toBe(nodeStates.length);
});
