import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Plan } from "../../shared/plan/plan.ts";
import { type Band, bandKinds } from "../bands.ts";
import { inflate, isWithin, overlapArea } from "../geometry/boxes.ts";
import type { NodeChange, StateTimelineData, TimelinePoint } from "./timeline-data.ts";
import { layOutStateTimeline, type StateTimelineInput, type StateTimelineLayout } from "./timeline-layout.ts";
import { measurePrintText } from "./timeline-style.ts";
import { groupGapPx, headerPx } from "./window-frame.ts";

const secondUs = 1_000_000;
const endUs = 60 * secondUs;
const widthPx = 700;
const heightPxMax = 490;

function layOut(
	histories: readonly (readonly NodeChange[])[],
	changes: Partial<StateTimelineData> = {},
	options: Partial<StateTimelineInput> = {},
): StateTimelineLayout {
	const planNodes = histories.map((_, node) => ({ name: `web-${node + 1}`, services: [] }));
	const plan = { nodes: planNodes, links: [], switches: [] } as unknown as Plan;
	const nodes = histories.map((history) => ({ isClient: false, changes: history }));
	const empty = {
		problems: [],
		bands: [],
		bandsOmitted: 0,
		work: null,
		outages: [],
		failedChecks: [],
		points: [],
		closeUp: null,
	};
	const data = { ...empty, fromUs: 0, toUs: endUs, headUs: endUs, nodes, ...changes };
	return layOutStateTimeline({
		plan,
		data,
		style: "export",
		widthPx,
		heightPxMax,
		measure: measurePrintText,
		...options,
	});
}

const idle = (count: number): readonly NodeChange[][] => Array.from({ length: count }, () => []);
const crash = (node: number, fromUs: number, toUs: number | null = null): Band => ({
	kind: "down",
	node,
	link: -1,
	direction: "both",
	detail: "",
	groups: [],
	fromUs,
	toUs,
	index: 0,
});
const lanesOf = ({ lanes }: StateTimelineLayout): readonly string[] =>
	lanes.map(({ name, bands }) => `${name}: ${bands.map(({ text }) => text).join(" | ")}`);
const textsOf = ({ marks }: StateTimelineLayout) => marks.filter((mark) => mark.kind === "text");

test("equal nodes share a lane, unless they are selected", () => {
	const bands = [crash(2, 20 * secondUs)];
	expect(lanesOf(layOut(idle(50), { bands }))).toEqual(["web-1, 2, 4…50: up", "web-3: up | down"]);
	const selected = layOut(idle(50), { bands }, { nodes: [1, 0] });
	expect(lanesOf(selected)).toEqual(["web-2: up", "web-1: up"]);
	expect(selected.note).toBe("No lane for web-3…50.");
});

test("too many different histories are counted, but a leader keeps its lane", () => {
	const bands = Array.from({ length: 16 }, (_, node) => crash(node, (40 + node) * secondUs));
	const layout = layOut([...idle(50), [{ atUs: 0, text: "leader", isLeading: true }]], { bands });
	expect(lanesOf(layout)).toEqual(["web-1…50: up | 1–16 of 50 down", "web-51: leader"]);
});

test("earlier lanes are split, but never joined", () => {
	const { groups } = layOut(idle(8), { bands: [crash(0, secondUs)] });
	const later = layOut(idle(8), { bands: [crash(7, secondUs)] }, { groups });
	expect(later.lanes.map(({ name }) => name)).toEqual(["web-1", "web-2…7", "web-8"]);
});

test("a folded lane counts the nodes that a spread has reached", () => {
	const histories = idle(10).map((_, node): NodeChange[] => [
		{ atUs: node * secondUs, text: "informed", isFilled: true },
	]);
	expect(lanesOf(layOut(histories))).toEqual(["web-1…10: 1–9 of 10 informed | 10 of 10 informed"]);
});

test("a split brain of 2 ms is painted on top and named, while a warning as brief is left out", () => {
	const fromUs = 30 * secondUs;
	const toUs = fromUs + 2_000;
	const active = { text: "active", isLeading: true } as const;
	const layout = layOut(
		[
			[
				{ atUs: 0, ...active },
				{ atUs: fromUs, ...active, isTroubled: true },
				{ atUs: toUs, ...active },
			],
			[
				{ atUs: fromUs, text: "behind", isTroubled: true },
				{ atUs: toUs, text: "" },
			],
		],
		{ problems: [{ fromUs, toUs, text: "two are active" }] },
	);
	expect(lanesOf(layout)).toEqual(["web-1: active | active | active", "web-2: up", "cluster: two are active"]);
	const x = layout.axis.xOf(fromUs) + 2;
	const topmost = layout.marks.findLast(
		(mark) =>
			mark.kind === "swatch" && mark.box.top === layout.lanes[0]?.box.top && mark.box.left < x && x < mark.box.right,
	);
	expect(topmost).toMatchObject({ look: "leadingTroubled" });
	expect(textsOf(layout).map(({ text }) => text)).toContain("← two are active");
});

const work = { nouns: ["visits"], fromUs: 0, stepUs: secondUs, served: [5], failed: [1], voided: null, waits: [] };

