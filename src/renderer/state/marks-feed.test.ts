import { expect, test } from "vitest";
import type { LabClient } from "../../shared/contract/client.ts";
import { MarksFeed } from "./marks-feed.ts";
import type { RunState } from "./run-state.ts";
import { Store } from "./store.ts";

/** Creates a feed with a fake client that responds when `respond` is called. */
function setUp() {
	const pending: ((faults: readonly string[]) => void)[] = [];
	const client = { call: () => new Promise((resolve) => pending.push((faults) => resolve({ faults }))) } as unknown as LabClient;
	const store = new Store({ run: { run: "r1", untilUs: 10 }, marks: [] } as unknown as RunState);
	const lifetime = new AbortController();
	const respond = async (...faults: readonly string[]): Promise<void> => {
		pending.shift()?.(faults);
		for (let turns = 0; turns < 5; turns++) await Promise.resolve();
	};
	return { feed: new MarksFeed(client, store, lifetime.signal), store, lifetime, pending, respond };
}

test("a forced refresh during a request is repeated after it", async () => {
	const { feed, store, pending, respond } = setUp();
	feed.refresh(true);
	feed.refresh(true);
	feed.refresh(true);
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
	feed.refresh(true);
	await respond();
	feed.refresh();
	feed.refresh();
	expect(pending).toHaveLength(0);
	lifetime.abort();
	feed.refresh(true);
	expect(pending).toHaveLength(0);
});
