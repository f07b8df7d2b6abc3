import { expect, test } from "vitest";
import type { LabClient } from "../../../../../contract/client.ts";
import { Store } from "../../../../state/store.ts";
import type { RunState } from "../run-state.ts";
import { PanelController } from "./panel-controller.ts";

function setUp(labId = "ping") {
	const store = new Store({
		run: { session: "s" },
		plan: { labId },
		tab: "cluster",
		side: "home",
		branches: [],
		openTabs: [],
	} as unknown as RunState);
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

test("Branches stays in the tab row until it is closed", () => {
	const { store, panels } = setUp();
	panels.showTab("branches");
	panels.showTab("charts");
	expect(store.get()).toMatchObject({ tab: "charts", openTabs: ["branches"] });
	panels.closeTab("branches");
	expect(store.get()).toMatchObject({ tab: "charts", openTabs: [] });
	panels.showTab("branches");
	panels.closeTab("branches");
	expect(store.get()).toMatchObject({ tab: "cluster", openTabs: [] });
});

test("a new branch keeps the tab and its list, and another lab opens with Cluster", () => {
	const previous = setUp();
	previous.panels.showEvents("checks");
	const [branch, otherLab] = [setUp(), setUp("gossip")];
	for (const { panels } of [branch, otherLab]) panels.adopt(previous.store.get());
	expect(branch.store.get()).toMatchObject({ tab: "events", eventsView: "checks" });
	expect(otherLab.store.get().tab).toBe("cluster");
});

test.each([
	["selection", "home"],
	["why", "home"],
	["whatIf", "whatIf"],
	["guide", "guide"],
] as const)("after %s, the side column of a new branch holds %s", (before, after) => {
	const [previous, branch] = [setUp(), setUp()];
	previous.panels.setSide(before);
	branch.panels.adopt(previous.store.get());
	expect(branch.store.get().side).toBe(after);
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
	panels.showTab("cluster");
	panels.setSide("guide");
	expect(loaded).toEqual([]);
	panels.showTab("branches");
	panels.setSide("notes");
	expect(loaded).toEqual(["sessions.describe", "notes"]);
});
