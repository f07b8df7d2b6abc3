import { afterAll, beforeAll, expect, test, vi } from "vitest";

/** The module needs DOM globals, so it is imported after they are stubbed. */
interface MessageLayerModule {
	readonly MessageLayer: new (run: unknown, graph: unknown, canvas: unknown) => TestedLayer;
	drawnUs(state: unknown, nowMs: number): number;
}

interface TestedLayer {
	readonly drawn: readonly { readonly at: { readonly x: number } }[];
	paintIfChanged(nowMs: number, size: object): void;
}

let module: MessageLayerModule;
const reducedMotion = { matches: false, addEventListener: () => {} };

beforeAll(async () => {
	for (const [name, value] of Object.entries({
		document: { documentElement: { dataset: {} }, createElement: () => ({ getContext: () => null }) },
		window: { devicePixelRatio: 1 },
		getComputedStyle: () => ({ getPropertyValue: () => "" }),
		matchMedia: (query: string): object =>
			query.includes("reduced-motion") ? reducedMotion : { matches: false, addEventListener: () => {} },
		devicePixelRatio: 1,
	}))
		vi.stubGlobal(name, value);
	// The theme module keeps the media queries that it was loaded with.
	vi.resetModules();
	module = (await import("./message-layer.ts")) as unknown as MessageLayerModule;
});
afterAll(() => void vi.resetModules());

const plan = { nodes: [], links: [], switches: [], regions: [], names: [] };
const runningState = {
	cursorUs: null,
	isReplaying: false,
	run: { mode: "running", virtualUs: 5_000_000 },
	paceRatio: 2,
	shownMs: 1_000,
	shown: { view: { virtualUs: 5_000_000 } },
};

test("extrapolates the time between snapshots at the run's pace, for at most 250 ms", () => {
	reducedMotion.matches = false;
	expect(module.drawnUs(runningState, 1_100)).toBe(5_200_000);
	expect(module.drawnUs(runningState, 9_000)).toBe(5_500_000);
	expect(module.drawnUs({ ...runningState, run: { ...runningState.run, mode: "paused" } }, 1_100)).toBe(5_000_000);
});

test("does not extrapolate when the user prefers reduced motion", () => {
	reducedMotion.matches = true;
	expect(module.drawnUs(runningState, 1_100)).toBe(5_000_000);
});

/** Plays three frames between two snapshots, with one message that is half-way along its link in the first. */
function playMessage(crossingUs: number): {
	readonly positions: readonly (number | undefined)[];
	readonly paintCount: number;
} {
	reducedMotion.matches = false;
	const times = { enteredUs: 5_000_000 - crossingUs / 2, arrivesUs: 5_000_000 + crossingUs / 2, lostUs: null };
	const flight = { from: 0, to: 1, name: 0, link: 0, backward: false, fate: "unknown", ...times };
	const state = {
		...runningState,
		selection: null,
		causality: null,
		shown: { ...runningState.shown, flights: [flight] },
	};
	const context = { save: vi.fn(), restore: vi.fn(), scale: vi.fn(), clearRect: vi.fn(), drawImage: vi.fn() };
	const canvas = { getContext: () => context };
	const route = [0, 1_000].map((x) => ({ x, y: 0 }));
	const graph = {
		layout: { kind: "wiring", vertices: [], routeOf: () => route, style: { radius: 20 } },
		core: { zoom: () => 1 },
		toStage: (point: unknown) => point,
	};
	const model = { floorUs: crossingUs };
	const linkedPlan = { ...plan, nodes: [{}, {}], links: [{ a: 0, b: 1, forward: model, backward: model }] };
	const story = { store: { get: () => ({ open: null }) } };
	const layer = new module.MessageLayer({ plan: linkedPlan, state, story }, graph, canvas);
	const positions = [1_000, 1_016, 1_033].map((nowMs) => {
		layer.paintIfChanged(nowMs, { width: 0, height: 0 });
		return layer.drawn[0]?.at.x;
	});
	return { positions, paintCount: context.clearRect.mock.calls.length };
}

test("a slow message moves in every frame", () => {
	const { positions, paintCount } = playMessage(1_000_000);
	expect([new Set(positions).size, paintCount]).toEqual([3, 3]);
});

test("a message that is too fast to follow stays in place until the next snapshot, without repainting", () => {
	expect(playMessage(20_000)).toEqual({ positions: [500, 500, 500], paintCount: 1 });
});
