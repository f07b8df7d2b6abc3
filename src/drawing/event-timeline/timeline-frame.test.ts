import { expect, test } from "vitest";
import { palettes } from "../palette.ts";
import type { Surface, TextStyle } from "../surface.ts";
import { layOutLanes } from "./lanes.ts";
import { drawDivergence } from "./timeline-frame.ts";
import { TimelineLayout } from "./timeline-layout.ts";
import { nameColumnPx, type TimelineScene } from "./timeline-scene.ts";

const widthPx = nameColumnPx + 1_000;
const charWidthPx = 7;

function createScene(atUs: number, width = widthPx): TimelineScene {
	return {
		plan: { nodes: [{ name: "a" }], links: [], names: [] } as unknown as TimelineScene["plan"],
		palette: palettes.light,
		scale: { fromUs: 0, toUs: 1_000, widthPx: width - nameColumnPx },
		timeBase: "true",
		clocks: null,
		lanes: layOutLanes({ order: [0], hidden: new Set() }, { heightPx: 100, topPx: 24 }),
		events: [],
		arrows: [],
		density: null,
		bands: [],
		strip: { rows: new Map(), rowCount: 0, overflow: [] },
		faults: [],
		pins: [],
		headUs: 1_000,
		shownUs: null,
		selected: null,
		selectedNode: null,
		cone: null,
		matched: null,
		divergence: { index: 7, atUs },
		topPx: 0,
		widthPx: width,
		bottomPx: 128,
	};
}

/** Horizontal extent of the divergence label, and the number of lines drawn. */
function measureDivergence(scene: TimelineScene): {
	readonly from: number;
	readonly to: number;
	readonly lines: number;
} {
	let from = Number.NaN;
	let to = Number.NaN;
	let lines = 0;
	const surface: Partial<Surface> = {
		rect: () => {},
		lines: () => void lines++,
		widthOf: (text) => [...text].length * charWidthPx,
		text: (text: string, { x, anchor = "start" }: TextStyle) => {
			const width = [...text].length * charWidthPx;
			from = x - (anchor === "end" ? width : anchor === "middle" ? width / 2 : 0);
			to = from + width;
		},
	};
	drawDivergence(surface as Surface, scene, new TimelineLayout(scene));
	return { from, to, lines };
}

test.each([0, 1, 300, 800, 830, 860, 900, 999, 1_000])(
	"the label of a divergence at %i of 1,000 stays inside the diagram",
	(atUs) => {
		const { from, to, lines } = measureDivergence(createScene(atUs));
		expect(lines).toBe(1);
		expect(from).toBeGreaterThanOrEqual(nameColumnPx);
		expect(to).toBeLessThanOrEqual(widthPx);
		// Beside the line, not over it.
		const x = nameColumnPx + atUs;
		expect(to < x || from > x).toBe(true);
	},
);

test("the label starts inside the diagram even if it fits on neither side", () => {
	expect(measureDivergence(createScene(500, nameColumnPx + 100)).from).toBeGreaterThanOrEqual(nameColumnPx);
});

test("a divergence that is out of view is not drawn", () => {
	for (const atUs of [-1, 1_001])
		expect(measureDivergence(createScene(atUs))).toMatchObject({ lines: 0, from: Number.NaN });
});