test("hiding a lane adds none for the clients, but selecting a client does", () => {
	const nodes = idle(8).map((changes, node) => ({ changes, isClient: node > 2 }));
	const namesOf = (chosen: readonly number[]) =>
		layOut(idle(8), { nodes, work }, { nodes: chosen }).lanes.map(({ name }) => name);
	expect(namesOf([1, 2, 3, 4, 5, 6, 7])).toEqual(["web-2", "web-3"]);
	expect(namesOf([1, 7])).toEqual(["web-2", "web-8"]);
});

test("an early failed check keeps its words when another follows closely", () => {
	const text = "a confirmed order was lost";
	const failedChecks = [1, 2, 5].map((seconds) => ({ atUs: seconds * secondUs, text }));
	expect(textsOf(layOut(idle(1), { failedChecks }, { style: "window" })).map((mark) => mark.text)).toContain(text);
});

test("an outage states its duration only if all of it is drawn", () => {
	const outages = [{ fromUs: 10 * secondUs, endUs: 19_030_000 }];
	const labelFrom = (fromUs: number) =>
		textsOf(layOut(idle(1), { work, outages, fromUs })).find(({ text }) => text.includes("outage"))?.text;
	expect([labelFrom(0), labelFrom(12 * secondUs)]).toEqual(["outage, 9.03 s", "outage"]);
});

test("the window fills its height, and merges equal nodes only if a lane would get less than 20 pixels", () => {
	const nodeGroups = [{ id: "a", title: "Rack A", name: "Rack A", nodes: [0, 1], isFolded: false }];
	for (let count = 3; count < 40; count++) {
		const layout = layOut(idle(count), { bands: [crash(2, secondUs)] }, { style: "window", nodeGroups });
		const roomPx = layout.axisTopPx - headerPx - groupGapPx;
		expect(layout.heightPx).toSatisfy((px: number) => px <= heightPxMax && px > heightPxMax - 3);
		if (roomPx / count >= 20) expect(layout.lanes).toHaveLength(count);
		else expect(layout.lanes.map(({ name }) => name)).toEqual(["web-3", `web-4…${count}`, "web-1, 2"]);
		expect(layout.titles.at(-1)).toMatchObject({ nodes: [0, 1], marks: [{ text: "Rack A" }] });
	}
});

const time = fc.integer({ min: 0, max: 600 }).map((tenths) => tenths * 100_000);
const words = fc
	.array(fc.constantFrom("leader", "3", "copies,", "waits:", "W".repeat(70), "東京", "cut off"), {
		minLength: 1,
		maxLength: 9,
	})
	.map((parts) => parts.join(" "));
const byTime = <Item extends { readonly atUs: number }>(items: Item[]): Item[] => items.sort((a, b) => a.atUs - b.atUs);
const yes = fc.constant(true as const);
const history = fc
	.array(fc.record({ atUs: time, text: words, isLeading: yes, isTroubled: yes }, { requiredKeys: ["atUs", "text"] }))
	.map(byTime);
const periods = fc
	.uniqueArray(time)
	.map((times) =>
		times.sort((a, b) => a - b).flatMap((fromUs, i) => (i % 2 === 0 ? [{ fromUs, toUs: times[i + 1] ?? endUs }] : [])),
	);
const band = fc.tuple(fc.constantFrom(...bandKinds), fc.nat(2), time, time).map(([kind, node, a, b]): Band => {
	const isOnNode = ["down", "paused", "slow", "drift"].includes(kind);
	return { ...crash(isOnNode ? node : -1, Math.min(a, b), Math.max(a, b)), kind, groups: [[0], [1, 2]] };
});
const point = fc.record({ atUs: time, text: words, tone: fc.constantFrom("fault", "problem", "recovery") }).map(
	({ atUs, text, tone }): TimelinePoint => ({
		atUs,
		lastUs: atUs,
		index: 0,
		owner: null,
		tone,
		nodes: [0],
		text,
		label: text,
		sentence: text,
		topic: text,
		count: 1,
		importance: 3,
	}),
);
const contents = fc.record({
	bands: fc.array(band),
	points: fc.array(point).map(byTime),
	problems: fc.tuple(periods, words).map(([spans, text]) => spans.map((span) => ({ ...span, text }))),
	outages: periods.map((spans) => spans.map(({ fromUs, toUs }) => ({ fromUs, endUs: toUs }))),
	failedChecks: fc.array(fc.record({ atUs: time, text: words })).map(byTime),
});

test("any run fits the page, and no text overlaps another or leaves the picture", async () => {
	const property = fc.property(fc.array(history, { minLength: 3, maxLength: 16 }), contents, (histories, data) => {
		const layout = layOut(histories, { ...data, work });
		const texts = textsOf(layout);
		expect(layout.heightPx).toBeLessThanOrEqual(heightPxMax);
		expect(layout.points.length).toBeLessThanOrEqual(8);
		expect(texts.filter(({ box }) => !isWithin(box, { width: widthPx, height: layout.heightPx }))).toEqual([]);
		expect(texts.filter((a) => texts.some((b) => a !== b && overlapArea(inflate(a.box, -0.01), b.box) > 0))).toEqual(
			[],
		);
	});
	await fc.assert(property, { seed: 1, numRuns: 60, endOnFailure: true });
});
