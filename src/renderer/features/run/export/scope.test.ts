import { expect, test } from "vitest";
import { syntheticPlan } from "../../../../../test/support/sessions/synthetic-run.ts";
import { ViewRegistry } from "../../../drawing/view-registry.ts";
import { timelineRegistry } from "../timeline/timeline-registry.ts";
import { type ScopedRun, visibleScope } from "./scope.ts";

const plan = syntheticPlan();
/** A stub with the fields that `visibleScope` reads. */
function stubRun(state: { readonly search: string; readonly hidden: readonly number[] }): ScopedRun {
	const lanes = { order: plan.nodes.map((_, node) => node).reverse(), hidden: new Set(state.hidden) };
	return { id: "r1", plan, state: { search: state.search, lanes } };
}

test("the visible scope is unbounded without filters or a mounted timeline", () => {
	expect(visibleScope(stubRun({ search: "  ", hidden: [] }))).toEqual({
		fromUs: null,
		toUs: null,
		nodes: null,
		search: null,
	});
});

test("the visible scope is the timeline's range in whole microseconds of simulation time, without hidden lanes", () => {
	const unregister = timelineRegistry.register("r1", () => ({
		scale: { fromUs: 1_979.5, toUs: 2_099.2, widthPx: 100 },
		range: { fromUs: -20.5, toUs: 99.2 },
		aroundUs: 0,
		isEveryEvent: true,
		isWholeRun: false,
	}));
	expect(visibleScope(stubRun({ search: "kind=message", hidden: [0] }))).toEqual({
		fromUs: 0,
		toUs: 100,
		nodes: plan.nodes.map((_, node) => node).slice(1),
		search: "kind=message",
	});
	unregister();
	expect(visibleScope(stubRun({ search: "", hidden: [] })).toUs).toBeNull();
});

test("an invalid search filters nothing, as on screen", () => {
	expect(visibleScope(stubRun({ search: "node=nobody-at-all", hidden: [] })).search).toBeNull();
});

test("unregistering a replaced provider keeps the new one", () => {
	const positionRegistry = new ViewRegistry<ReadonlyMap<number, object>>();
	const unregisterFirst = positionRegistry.register("r9", () => new Map([[0, { x: 1, y: 1 }]]));
	const unregisterSecond = positionRegistry.register("r9", () => new Map([[0, { x: 2, y: 2 }]]));
	unregisterFirst();
	expect(positionRegistry.read("r9")?.get(0)).toEqual({ x: 2, y: 2 });
	unregisterSecond();
	expect(positionRegistry.read("r9")).toBeNull();
});
