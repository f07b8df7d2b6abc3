import { expect, test } from "vitest";
import { tinyPlan } from "../../../../../test/support/kernel/tiny-plan.ts";
import type { RunView } from "../../../state/contract-types.ts";
import { Store } from "../../../state/store.ts";
import { crashTool, partitionTool, selectTool } from "./commands/tool.ts";
import { RunSelection } from "./run-selection.ts";
import { initialRunState } from "./run-state.ts";

function setUp() {
	const plan = tinyPlan({ nodes: { a: { services: [] }, b: { services: [] } } }, new Map());
	const store = new Store(initialRunState({ kind: "live" } as RunView, plan));
	const load = async () => ({ detail: null, causality: null });
	return { store, selection: new RunSelection({ store, load, fail: expect.unreachable }) };
}

test("picking a node replaces another tool by the partition tool, for as long as a node is picked", () => {
	const { selection } = setUp();
	selection.arm(crashTool);
	selection.togglePicked(0);
	expect(selection.tool).toBe(partitionTool);
	selection.togglePicked(0);
	expect(selection.tool).toBe(selectTool);
});

test("the armed partition tool outlasts its last node, until the selection is cleared", () => {
	const { selection } = setUp();
	selection.arm(partitionTool);
	selection.togglePicked(0);
	selection.togglePicked(0);
	expect(selection.tool).toBe(partitionTool);
	selection.pick([]);
	expect(selection.tool).toBe(selectTool);
});

test("arming another tool drops the picked nodes", () => {
	const { selection, store } = setUp();
	selection.pick([0]);
	selection.arm(crashTool);
	expect(store.get().picked.size).toBe(0);
	expect(selection.tool).toBe(crashTool);
});
