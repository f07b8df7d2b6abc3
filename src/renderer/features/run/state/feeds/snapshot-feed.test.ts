import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { LabClient } from "../../../../../contract/client.ts";
import { QuorateError } from "../../../../../shared/errors.ts";
import type { StateSnapshot } from "../../../../state/contract-types.ts";
import { Store } from "../../../../state/store.ts";
import { BusyIndicator, busyDelayMs } from "../busy-indicator.ts";
import type { RunState } from "../run-state.ts";
import { SnapshotFeed } from "./snapshot-feed.ts";

interface PendingRequest {
	readonly atUs: number;
	readonly signal: AbortSignal;
	respond(): void;
	reject(error: Error): void;
}

describe("fetching past states", () => {
	let requests: PendingRequest[];
	let store: Store<RunState>;
	let feed: SnapshotFeed;
	const errors: unknown[] = [];
	beforeEach(() => {
		vi.useFakeTimers();
		requests = [];
		errors.length = 0;
		store = new Store({
			run: { id: "r1", mode: "paused" },
			plan: { names: [], nodes: [] },
			cursorUs: 0,
			busy: null,
			shown: null,
		} as unknown as RunState);
		const client = {
			call: (_: string, { atUs }: { readonly atUs: number }, { signal }: { readonly signal: AbortSignal }) =>
				new Promise((resolve, reject) => {
					requests.push({
						atUs,
						signal,
						reject,
						respond: () => resolve({ view: { virtualUs: atUs, nodes: [] } } as unknown as StateSnapshot),
					});
					signal.addEventListener("abort", () => reject(new QuorateError("cancelled", "cancelled")));
				}),
		} as unknown as LabClient;
		feed = new SnapshotFeed({
			client,
			store,
			busyIndicator: new BusyIndicator(store),
			fail: (error) => errors.push(error),
		});
	});
	afterEach(() => {
		feed.close();
		vi.useRealTimers();
	});
	const flush = (): Promise<unknown> => vi.advanceTimersByTimeAsync(0);
	const shownUs = (): number | undefined => store.get().shown?.view.virtualUs;

	it("reports a time that cannot be read, and moves the cursor back to the state that is shown", async () => {
		feed.request(10);
		requests[0]?.respond();
		await flush();
		store.set({ cursorUs: 20 });
		feed.request(20);
		requests[1]?.reject(new QuorateError("session-damaged", "damaged"));
		await flush();
		expect([store.get().cursorUs, shownUs(), errors.length]).toEqual([10, 10, 1]);
	});

	it("marks the picture as outdated from a slow jump until the latest jump is shown, but not while it plays", async () => {
		const seek = async (atUs: number, seekCount: number): Promise<void> => {
			store.set({ cursorUs: atUs, seekCount });
			feed.request(atUs);
			await vi.advanceTimersByTimeAsync(busyDelayMs);
		};
		const respond = (): Promise<unknown> => {
			requests.at(-1)?.respond();
			return flush();
		};
		store.set({ isOutdated: false });
		await seek(10, 1);
		await respond();
		await seek(11, 1);
		expect(store.get().isOutdated).toBe(false);
		await seek(20, 2);
		expect([shownUs(), store.get().isOutdated]).toEqual([10, true]);
		await seek(30, 3);
		expect([shownUs(), store.get().isOutdated]).toEqual([10, true]);
		await respond();
		expect([shownUs(), store.get().isOutdated]).toEqual([30, false]);
		await seek(40, 4);
		requests.at(-1)?.reject(new QuorateError("session-damaged", "damaged"));
		await flush();
		expect([store.get().cursorUs, store.get().isOutdated]).toEqual([30, false]);
	});

	it("sends one request at a time, then the latest pending one, and shows every fast response", async () => {
		for (const atUs of [10, 20, 30]) feed.request(atUs);
		expect(requests.map(({ atUs }) => atUs)).toEqual([10]);
		requests[0]?.respond();
		await flush();
		expect([shownUs(), requests.map(({ atUs }) => atUs)]).toEqual([10, [10, 30]]);
		requests[1]?.respond();
		await flush();
		expect([shownUs(), store.get().busy, errors]).toEqual([30, null, []]);
	});

	it("cancels a slow request when another time is requested", async () => {
		feed.request(10);
		await vi.advanceTimersByTimeAsync(1_000);
		expect(store.get().busy).toBe("reading");
		feed.request(20);
		await flush();
		expect([requests[0]?.signal.aborted, requests.map(({ atUs }) => atUs)]).toEqual([true, [10, 20]]);
		// The next request gets a new grace period.
		feed.request(30);
		await flush();
		expect(requests[1]?.signal.aborted).toBe(false);
		requests[1]?.respond();
		await flush();
		requests[2]?.respond();
		await flush();
		expect([shownUs(), store.get().busy, errors]).toEqual([30, null, []]);
	});

	it("throttles the list snapshot during play, ends on the last one, and updates it at once when paused", () => {
		const show = (virtualUs: number): void => feed.show({ view: { virtualUs, nodes: [] } } as unknown as StateSnapshot);
		const listedUs = (): number | undefined => store.get().listed?.view.virtualUs;
		store.set({ isReplaying: true });
		for (const atUs of [1, 2, 3]) show(atUs);
		expect([shownUs(), listedUs()]).toEqual([3, 1]);
		vi.advanceTimersByTime(250);
		expect(listedUs()).toBe(3);
		store.set({ isReplaying: false });
		show(4);
		expect(listedUs()).toBe(4);
	});

	it("updates the list snapshot only together with a snapshot, while they keep arriving", () => {
		store.set({ isReplaying: true });
		const listedUs = [0, 100, 200, 300, 400].map((virtualUs) => {
			feed.show({ view: { virtualUs, nodes: [] } } as unknown as StateSnapshot);
			vi.advanceTimersByTime(100);
			return store.get().listed?.view.virtualUs;
		});
		expect(listedUs).toEqual([0, 0, 200, 200, 400]);
	});

	it("cancels the request on close without reporting an error", async () => {
		feed.request(10);
		feed.close();
		await flush();
		expect([requests[0]?.signal.aborted, errors, shownUs()]).toEqual([true, [], undefined]);
	});
});
