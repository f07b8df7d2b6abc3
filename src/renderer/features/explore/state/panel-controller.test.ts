import { expect, test } from "vitest";
import type { LabClient } from "../../../../application/contract/client.ts";
import { Store } from "../../../state/store.ts";
import { PanelController } from "./panel-controller.ts";
import type { RunState } from "./run-state.ts";

function setUp() {
	const store = new Store({ run: { session: "s" }, stage: "split", below: null } as RunState);
	const loaded: string[] = [];
	const panels = new PanelController({
		client: { call: async (name: string) => void loaded.push(name) } as unknown as LabClient,
		store,
		notes: { refresh: async () => void loaded.push("notes") },
		attempt: (reply) => reply,
	});
	return { store, loaded, panels };
}

test("the timeline below the topology is the split view", () => {
	const { store, panels } = setUp();
	panels.showBelow("branches");
	expect(store.get()).toMatchObject({ stage: "topology", below: "branches" });
	panels.showBelow("timeline");
	expect(store.get()).toMatchObject({ stage: "split", below: null });
});

test("branches and notes are loaded when their panels open", () => {
	const { loaded, panels } = setUp();
	panels.setStage("topology");
	panels.setSide("checks");
	expect(loaded).toEqual([]);
	panels.setStage("branches");
	panels.setSide("notes");
	expect(loaded).toEqual(["sessions.describe", "notes"]);
});
