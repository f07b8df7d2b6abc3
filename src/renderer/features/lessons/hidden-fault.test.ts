import { expect, test } from "vitest";
import { labPlan } from "../../../../test/support/runs/lab-run.ts";
import { readLesson } from "../../../main/teaching/lesson-catalog/lesson-catalog.ts";
import type { LessonProgress } from "../../../teaching/lesson/progress/progress.ts";
import { Store } from "../../state/store.ts";
import { isFaultHidden, withoutEventLog, withoutHiddenFault } from "./hidden-fault.ts";
import type { LessonRun } from "./state/lesson-run.ts";

const { lesson } = readLesson("review");
const answered = (...keys: readonly string[]): LessonProgress =>
	[{ blocks: keys.map((key) => ({ key, status: "done" })) }] as unknown as LessonProgress;
const createRun = (scenario: readonly string[]): LessonRun =>
	({
		controller: { plan: labPlan("shopping-cart", { variant: "no-faults", story: scenario }) },
	}) as unknown as LessonRun;

test("a fault is hidden until every question about it is answered", () => {
	const run = createRun(["4s to 8s crash one of web-*"]);
	expect(isFaultHidden({ lesson, isAssigned: false, run, progress: answered() })).toBe(true);
	expect(isFaultHidden({ lesson, isAssigned: false, run, progress: answered("node") })).toBe(true);
	expect(isFaultHidden({ lesson, isAssigned: false, run, progress: answered("node", "time") })).toBe(false);
	expect(isFaultHidden({ lesson, isAssigned: true, run, progress: answered("node", "time") })).toBe(true);
	expect(isFaultHidden({ lesson, isAssigned: false, run: createRun(["4s crash web-2"]), progress: answered() })).toBe(
		false,
	);
});

test("no timeline is drawn while a fault is hidden", () => {
	const block = { kind: "show", heading: "Who?", series: [], highlight: [], hide: [] } as const;
	expect(withoutEventLog({ ...block, view: "timeline" })).toEqual({ ...block, view: "topology" });
	expect(withoutEventLog({ ...block, view: "pair", hasTimeline: true })).toEqual({ ...block, view: "pair" });
});

test("withoutHiddenFault removes the marks and shows nodes and links as healthy", () => {
	const node = {
		name: "web-2",
		status: "down",
		factorMilli: 4_000,
		utilisationRatio: 0.3,
		crashes: 1,
		lastError: "crashed",
		lastErrorUs: 5,
	};
	const link = { name: "a", forward: "cut", backward: "up", dropped: 3, changes: ["lossRatio 1"] };
	const snapshot = {
		view: { virtualUs: 9, nodes: [node], links: [link], partition: [[0]], faults: [{}] },
		flights: [],
		clocks: [],
		checks: [{}],
	};
	const state = {
		shown: snapshot,
		listed: snapshot,
		present: null,
		marks: [{}],
		marksOmitted: 1,
		lines: [{}],
		selection: null,
		nodeRoles: { leaders: new Set([1]) },
	};
	const store = new Store(state);
	const controller = { store, select: () => store.set({ selection: null }) } as unknown as Parameters<
		typeof withoutHiddenFault
	>[0];
	const masked = withoutHiddenFault(controller);
	expect(masked).toBe(withoutHiddenFault(controller));
	expect(masked.state).toBe(masked.store.get());
	expect(masked.state).toMatchObject({
		marks: [],
		marksOmitted: 0,
		lines: [],
		nodeRoles: { leaders: new Set([1]), suspicionCounts: new Map() },
	});
	expect(masked.state.shown?.view).toMatchObject({ virtualUs: 9, partition: null, faults: [] });
	expect(masked.state.shown?.view.nodes[0]).toMatchObject({
		status: "up",
		factorMilli: 1_000,
		crashes: 0,
		lastError: "",
		utilisationRatio: 0.3,
	});
	expect(masked.state.shown?.view.links[0]).toMatchObject({ forward: "up", backward: "up", changes: [], dropped: 3 });
});
