import { afterEach, beforeAll, beforeEach, expect, test, vi } from "vitest";

interface PlaybackState {
	readonly cursorUs: number;
	readonly isReplaying: boolean;
	readonly speed: number | "max";
	readonly run: { readonly virtualUs: number };
}

interface PlaybackStore {
	get(): PlaybackState;
	set(change: Partial<PlaybackState>): void;
}

/** Imported dynamically, because these modules need DOM types that the tests are compiled without. */
interface Modules {
	readonly Store: new (state: PlaybackState) => PlaybackStore;
	readonly Playback: new (store: PlaybackStore, host: object) => { start(): void; stop(): void };
}

let modules: Modules;
let nowMs = 0;
let frames: ((ms: number) => void)[] = [];

beforeAll(async () => {
	const load = (name: string): Promise<object> => import(/* @vite-ignore */ new URL(name, import.meta.url).href);
	modules = Object.assign({}, await load("../../../state/store.ts"), await load("./playback.ts")) as Modules;
});

beforeEach(() => {
	nowMs = 1_000;
	frames = [];
	vi.stubGlobal("performance", { now: () => nowMs });
	vi.stubGlobal("requestAnimationFrame", (step: (ms: number) => void) => frames.push(step));
	vi.stubGlobal("cancelAnimationFrame", () => {
		frames = [];
	});
});
afterEach(() => vi.unstubAllGlobals());

/** Advances the clock and runs the pending animation frames. */
function advanceFrame(afterMs: number): void {
	nowMs += afterMs;
	for (const step of frames.splice(0)) step(nowMs);
}

function startPlayback(speed: PlaybackState["speed"], cursorUs = 0) {
	const store = new modules.Store({ cursorUs, isReplaying: false, speed, run: { virtualUs: 20_000_000 } });
	const requestedTimes: number[] = [];
	let endCount = 0;
	const playback = new modules.Playback(store, {
		requestSnapshot: (atUs: number) => void requestedTimes.push(atUs),
		onEnd: () => void endCount++,
	});
	playback.start();
	return { store, requestedTimes, playback, ends: () => endCount };
}

test.each([
	[0.01, 1_000],
	[1, 100_000],
	[4, 400_000],
	["max", 10_000_000],
] as const)("at speed %s, 100 ms of playback advances %i us", (speed, us) => {
	const { store, requestedTimes } = startPlayback(speed);
	for (let i = 0; i < 5; i++) advanceFrame(20);
	expect(store.get().cursorUs).toBeCloseTo(us, 3);
	expect(requestedTimes).toEqual([...requestedTimes].sort((a, b) => a - b));
	expect(requestedTimes.every(Number.isInteger)).toBe(true);
});

test("a speed change applies from the next frame", () => {
	const { store } = startPlayback(1);
	advanceFrame(100);
	store.set({ speed: 10 });
	advanceFrame(100);
	expect(store.get().cursorUs).toBeCloseTo(1_100_000, 3);
});

test("playback stops once at the end of the recording, or on request", () => {
	const nearEnd = startPlayback(1, 19_950_000);
	advanceFrame(100);
	expect([nearEnd.ends(), nearEnd.store.get().isReplaying, frames.length]).toEqual([1, false, 0]);
	const stopped = startPlayback(0.01);
	advanceFrame(33);
	stopped.playback.stop();
	advanceFrame(1_000);
	expect([stopped.store.get().cursorUs, stopped.store.get().isReplaying, stopped.ends()]).toEqual([330, false, 0]);
});
