import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Store } from "../../../../state/store.ts";
import type { RunState } from "../run-state.ts";
import { CausalityRefresh, type LoadedEvent } from "./causality-refresh.ts";
import { causalEventsMax } from "./event-detail.ts";

const createCausality = (index: number, future: readonly number[]) =>
	({ index, past: new Set<number>(), future: new Set(future) }) as unknown as RunState["causality"];
const createDetail = (neighbourCount: number) =>
	({ neighbours: Array.from({ length: neighbourCount }) }) as unknown as RunState["detail"];

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());
const advance = (ms = 0): Promise<unknown> => vi.advanceTimersByTimeAsync(ms);

function setUp() {
	const store = new Store({
		selection: { kind: "event", index: 5 },
		causality: createCausality(5, []),
		detail: createDetail(1),
		run: { mode: "running", committedEvents: 10 },
	} as unknown as RunState);
	const requested: number[] = [];
	const resolvers: ((result: LoadedEvent) => void)[] = [];
	const refresher = new CausalityRefresh({
		store,
		fail: () => {},
		load: (index) => {
			requested.push(index);
			return new Promise((resolve) => resolvers.push(resolve));
		},
	});
	const run = (mode: string, committedEvents: number): Promise<unknown> => {
		store.set({ run: { mode, committedEvents } as unknown as RunState["run"] });
		refresher.onRun();
		return advance();
	};
	refresher.onSelected();
	return { store, requested, resolvers, refresher, run };
}

test("refreshes the selected event's effects while the run advances, one request at a time", async () => {
	const { store, requested, resolvers, run } = setUp();
	await run("running", 20);
	await advance(999);
	expect(requested).toEqual([]);
	await advance(5_000);
	await run("running", 40);
	expect(requested).toEqual([5]);
	resolvers[0]?.({ causality: createCausality(5, [22]), detail: createDetail(1) });
	await advance();
	expect([...(store.get().causality?.future ?? [])]).toEqual([22]);
	// Events that were committed during the request trigger another one.
	expect(requested).toEqual([5, 5]);
	resolvers[1]?.({ causality: createCausality(5, [22, 33]), detail: createDetail(1) });
	await advance();
	expect([...(store.get().causality?.future ?? [])]).toEqual([22, 33]);
});

test("refreshes a paused run at once, and again only after new events", async () => {
	const { requested, resolvers, run, store } = setUp();
	const initialDetail = store.get().detail;
	await run("paused", 11);
	resolvers[0]?.({ causality: createCausality(5, [10]), detail: createDetail(1) });
	await advance();
	await run("paused", 11);
	expect(requested).toEqual([5]);
	expect(store.get().detail).toBe(initialDetail);
	await run("paused", 12);
	resolvers[1]?.({ causality: createCausality(5, [10]), detail: createDetail(2) });
	await advance();
	expect(store.get().detail?.neighbours).toHaveLength(2);
});

test("ignores a response for a deselected event and stops refreshing a full future cone", async () => {
	const { requested, resolvers, run, store } = setUp();
	await run("paused", 11);
	store.set({ selection: { kind: "event", index: 7 }, causality: createCausality(7, []) });
	resolvers[0]?.({ causality: createCausality(5, [10]), detail: createDetail(1) });
	await advance();
	expect(store.get().causality?.index).toBe(7);
	store.set({
		causality: createCausality(
			7,
			Array.from({ length: causalEventsMax }, (_, i) => i),
		),
	});
	await run("paused", 99);
	expect(requested).toEqual([5]);
});
