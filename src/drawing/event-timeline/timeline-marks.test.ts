import { expect, test } from "vitest";
import { palettes } from "../palette.ts";
import { SvgSurface } from "../svg-surface.ts";
import { layOutLanes } from "./lanes.ts";
import { densityBarRatio } from "./timeline-density.ts";
import { TimelineLayout } from "./timeline-layout.ts";
import { drawEvents } from "./timeline-marks.ts";
import type { TimelineScene } from "./timeline-scene.ts";
import type { DiagramEvent } from "./timeline-types.ts";

test("density bars grow with the count, and a single event stays visible", () => {
	expect(densityBarRatio(0, 1_000)).toBe(0);
	expect(densityBarRatio(1, 100_000)).toBeGreaterThan(0.15);
	expect(densityBarRatio(10, 1_000)).toBeLessThan(densityBarRatio(100, 1_000));
	expect(densityBarRatio(1_000, 1_000)).toBe(1);
});

const localEvents = [0, 1, 2, 3, 4, 5].map(
	(i): DiagramEvent => ({ index: i, atUs: i * 10, node: 0, kind: "timerFired", lamport: i + 1 }),
);

function createScene(
	timeBase: TimelineScene["timeBase"],
	events: readonly DiagramEvent[],
	widthPx: number,
): TimelineScene {
	return {
		plan: { nodes: [{ name: "a" }], links: [], names: [] } as unknown as TimelineScene["plan"],
		palette: palettes.light,
		scale: { fromUs: 0, toUs: 100, widthPx },
		timeBase,
		clocks: null,
		lanes: layOutLanes({ order: [0], hidden: new Set() }, { heightPx: 100, topPx: 24 }),
		events,
		arrows: [],
		density: null,
		bands: [],
		strip: { rows: new Map(), rowCount: 0, overflow: [] },
		faults: [],
		pins: [],
		headUs: 100,
		shownUs: 25,
		selected: null,
		selectedNode: null,
		cone: null,
		matched: null,
		divergence: null,
		topPx: 0,
		widthPx: widthPx + 112,
		bottomPx: 128,
	};
}

const drawMarks = (scene: TimelineScene) => drawEvents(new SvgSurface("t"), scene, new TimelineLayout(scene)).marks;

test("in logical time, a group of local events is split at the cut", () => {
	// The events are close enough to form one group.
	expect(drawMarks(createScene("true", localEvents, 30)).map(({ count }) => count)).toEqual([6]);
	const scene = createScene("causal", localEvents, 60);
	const [cut] = new TimelineLayout(scene).cutOf([0], 25);
	const marks = drawMarks(scene);
	expect(marks.map(({ count }) => count)).toEqual([3, 3]);
	expect(marks[0]?.x).toBeLessThan(cut?.x ?? 0);
	expect(marks[1]?.x).toBeGreaterThan(cut?.x ?? Number.POSITIVE_INFINITY);
});

test("local events are raised above the lane only if they would hide a message mark", () => {
	const message: DiagramEvent = { index: 6, atUs: 11, node: 0, kind: "messageDelivered", lamport: 7 };
	const [delivered, ...localMarks] = drawMarks(createScene("true", [...localEvents, message], 2_000)).toReversed();
	expect(localMarks.map(({ y }) => y === delivered?.y)).toEqual([true, true, true, true, true, true]);
	const crowded = drawMarks(createScene("true", [localEvents[1] as DiagramEvent, message], 200));
	expect(crowded[0]?.y).toBeLessThan(crowded[1]?.y ?? 0);
});
