/** Moving in time while the lab service is ahead of the window, or answers slowly. */
import { beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { busyDelayMs } from "./busy-indicator.ts";
import type { RunState } from "./run-state.ts";

const plan = { nodes: [{ name: "a", services: [] }], links: [], switches: [], names: [] };

interface Controller {
	readonly state: RunState;
	onStatus(status: object): void;
	onPaused(paused: object): void;
	runUntil(goal: object): Promise<void>;
	seek(atUs: number): void;
	cancelSeek(): void;
	close(): void;
}

/** Imported dynamically, because the module needs DOM types that the tests are compiled without. */
let RunController: new (host: object, run: object, plan: object) => Controller;
beforeAll(async () => {
	({ RunController } = await import(/* @vite-ignore */ new URL("./run-controller.ts", import.meta.url).href));
});

/** A live run at 2,900 µs, whose reader never answers. */
function setUp(mode: "running" | "paused") {
	vi.useFakeTimers();
	vi.stubGlobal("cancelAnimationFrame", () => {});
	const reads: { readonly atUs: number; readonly signal: AbortSignal }[] = [];
	const call = (name: string, { atUs }: { atUs: number }, { signal = new AbortController().signal } = {}) => {
		if (name === "runs.runUntil") return Promise.resolve({});
		if (name === "log.view") reads.push({ atUs, signal });
		return new Promise((_, reject) => signal.addEventListener("abort", () => reject(signal.reason)));
	};
	const viewOf = (state: object): object => ({ id: "r", kind: "live", untilUs: 10_000, ...state });
	const host = { client: { call }, attempt: (reply: unknown) => reply, fail: expect.unreachable };
	const run = new RunController(host, viewOf({ mode, virtualUs: 0 }), plan);
	const report = (state: { readonly mode: string; readonly virtualUs: number }): void => {
		const now = { view: { virtualUs: state.virtualUs, events: 0, nodes: [] }, clocks: [] };
		run.onStatus({ run: viewOf(state), speed: "max", paceRatio: 1, now });
	};
	report({ mode, virtualUs: 2_900 });
	onTestFinished(() => {
		run.close();
		vi.useRealTimers();
		vi.unstubAllGlobals();
	});
	return { run, reads, report };
}

test.each([
	{ pausedUs: 3_000, cursorUs: null },
	{ pausedUs: 3_040, cursorUs: 3_000 },
])("Run until shows its time if the run pauses at $pausedUs µs", async ({ pausedUs, cursorUs }) => {
	const { run, report } = setUp("running");
	await run.runUntil({ untilUs: 3_000, waitFor: null });
	run.onPaused({ reason: "until", virtualUs: pausedUs });
	report({ mode: "paused", virtualUs: pausedUs });
	expect(run.state.cursorUs).toBe(cursorUs);
});

test("cancelling a slow seek stops its reads, and returns to the time that is still shown", async () => {
	const { run, reads } = setUp("paused");
	run.seek(1_000);
	run.seek(2_000);
	await vi.advanceTimersByTimeAsync(busyDelayMs);
	expect(run.state).toMatchObject({ busy: "reading", cursorUs: 2_000, isOutdated: true });

	run.cancelSeek();
	await vi.advanceTimersByTimeAsync(2 * busyDelayMs);
	expect(reads.map(({ atUs, signal }) => [atUs, signal.aborted])).toEqual([[1_000, true]]);
	expect(run.state).toMatchObject({ busy: null, cursorUs: null, isOutdated: false });
	expect(run.state.shownSeekCount).toBe(run.state.seekCount);
});
