import { describe, expect, test } from "vitest";
import { dropReasons } from "../../shared/events/event-schema.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { type Band, bandKinds } from "../bands.ts";
import { palettes } from "../palette.ts";
import type { TimelinePoint } from "../state-timeline/timeline-data.ts";
import { SvgSurface } from "../svg-surface.ts";
import { placeArrows } from "./arrow-placement.ts";
import { LocalClocks } from "./local-clocks.ts";
import { drawTimeline } from "./timeline-drawing.ts";
import { timelineLabels } from "./timeline-labels.ts";
import { TimelineLayout } from "./timeline-layout.ts";
import { drawSample } from "./timeline-legend.ts";
import { placeMarks } from "./timeline-marks.ts";
import { buildTimelineScene, timelineSvg } from "./timeline-svg.ts";
import type { TimelineSymbol } from "./timeline-symbols.ts";
import type { DiagramArrow, DiagramEvent, TimelineSvgInput } from "./timeline-types.ts";

const nodes = [0, 1, 2, 3, 4, 5];
const plan = {
	nodes: nodes.map((node) => ({ name: `n-${node + 1}`, clock: { kind: "linear", driftPpm: 20 } })),
	links: [],
	switches: [],
	names: ["hello"],
} as unknown as Plan;
const timeBases = ["true", "local", "causal", "vector"] as const;
const empty: TimelineSvgInput = {
	plan,
	nodes,
	fromUs: 0,
	toUs: 1_000,
	headUs: 1_000,
	timeBase: "true",
	clocks: new LocalClocks({ fromUs: 0, stepUs: 1_000, points: 2, nodes: [5], wallUs: Float64Array.of(-70, 930) }),
	events: [],
	arrows: [],
	density: null,
	faults: [],
	bands: [],
	shownUs: null,
	heading: { title: "", details: [] },
	palette: palettes.light,
};

const event = (index: number, node: number, kind: DiagramEvent["kind"], fields = {}): DiagramEvent => ({
	index,
	node,
	kind,
	fields,
	atUs: index * 100,
	lamport: index,
});

/** One message, by default from the first node to the last. */
function withMessage(changes: Partial<DiagramArrow>): Pick<TimelineSvgInput, "events" | "arrows"> {
	const arrow = {
		from: 0,
		to: 5,
		name: 0,
		sentIndex: 5,
		sentUs: 500,
		endIndex: 7,
		endUs: 700,
		fate: "lost",
		...changes,
	};
	const delivery = arrow.fate === "delivered" ? [{ ...event(7, arrow.to, "messageDelivered"), atUs: arrow.endUs }] : [];
	return { arrows: [arrow], events: [{ ...event(5, arrow.from, "messageSent"), atUs: arrow.sentUs }, ...delivery] };
}

/** The ends of the only arrow, in lanes from the first. */
function endsOf(changes: Partial<TimelineSvgInput>): { start: number; end: number; pointsAt: number | null } {
	const scene = buildTimelineScene({ ...empty, ...changes });
	const [placed] = placeArrows(scene, new TimelineLayout(scene));
	const lane = (y = Number.NaN): number => (y - (scene.lanes.yOf(0) ?? 0)) / scene.lanes.laneHeightPx;
	return {
		start: lane(placed?.fromY),
		end: lane(placed?.toY),
		pointsAt: placed?.pointer ? lane(placed.pointer.toY) : null,
	};
}

const distanceToLane = (lane: number): number => Math.abs(lane - Math.round(lane));

