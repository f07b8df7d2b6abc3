import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { LabClient } from "../../../../../contract/client.ts";
import { Store } from "../../../../state/store.ts";
import type { RunState } from "../run-state.ts";
import { createMarksFeed } from "./marks-feed.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Creates a feed with a fake client that responds when `respond` is called. */
function setUp() {
	const pending: ((faults: readonly string[]) => void)[] = [];
	const client = {
		call: () => new Promise((resolve) => pending.push((faults) => resolve({ faults }))),
	} as unknown as LabClient;
	const store = new Store({ run: { id: "r1", untilUs: 10 }, marks: [] } as unknown as RunState);
	const lifetime = new AbortController();
	const respond = async (...faults: readonly string[]): Promise<void> => {
		pending.shift()?.(faults);
		await vi.advanceTimersByTimeAsync(0);
	};
	return {
		feed: createMarksFeed({ client, store, fail: () => {} }, lifetime.signal),
		store,
		lifetime,
		pending,
		respond,
	};
}

test("a forced refresh during a request is repeated after it", async () => {
	const { feed, store, pending, respond } = setUp();
	feed.trigger(true);
	feed.trigger(true);
	feed.trigger(true);
	expect(pending).toHaveLength(1);
	await respond("crash");
	expect(store.get().marks).toEqual(["crash"]);
	expect(pending).toHaveLength(1);
	await respond("crash", "restart");
	expect(store.get().marks).toEqual(["crash", "restart"]);
	expect(pending).toHaveLength(0);
});

test("unforced refreshes are throttled, and a closed run is not refreshed", async () => {
	const { feed, lifetime, pending, respond } = setUp();
	feed.trigger(true);
	await respond();
	feed.trigger();
	feed.trigger();
	expect(pending).toHaveLength(0);
	await vi.advanceTimersByTimeAsync(500);
	expect(pending).toHaveLength(1);
	await respond();
	lifetime.abort();
	feed.trigger(true);
	expect(pending).toHaveLength(0);
});
