import { expect, test } from "vitest";
import type { LabClient } from "../../../../../application/contract/client.ts";
import { Store } from "../../../../state/store.ts";
import type { RunState } from "../run-state.ts";
import { PanelController } from "./panel-controller.ts";

function setUp(labId = "ping") {
	const store = new Store({
		run: { session: "s" },
		plan: { labId },
		stage: "topology",
		below: null,
		isDrawerFull: false,
		drawerRatio: 0.45,
	} as RunState);
	const loaded: string[] = [];
	const panels = new PanelController({
		client: { call: async (name: string) => void loaded.push(name) } as unknown as LabClient,
		store,
		notes: { refresh: async () => void loaded.push("notes") },
		readBranches: async () => undefined,
		attempt: (reply) => reply,
	});
	return { store, loaded, panels };
}

test("the drawer keeps its full height between its tabs, until it closes", () => {
	const { store, panels } = setUp();
	panels.showInDrawer("timeline");
	expect(store.get()).toMatchObject({ stage: "split", isDrawerFull: false });
	panels.setStage("timeline");
	panels.showInDrawer("charts");
	expect(store.get()).toMatchObject({ stage: "charts", isDrawerFull: true });
	panels.showInDrawer("timeline");
	expect(store.get()).toMatchObject({ stage: "timeline", isDrawerFull: true });
	panels.showInDrawer(null);
	expect(store.get()).toMatchObject({ stage: "topology", isDrawerFull: false });
});

test("a second view fills the window", () => {
	const { store, panels } = setUp();
	panels.setStage("split");
	panels.showBelow("charts");
	expect(store.get()).toMatchObject({ stage: "timeline", below: "charts", isDrawerFull: true });
});

test.each([0, 0.31, 0.45, 0.72, 1.2])("steps lead from a height of %d to the full drawer and back", (ratio) => {
	const { store, panels } = setUp();
	panels.setStage("split");
	panels.resizeDrawer(ratio);
	for (let step = 0; step < 7; step++) panels.stepDrawer(1);
	expect(store.get()).toMatchObject({ stage: "timeline", isDrawerFull: true });
	for (let step = 0; step < 7; step++) panels.stepDrawer(-1);
	expect(store.get()).toMatchObject({ stage: "split", isDrawerFull: false, drawerRatio: 0.25 });
});

test("a new branch keeps the drawer, and another lab opens with the drawer closed", () => {
	const previous = setUp();
	previous.panels.setStage("charts");
	previous.panels.showBelow("timeline");
	previous.panels.setSideWide(true);
	const [branch, otherLab] = [setUp(), setUp("gossip")];
	for (const { panels } of [branch, otherLab]) panels.adopt(previous.store.get());
	expect(branch.store.get()).toMatchObject({
		stage: "charts",
		below: "timeline",
		isDrawerFull: true,
		isSideWide: true,
	});
	expect(otherLab.store.get()).toMatchObject({ stage: "topology", below: null, isDrawerFull: false });
});

test("a new branch keeps the suggestion, or its dismissal, and another lab shows its own", () => {
	const previous = setUp();
	previous.panels.showLessonExperiment("Crash the server.");
	previous.panels.setExperimentDismissed(true);
	const [branch, otherLab] = [setUp(), setUp("gossip")];
	for (const { panels } of [branch, otherLab]) panels.adopt(previous.store.get());
	expect(branch.store.get()).toMatchObject({ lessonExperiment: "Crash the server.", isExperimentDismissed: true });
	expect(otherLab.store.get()).not.toHaveProperty("lessonExperiment");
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