describe.each(timeBases)("in the time base %s", (timeBase) => {
	test("a message that reached its receiver is lost on that lane", () => {
		for (const reason of ["nodeDown", "queueFull"] as const)
			expect(endsOf({ timeBase, ...withMessage({ reason }) })).toEqual({ start: 0, end: 5, pointsAt: null });
	});

	test("any other message that has not arrived stops between lanes and points at its receiver", () => {
		const losses = dropReasons.filter((reason) => reason !== "nodeDown").map((reason) => ({ reason, lostOnLink: 0 }));
		for (const outcome of [...losses, { fate: "underWay", endIndex: -1, endUs: -1 }])
			for (const to of nodes) {
				const { end, pointsAt } = endsOf({ timeBase, ...withMessage({ ...outcome, from: 2, to }) });
				expect([Math.round(end), pointsAt]).toEqual([to, to]);
				expect(distanceToLane(end)).toBeGreaterThan(0.3);
			}
	});

	test("a loss is shown beside its sender if the receiver's lane is hidden", () => {
		const hidden = { timeBase, nodes: [0, 1, 2], ...withMessage({ reason: "nodeDown" }) };
		expect(endsOf(hidden).end).toBeCloseTo(-0.3, 0);
		expect(timelineSvg({ ...empty, ...hidden })).toContain("hello from n-1 to n-6: lost, receiver down");
	});
});

test("long lane names stay distinguishable", () => {
	const names = ["participant-1", "participant-2", "a-very-long-name-for-a-node-1", "a-very-long-name-for-a-node-2"];
	const svg = timelineSvg({
		...empty,
		nodes: [0, 1, 2, 3],
		plan: { ...plan, nodes: names.map((name) => ({ name })) } as unknown as Plan,
	});
	expect(svg).toMatch(/>participant-1<.*>participant-2<.*>a-very[^<]*…de-1<.*>a-very[^<]*…de-2</);
});

test("a long end without events is left out and named, unless the user chose the range", () => {
	const early = { ...empty, events: [event(2, 0, "timerFired")] };
	expect([true, false].map((isOpenEnded) => buildTimelineScene({ ...early, isOpenEnded }).scale.toUs)).toEqual([
		200, 1_000,
	]);
	expect(timelineSvg({ ...early, isOpenEnded: true })).toContain("No events from 200 µs to the end at 1 ms.");
});

test("no arrow leaves or enters the diagram on an uninvolved lane", () => {
	for (let overhangUs = 100; overhangUs < 3_000; overhangUs += 37) {
		const { end } = endsOf(withMessage({ fate: "delivered", endUs: 1_000 + overhangUs }));
		const { start } = endsOf(withMessage({ fate: "delivered", sentUs: -overhangUs }));
		for (const lane of [start, end].filter((candidate) => candidate > 0.5 && candidate < 4.5))
			expect(distanceToLane(lane)).toBeGreaterThan(0.3);
	}
});

test.each([
	["nodeBooted", { incarnation: 1 }, "start"],
	["nodeRestarting", {}, "repair"],
	["nodeCrashed", {}, "fault"],
	["nodeSlowed", { factorMilli: 2_000 }, "fault"],
	["nodeSlowed", { factorMilli: 1_000 }, "repair"],
	["diskSlowed", { factor: 1 }, "repair"],
	["diskFilled", {}, "fault"],
	["diskFreed", {}, "repair"],
	["errorRateChanged", { errorPpm: 0 }, "repair"],
	["clockDriftChanged", { driftPpm: 0 }, "fault"],
	["clockDriftChanged", { driftPpm: 20 }, "repair"],
	["asked", {}, "local"],
	["messageForwarded", {}, undefined],
	["messageHeld", {}, undefined],
	["messageDuplicated", {}, undefined],
] as const)("%s with %o is marked as %s", (kind, fields, symbol) => {
	const scene = buildTimelineScene({ ...empty, events: [event(1, 0, kind, fields)] });
	expect(placeMarks(scene, new TimelineLayout(scene))[0]?.symbol).toBe(symbol);
});

