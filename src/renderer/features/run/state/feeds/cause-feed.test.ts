import { expect, onTestFinished, test, vi } from "vitest";
import type { LabClient } from "../../../../../contract/client.ts";
import { Store } from "../../../../state/store.ts";
import type { FaultMark, RunState } from "../run-state.ts";
import { CauseFeed, playingDelayMs } from "./cause-feed.ts";

interface PendingCall extends PromiseWithResolvers<unknown> {
	readonly signal: AbortSignal;
}

const symptoms = { checks: ["soon"], outageSinceUs: 1 };
const check = { check: "soon", atUs: 2, causes: [], steps: [] };
const outage = { check: null, atUs: 1, causes: [], steps: [] };
const answer = { failures: [outage, check], runCount: 9, obstacle: null };

/** A run at 9 s, whose calls the test answers. */
function setUp(mode: "paused" | "running") {
	vi.useFakeTimers();
	onTestFinished(() => void vi.useRealTimers());
	const run = { id: "run", mode, virtualUs: 9_000_000, untilUs: 10_000_000 };
	const store = new Store({ run, cursorUs: null, shown: null, marks: [] } as unknown as RunState);
	const calls: PendingCall[] = [];
	const call = (_name: string, _request: object, { signal }: PendingCall): Promise<unknown> => {
		const pending = { ...Promise.withResolvers<unknown>(), signal };
		signal.addEventListener("abort", () => pending.reject(new Error("cancelled")));
		calls.push(pending);
		return pending.promise;
	};
	const client = { call, on: () => () => {} } as unknown as LabClient;
	const feed = new CauseFeed({ client, store, fail: () => expect.unreachable() });
	const addFault = (): void => {
		const { marks } = store.get();
		store.set({ marks: [...marks, { index: marks.length, atUs: 5, mark: "fault" } as FaultMark] });
	};
	return { calls, feed, addFault, store };
}

test("faults do not restart the search of a playing run, and its stale answer explains only the check", async () => {
	const { calls, feed, addFault } = setUp("running");
	feed.explain(symptoms);
	for (let turn = 0; turn < 8; turn++) {
		await vi.advanceTimersByTimeAsync(playingDelayMs / 2);
		addFault();
	}
	expect(calls.map(({ signal }) => signal.aborted)).toEqual([false]);
	calls[0]?.resolve(answer);
	await vi.advanceTimersByTimeAsync(0);
	expect(feed.store.get()).toMatchObject({ status: "running", failures: [check] });
	calls[1]?.resolve(answer);
	await vi.advanceTimersByTimeAsync(playingDelayMs);
	expect(feed.store.get()).toMatchObject({ status: "done", failures: [check, outage] });
	expect(calls).toHaveLength(2);
});

test("an answer is held while the user visits its links, although nothing has failed yet at their times", async () => {
	const { calls, feed, store } = setUp("paused");
	feed.explain(symptoms);
	await vi.advanceTimersByTimeAsync(0);
	calls[0]?.resolve(answer);
	await vi.advanceTimersByTimeAsync(0);
	for (const cursorUs of [1, 2]) {
		feed.holdDuring(() => store.set({ cursorUs }));
		feed.explain(null);
		expect(feed.store.get()).toMatchObject({ failures: [], held: { atUs: 9_000_000, failures: [check, outage] } });
	}
	store.set({ cursorUs: null });
	expect(feed.store.get().held).toBeNull();
});

test("a pinned question keeps its search and its answer while a story moves the clock", async () => {
	const { calls, feed, store } = setUp("running");
	feed.explain(symptoms);
	feed.pin();
	await vi.advanceTimersByTimeAsync(0);
	store.set({ cursorUs: 1 });
	feed.explain(null);
	calls[0]?.resolve(answer);
	await vi.advanceTimersByTimeAsync(0);
	expect(feed.store.get()).toMatchObject({ status: "done", failures: [check, outage] });
	expect(calls).toHaveLength(1);
	feed.unpin();
	feed.explain(null);
	expect(feed.store.get().failures).toEqual([]);
});

test("a paused run asks again at another time of its outage, and keeps the earlier answer meanwhile", async () => {
	const { calls, feed, store } = setUp("paused");
	feed.explain(symptoms);
	await vi.advanceTimersByTimeAsync(0);
	calls[0]?.resolve(answer);
	await vi.advanceTimersByTimeAsync(0);
	store.set({ cursorUs: 5_000_000 });
	await vi.advanceTimersByTimeAsync(0);
	expect(calls).toHaveLength(2);
	expect(feed.store.get()).toMatchObject({ status: "running", failures: [check, outage] });
});

test("the causes of an outage stay after a further fault until new ones arrive, but not after a seek", async () => {
	const { calls, feed, addFault, store } = setUp("paused");
	feed.explain(symptoms);
	await vi.advanceTimersByTimeAsync(0);
	calls[0]?.resolve({ ...answer, failures: [{ ...outage, notNeeded: ["a fault"], cure: "a cure" }] });
	await vi.advanceTimersByTimeAsync(0);
	addFault();
	await vi.advanceTimersByTimeAsync(60_000);
	expect(feed.store.get()).toMatchObject({ status: "running", failures: [{ ...outage, notNeeded: [], cure: null }] });
	store.set({ cursorUs: 8_999_999, seekCount: 1 });
	expect(feed.store.get().failures).toEqual([]);
});

test("the causes of an outage are not kept for the next one", async () => {
	const { calls, feed } = setUp("paused");
	feed.explain(symptoms);
	await vi.advanceTimersByTimeAsync(0);
	calls[0]?.resolve(answer);
	await vi.advanceTimersByTimeAsync(0);
	feed.explain({ ...symptoms, outageSinceUs: 8_000_000 });
	expect(feed.store.get().failures).toEqual([check]);
});

test("a short outage of a playing run starts no search", async () => {
	const { calls, feed } = setUp("running");
	feed.explain(symptoms);
	await vi.advanceTimersByTimeAsync(playingDelayMs / 2);
	feed.explain(null);
	await vi.advanceTimersByTimeAsync(playingDelayMs);
	expect(calls).toEqual([]);
});

test("in a paused run a fault restarts the search, a stopped one waits for retry, and closing cancels it", async () => {
	const { calls, feed, addFault } = setUp("paused");
	feed.explain(symptoms);
	await vi.advanceTimersByTimeAsync(0);
	addFault();
	await vi.advanceTimersByTimeAsync(0);
	feed.cancel();
	feed.explain(symptoms);
	await vi.advanceTimersByTimeAsync(0);
	expect(feed.store.get().status).toBe("stopped");
	feed.retry();
	await vi.advanceTimersByTimeAsync(0);
	expect(calls.map(({ signal }) => signal.aborted)).toEqual([true, true, false]);
	feed.close();
	expect(calls[2]?.signal.aborted).toBe(true);
});
