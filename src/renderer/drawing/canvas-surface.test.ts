/** Checks that the timeline draws identical shapes on the window's canvas and in SVG exports. */
import { DOMParser, type Element } from "@xmldom/xmldom";
import { expect, test } from "vitest";
import type { Band } from "../../drawing/bands.ts";
import { emptyStrip, layOutStrip } from "../../drawing/event-timeline/band-strip.ts";
import { layOutLanes } from "../../drawing/event-timeline/lanes.ts";
import { LocalClocks } from "../../drawing/event-timeline/local-clocks.ts";
import { drawTimeline } from "../../drawing/event-timeline/timeline-drawing.ts";
import { TimelineLayout } from "../../drawing/event-timeline/timeline-layout.ts";
import {
	axisPx,
	isLogicalTimeBase,
	nameColumnPx,
	type TimelineScene,
} from "../../drawing/event-timeline/timeline-scene.ts";
import type { DiagramArrow, DiagramEvent } from "../../drawing/event-timeline/timeline-types.ts";
import { palettes } from "../../drawing/palette.ts";
import { SvgSurface } from "../../drawing/svg-surface.ts";
import { type CanvasContext, CanvasSurface } from "./canvas-surface.ts";

/** Uses the SVG surface's width estimate, so that text measurement causes no differences. */
const measureWidth = (text: string, font: string): number =>
	new SvgSurface("measure").widthOf(text, {
		sizePx: parseFontSizePx(font),
		weight: Number.parseInt(font, 10),
		isMono: font.includes("monospace"),
	});
const parseFontSizePx = (font: string): number => Number(/([\d.]+)px/.exec(font)?.[1]);
const round = (value: number): number => Math.round(value * 100) / 100 + 0;
const describeShape = (
	kind: string,
	numbers: readonly number[],
	style: readonly (string | number | undefined)[],
): string => [kind, ...numbers.map(round), ...style].join(" ");

/** A fake canvas context that records every shape. */
class RecordingContext implements CanvasContext {
	readonly shapes: string[] = [];
	fillStyle = "";
	strokeStyle = "";
	textBaseline = "";
	globalAlpha = 1;
	lineWidth = 1;
	lineCap: CanvasContext["lineCap"] = "butt";
	lineJoin: CanvasContext["lineJoin"] = "miter";
	font = "";
	textAlign: CanvasContext["textAlign"] = "start";
	#path: number[] = [];
	#dash = "";
	#kind = "path";
	#barsY = 0;