/** The kinds of shapes in a piece of SVG, by element, colours and dashes. */
function looksOf(svg: string): ReadonlySet<string> {
	const shapes = [...svg.matchAll(/<(rect|circle|path) ([^>]*)>/g)];
	const attributesOf = (text = ""): string => (text.match(/\b(fill|stroke|stroke-dasharray)="[^"]*"/g) ?? []).join(" ");
	return new Set(shapes.map(([, name, attributes]) => `${name} ${attributesOf(attributes)}`));
}

function sampleSvg(symbol: TimelineSymbol): string {
	const surface = new SvgSurface("sample");
	drawSample({ surface, palette: palettes.light }, symbol, 0, 0);
	return surface.take();
}

function draw(changes: Partial<TimelineSvgInput>): { svg: string; symbols: readonly TimelineSymbol[] } {
	const scene = buildTimelineScene({ ...empty, ...changes });
	const surface = new SvgSurface("test");
	const { symbols } = drawTimeline(surface, scene, new TimelineLayout(scene));
	return { svg: surface.take(), symbols: [...symbols] };
}

const band = (kind: Band["kind"]): Band => ({
	kind,
	node: kind === "partition" ? -1 : 1,
	link: -1,
	direction: "both",
	detail: "",
	groups: kind === "partition" ? [[0], [1]] : [],
	fromUs: 100,
	toUs: null,
	index: 0,
});
const through = withMessage({ fate: "delivered", to: 2, sentIndex: 1, sentUs: 100, endIndex: 2, endUs: 200 }).arrows;
const scenes: readonly Partial<TimelineSvgInput>[] = [
	withMessage({ fate: "delivered" }),
	withMessage({ fate: "delivered", copy: 1 }),
	withMessage({ fate: "underWay" }),
	withMessage({ reason: "cut" }),
	withMessage({ reason: "nodeDown" }),
	{ ...withMessage({ reason: "cut" }), nodes: [0, 1] },
	{ nodes: [0, 5], arrows: [...through, ...withMessage({ fate: "delivered", from: 2 }).arrows] },
	{ ...withMessage({ fate: "delivered" }), divergesAt: 0 },
	...(["nodeBooted", "nodeCrashed", "nodeResumed", "timerFired"] as const).map((kind) => ({
		events: [event(1, 0, kind)],
	})),
	{ events: [event(1, 0, "timerFired"), event(1, 0, "logLine")] },
	...bandKinds.map((kind) => ({ bands: [band(kind)] })),
	{ density: { fromUs: 0, bucketUs: 1_000, buckets: 1, nodes: [0], counts: [5], lost: [1] } },
	{ pins: [{ atUs: 300, node: 1, label: "1" }] },
];

describe("the legend", () => {
	const frame = looksOf(draw({}).svg);
	const allSymbols = Object.keys(timelineLabels.symbols) as TimelineSymbol[];

	test("has a sample of every shape in the diagram, and of no other", () => {
		for (const scene of scenes) {
			const { svg, symbols } = draw(scene);
			const withoutFrame = (looks: ReadonlySet<string>): readonly string[] =>
				[...looks].filter((look) => !frame.has(look)).sort();
			expect(withoutFrame(looksOf(symbols.map(sampleSvg).join("")))).toEqual(withoutFrame(looksOf(svg)));
			const exported = timelineSvg({ ...empty, ...scene });
			const listed = allSymbols.filter((symbol) => exported.includes(`>${timelineLabels.symbols[symbol]}</text>`));
			expect(listed.sort()).toEqual(symbols.toSorted());
		}
	});

	test("has a different shape for each meaning, apart from colour", () => {
		const shapes = allSymbols.map((symbol) => sampleSvg(symbol).replace(/#[0-9a-f]{6}/g, ""));
		expect(new Set(shapes).size).toBe(allSymbols.length);
	});
});

test("the most important turning points are numbered, and those left out are counted", () => {
	const points = Array.from({ length: 90 }, (_, i): TimelinePoint => {
		const atUs = Math.floor(i ** 1.53);
		const label = `n-${i} became the leader`.repeat(i === 89 ? 20 : 1);
		const importance = i === 89 ? 3 : 1;
		return {
			atUs,
			lastUs: atUs,
			index: i,
			owner: null,
			tone: "progress",
			nodes: [],
			text: label,
			sentence: label,
			topic: label,
			label,
			count: 1,
			importance,
		};
	});
	const input = { ...empty, account: { points, work: null, outages: [], failedChecks: [] } };
	expect(buildTimelineScene(input).points.at(-1)).toMatchObject({ index: 89, symbol: "8" });
	expect(timelineSvg(input)).toContain("No room for 82 more turning points.");
});
