/** Menu, More, Go to and the menu of branches are short in every state, and lead to all that release 0.8 had there. */
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { labIds, labPlan } from "../../../../../test/support/runs/lab-run.ts";
import { type RunMode, runModes } from "../../../../contract/window-actions.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import type { RunView } from "../../../state/contract-types.ts";
import { initialRunState } from "../state/run-state.ts";

type Sections = readonly (readonly { readonly label: string; readonly entries?: Sections }[])[];
const menuNames = ["mainMenu", "moreMenu", "goToMenu", "branchMenu"] as const;
type MenuName = (typeof menuNames)[number];

/** Imported dynamically, because the module needs DOM types that the tests are compiled without. */
let builders: Record<MenuName, (app: object, run: object) => Sections>;
beforeAll(async () => {
	vi.stubGlobal("matchMedia", () => ({ matches: false, addEventListener: () => {} }));
	vi.stubGlobal("devicePixelRatio", 1);
	vi.stubGlobal("window", { addEventListener: () => {}, dispatchEvent: () => {} });
	vi.stubGlobal("document", { documentElement: { dataset: {} } });
	builders = await import(/* @vite-ignore */ new URL("./run-menus.ts", import.meta.url).href);
});
afterAll(() => vi.unstubAllGlobals());

const runs = {
	live: { kind: "live", mode: "paused", finished: false },
	endedEarly: { kind: "recording", mode: "ended", finished: false },
	finished: { kind: "recording", mode: "ended", finished: true },
};

/** In the desktop application, in the past of the third of 30 branches: this offers the most entries. */
function menuIn(name: MenuName, plan: Plan, mode: RunMode, progress = runs.live): Sections {
	const view = { ...progress, seed: 42, branch: 2, virtualUs: 5, untilUs: plan.untilUs, error: null, detail: "full" };
	const branches = Array.from({ length: 30 }, (_, branch) => ({ branch }));
	const run = { plan, state: { ...initialRunState(view as unknown as RunView, plan), mode, cursorUs: 1, branches } };
	return builders[name]({ state: { current: run, hasOpenDialog: true, lesson: null, page: "labs" } }, run);
}

const longest = (menu: Sections): number =>
	Math.max(menu.flat().length, ...menu.flat().map(({ entries }) => (entries === undefined ? 0 : longest(entries))));
const paths = (menu: Sections): readonly string[] =>
	menu.flat().flatMap(({ label, entries }) => (entries ? paths(entries).map((path) => `${label} › ${path}`) : label));

test.each(labIds)("no menu of a run of %s has more than nine entries, in any mode", (lab) => {
	for (const plan of [labPlan(lab), labPlan(lab, { freePlay: true })])
		for (const mode of runModes)
			for (const progress of Object.values(runs))
				for (const name of menuNames)
					expect(longest(menuIn(name, plan, mode, progress)), `${name} while ${mode}`).toBeLessThanOrEqual(9);
});

const freePlay = labPlan("leader-election", { freePlay: true });
const scenario = labPlan("leader-election");

test("the Menu leads to the experiments, the run's own actions, the appearance and the help", () => {
	expect(paths(menuIn("mainMenu", freePlay, "working"))).toEqual([
		...["What if?", "Measure…", "Find a failure…", "Branches", "Play the scenario", "About this lab"],
		...["Save", "Save as scenario", "Run with another seed…", "Copy seed 42", "End run"].map(
			(one) => `This run › ${one}`,
		),
		...["Compact", "Normal", "Large", "Light or dark"].map((one) => `Appearance › ${one}`),
		...["Help › Manual", "Help › Show all keys"],
	]);
	expect(paths(menuIn("mainMenu", scenario, "working"))).toContain("Free play");
});

test("a comparison's Menu offers nothing that needs the side column", () => {
	const offered = paths(menuIn("mainMenu", freePlay, "comparing"));
	expect(offered).toContain("Measure…");
	expect(offered.filter((path) => ["What if?", "About this lab"].includes(path))).toEqual([]);
});

test("Go to runs only a live run until a condition, and stops watching only while watching", () => {
	const steps = ["Previous turning point", "Next turning point", "Next delivery"];
	const conditions = ["a time", "a check fails", "a node crashes", "a message is lost", "a leader is elected"];
	expect(paths(menuIn("goToMenu", scenario, "working"))).toEqual([
		...["Go to start", "Go to live", "Go to end", ...steps],
		...conditions.map((condition) => `Run until › ${condition}`),
		"Watch from the start",
	]);
	expect(paths(menuIn("goToMenu", scenario, "watching", runs.endedEarly))).toEqual([
		...["Go to start", "Go to end", ...steps],
		...["Watch from the start", "Stop watching", "Continue"],
	]);
});

test("More has the common faults that have no button", () => {
	expect(paths(menuIn("moreMenu", freePlay, "working"))).toEqual([
		...["Pause", "Slow down…", "Isolate node"],
		...["Hold messages", "Latency…", "Loss…", "Heal network", "Type a command…"],
	]);
});

test("of many branches, the menu lists the main one, the displayed one and the latest", () => {
	expect(paths(menuIn("branchMenu", freePlay, "working"))).toEqual([
		...["New branch here", "Show all branches", "Compare branches"],
		...["main branch", "branch 2", "branch 26", "branch 27", "branch 28", "branch 29"],
	]);
});
