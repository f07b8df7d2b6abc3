import { afterAll, beforeAll, expect, test, vi } from "vitest";

/** The module needs DOM globals, so it is imported after they are stubbed. */
interface SceneModule {
	readonly Scene: new (run: unknown, graph: unknown, canvases: unknown) => { drawnUs(state: unknown, nowMs: number): number };
}

let module: SceneModule;
const reducedMotion = { matches: false, addEventListener: () => {} };

beforeAll(async () => {
	for (const [name, value] of Object.entries({
		document: { documentElement: { dataset: {} } },
		matchMedia: (query: string): object => (query.includes("reduced-motion") ? reducedMotion : { matches: false, addEventListener: () => {} }),
		devicePixelRatio: 1,
	}))
		vi.stubGlobal(name, value);
	module = (await import(/* @vite-ignore */ new URL("./scene.ts", import.meta.url).href)) as SceneModule;
});
afterAll(() => vi.unstubAllGlobals());

const plan = { nodes: [], links: [], switches: [], regions: [], names: [] };
const canvas = { clientWidth: 100, clientHeight: 100 };
const createScene = () => new module.Scene({ plan, state: {} }, { on: () => {} }, { staticLayer: canvas, messageLayer: canvas });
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
	const scene = createScene();
	expect(scene.drawnUs(runningState, 1_100)).toBe(5_200_000);
	expect(scene.drawnUs(runningState, 9_000)).toBe(5_500_000);
	expect(scene.drawnUs({ ...runningState, run: { ...runningState.run, mode: "paused" } }, 1_100)).toBe(5_000_000);
});

test("does not extrapolate when the user prefers reduced motion", () => {
	reducedMotion.matches = true;
	expect(createScene().drawnUs(runningState, 1_100)).toBe(5_000_000);
});
