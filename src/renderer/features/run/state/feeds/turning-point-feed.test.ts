import { expect, test } from "vitest";
import type { LabClient } from "../../../../../contract/client.ts";
import { unknownHealth as health } from "../../../../../shared/health/health.ts";
import type { TurningPoint } from "../../../../../shared/narration/turning-point.ts";
import { Store } from "../../../../state/store.ts";
import type { RunState } from "../run-state.ts";
import { isAccountBehind, TurningPointFeed } from "./turning-point-feed.ts";

interface PendingCall extends PromiseWithResolvers<unknown> {
	readonly toUs: number;
	readonly signal: AbortSignal;
}

const crash = { text: "a crashed" } as TurningPoint;
const restart = { text: "a restarted" } as TurningPoint;
const reply = { points: [crash], later: [restart], health };

async function settle(): Promise<void> {
	for (let turn = 0; turn < 10; turn++) await Promise.resolve();
}

/** A paused run at 9 s, whose calls the test answers. */
function setUp() {
	const run = { id: "run", mode: "paused", virtualUs: 9_000_000, untilUs: 20_000_000 };
	const store = new Store({ run, cursorUs: null, listed: null, present: null, runAhead: null } as unknown as RunState);
	const calls: PendingCall[] = [];
	const errors: unknown[] = [];
	const call = (_: string, { toUs }: PendingCall, { signal }: PendingCall): Promise<unknown> => {
		const pending = { ...Promise.withResolvers<unknown>(), toUs, signal };
		calls.push(pending);
		return pending.promise;
	};
	const client = { call } as unknown as LabClient;
	const feed = new TurningPointFeed({ client, store, fail: (error) => errors.push(error) });
	return { store, calls, errors, feed, stop: feed.start() };
}

test("the feed follows the latest displayed time, and reads the present up to the end of the log", async () => {
	const { store, calls, feed } = setUp();
	for (const cursorUs of [1, 2, 3]) store.set({ cursorUs });
	calls[0]?.resolve({ points: [crash], later: [], health });
	await settle();
	expect(feed.store.get().points).toEqual([crash]);
	calls[1]?.resolve(reply);
	await settle();
	expect(feed.store.get()).toMatchObject({ status: "ready", points: [crash, restart], health, readUs: 9_000_000 });
	expect(calls.map(({ toUs }) => toUs)).toEqual([20_000_000, 3]);
});

test("the account is behind while the run plays, and catches up as soon as it pauses", async () => {
	const { store, calls, feed } = setUp();
	const moveTo = (virtualUs: number, mode: RunState["run"]["mode"]): void =>
		store.set({ run: { ...store.get().run, virtualUs, mode } });
	const isBehind = (): boolean => isAccountBehind(store.get(), feed.store.get().readUs);
	moveTo(10_000_000, "running");
	calls[0]?.resolve({ points: [], later: [], health });
	await settle();
	expect([calls.length, isBehind()]).toEqual([1, true]);
	moveTo(11_000_000, "paused");
	await settle();
	expect([calls.length, isBehind()]).toEqual([2, true]);
	calls[1]?.resolve({ points: [], later: [], health });
	await settle();
	expect(isBehind()).toBe(false);
});

test("the feed asks again when the run finishes, even without a new event", async () => {
	const { store, calls } = setUp();
	calls[0]?.resolve(reply);
	await settle();
	store.set({ run: { ...store.get().run, finished: true } });
	await settle();
	expect(calls).toHaveLength(2);
});

test("an error is reported once, and the feed continues when the user retries", async () => {
	const { store, calls, errors, feed } = setUp();
	calls[0]?.reject(new Error("damaged"));
	await settle();
	store.set({ cursorUs: 1 });
	await settle();
	expect([feed.store.get().status, errors.length, calls.length]).toEqual(["failed", 1, 1]);
	feed.retry();
	calls[1]?.resolve(reply);
	await settle();
	expect(feed.store.get().status).toBe("ready");
});

test("stopping the feed cancels its request without an error", async () => {
	const { calls, errors, stop } = setUp();
	stop();
	calls[0]?.reject(new Error("cancelled"));
	await settle();
	expect([calls[0]?.signal.aborted, errors]).toEqual([true, []]);
});