	translate(): void {}
	scale(): void {}
	beginPath(): void {
		this.#path = [];
		this.#kind = "path";
	}
	rect(...box: number[]): void {
		this.#path.push(...box);
		this.#kind = "rect";
	}
	/** SVG has one element for the bars of a lane, so they are recorded as one shape. */
	fillRect(...box: number[]): void {
		if (this.#kind === "bars" && this.#barsY === round((box[1] ?? 0) + (box[3] ?? 0) / 2)) this.shapes.pop();
		else this.#path = [];
		this.#kind = "bars";
		this.#barsY = round((box[1] ?? 0) + (box[3] ?? 0) / 2);
		this.#path.push(...box);
		this.shapes.push(describeShape("rect fill", this.#path, [this.fillStyle, round(this.globalAlpha)]));
	}
	roundRect(...box: number[]): void {
		this.rect(...box.slice(0, 4));
	}
	arc(x: number, y: number, radius: number): void {
		this.#path.push(x, y, radius);
		this.#kind = "circle";
	}
	moveTo(x: number, y: number): void {
		this.#path.push(x, y);
	}
	lineTo(x: number, y: number): void {
		this.#path.push(x, y);
	}
	closePath(): void {}
	save(): void {}
	restore(): void {}
	clip(): void {}
	setLineDash(dash: readonly number[]): void {
		this.#dash = dash.join(" ");
	}
	fill(): void {
		this.shapes.push(describeShape(`${this.#kind} fill`, this.#path, [this.fillStyle, round(this.globalAlpha)]));
	}
	stroke(): void {
		this.shapes.push(
			describeShape(`${this.#kind} stroke`, this.#path, [
				this.strokeStyle,
				round(this.globalAlpha),
				this.lineWidth,
				this.#dash,
			]),
		);
	}
	fillText(text: string, x: number, y: number): void {
		const anchor = { left: "start", center: "middle", right: "end", start: "", end: "" }[this.textAlign];
		this.shapes.push(describeShape("text", [x, y], [this.fillStyle, parseFontSizePx(this.font), anchor, text]));
	}
}

function parsePathNumbers(pathData: string): number[] {
	const numbers: number[] = [];
	// Bars use relative path commands (h, v) from their corner.
	for (const [, command, values = ""] of pathData.matchAll(/([MLhv])([^MLhvZ]*)/g)) {
		const args = values.trim().split(/ +/).map(Number);
		if (command === "M" || command === "L") numbers.push(...args);
		else if (command === "v" || (args[0] as number) > 0) numbers.push(args[0] as number);
	}
	return numbers;
}

function parseSvgShapes(text: string): readonly string[] {
	const shapes: string[] = [];
	const root = new DOMParser().parseFromString(`<svg>${text}</svg>`, "image/svg+xml").documentElement as Element;
	for (const element of root.getElementsByTagName("*")) {
		const attribute = (name: string): string | null => element.getAttribute(name);
		const numericAttributes = (...names: string[]): number[] => names.map((name) => Number(attribute(name)));
		if (element.parentNode?.nodeName === "clipPath") continue;
		if (element.nodeName === "text") {
			shapes.push(
				describeShape("text", numericAttributes("x", "y"), [
					attribute("fill") ?? "",
					Number(attribute("font-size")),
					attribute("text-anchor") ?? "start",
					element.textContent ?? "",
				]),
			);
			continue;
		}
		const pathData = attribute("d") ?? "";
		const kind = element.nodeName === "path" ? (pathData.includes("h") ? "rect" : "path") : element.nodeName;
		if (!["rect", "path", "circle"].includes(kind)) continue;
		const numbers =
			kind === "circle"
				? numericAttributes("cx", "cy", "r")
				: element.nodeName === "rect"
					? numericAttributes("x", "y", "width", "height")
					: parsePathNumbers(pathData);
		if (attribute("fill") !== "none")
			shapes.push(
				describeShape(`${kind} fill`, numbers, [
					attribute("fill") ?? "",
					round(Number(attribute("fill-opacity") ?? 1)),
				]),
			);
		const stroke = attribute("stroke");
		if (stroke === null) continue;
		shapes.push(
			describeShape(`${kind} stroke`, numbers, [
				stroke,
				round(Number(attribute("stroke-opacity") ?? 1)),
				Number(attribute("stroke-width")),
				attribute("stroke-dasharray") ?? "",
			]),
		);
	}
	return shapes;
}

const event = (index: number, node: number, kind: DiagramEvent["kind"], lamport = index): DiagramEvent => ({
	index,
	node,
	kind,
	lamport,
	atUs: index * 100,
});
const events = [
	event(1, 0, "messageSent"),
	event(2, 1, "timerFired"),
	event(3, 1, "messageDelivered"),
	event(4, 2, "nodeCrashed", 0),
	event(5, 1, "timerFired"),
	event(6, 1, "timerFired"),
	event(7, 0, "messageSent"),
	event(8, 2, "nodeBooted", 0),
	event(9, 2, "timerFired"),
];
const arrows: readonly DiagramArrow[] = [
	{ from: 0, to: 1, name: 0, sentIndex: 1, sentUs: 100, endIndex: 3, endUs: 300, fate: "delivered" },
	{ from: 0, to: 2, name: 0, sentIndex: 7, sentUs: 700, endIndex: -1, endUs: 760, fate: "lost" },
];
const noBand = { link: -1, direction: "both", detail: "", groups: [] } as const;
const bands: readonly Band[] = [
	{ ...noBand, kind: "down", node: 2, fromUs: 400, toUs: 800, index: 4 },
	{ ...noBand, kind: "partition", node: -1, groups: [[0], [1, 2]], fromUs: 500, toUs: null, index: 0 },
];
const plan = {
	nodes: [{ name: "a" }, { name: "b & c" }, { name: "a-name-much-too-long" }],
	links: [],
	switches: [],
	names: ["ask"],
} as unknown as TimelineScene["plan"];

function createScene(timeBase: TimelineScene["timeBase"], isDense: boolean): TimelineScene {
	const strip = isLogicalTimeBase(timeBase) ? emptyStrip : layOutStrip(bands, 3);
	const counts = [1, 0, 3, 9, 0, 0, 2, 2, 1];
	return {
		plan,
		palette: palettes.dark,
		scale: { fromUs: 0, toUs: 1_000, widthPx: 700 },
		timeBase,
		clocks: new LocalClocks({ fromUs: 0, stepUs: 1_000, points: 2, nodes: [0], wallUs: Float64Array.of(-70, 930) }),
		lanes: layOutLanes({ order: [2, 0, 1], hidden: new Set() }, { heightPx: 300, topPx: axisPx + 40 }),
		events,
		arrows,
		density: isDense
			? { fromUs: 0, bucketUs: 333, buckets: 3, nodes: [0, 1, 2], counts, lost: counts.map((count) => count % 2) }
			: null,
		bands,
		strip,
		faults: [{ atUs: 250, kind: "clockStepped", node: 1, mark: "fault" }],
		pins: [{ atUs: 300, node: 1, label: "1" }],
		headUs: 950,
		shownUs: 450,
		selected: 3,
		selectedNode: 1,
		cone: { index: 3, past: new Set([1, 2]), future: new Set([5, 6]) },
		matched: null,
		divergence: { index: 7, atUs: 700 },
		topPx: 0,
		widthPx: 700 + nameColumnPx,
		bottomPx: 300,
	};
}

test.each([
	["true", false],
	["local", false],
	["causal", false],
	["vector", false],
	["true", true],
	["local", true],
	["causal", true],
] as const)("canvas and SVG draw the same shapes (time base %s, density %s)", (timeBase, isDense) => {
	const scene = createScene(timeBase, isDense);
	const context = new RecordingContext();
	const svg = new SvgSurface("test");
	const hitAreas = drawTimeline(new CanvasSurface(context, measureWidth), scene, new TimelineLayout(scene));
	expect(drawTimeline(svg, scene, new TimelineLayout(scene))).toEqual(hitAreas);
	expect(context.shapes.length).toBeGreaterThan(20);
	expect(parseSvgShapes(svg.take())).toEqual(context.shapes);
});

test("an override in a file's name reverses no label, on the canvas or in SVG", () => {
	const context = new RecordingContext();
	const svg = new SvgSurface("test");
	for (const surface of [new CanvasSurface(context, measureWidth), svg])
		surface.text("a\u202etxt.exe in 1 block", { x: 0, y: 0, sizePx: 12, fill: "black" });
	expect(context.shapes.join()).toContain("atxt.exe in 1 block");
	expect(svg.take()).toContain("atxt.exe in 1 block");
});
