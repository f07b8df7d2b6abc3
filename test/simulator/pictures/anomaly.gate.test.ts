/** The picture of random anomalies, read from its SVG: it is legible, and it shows what the anomaly says. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { anomalyView } from "../../../src/contract/anomaly-view.ts";
import { layOutAnomaly } from "../../../src/drawing/anomaly-layout.ts";
import { paintAnomaly } from "../../../src/drawing/anomaly-paint.ts";
import { anomalySvg } from "../../../src/drawing/anomaly-svg.ts";
import { palettes } from "../../../src/drawing/palette.ts";
import { SvgSurface } from "../../../src/drawing/svg-surface.ts";
import type { Anomaly } from "../../../src/shared/check/anomaly.ts";
import { excerptOf } from "../../../src/shared/check/anomaly-excerpt.ts";
import { randomAnomaly, randomCycle } from "../../support/programs/random-anomaly.ts";
import { type Bounds, boundsOf, readAnomalyPicture, rowAt, type SeenArrow } from "./anomaly-picture.ts";
import { descendants, labelsOf, parseMarkup } from "./markup.ts";

const widths = fc.constantFrom(270, 440);
const options = { seed: 38, numRuns: 20 };

function draw(anomaly: Anomaly, widthPx: number) {
	const layout = layOutAnomaly(anomalyView.parse(excerptOf(anomaly)), widthPx);
	const surface = new SvgSurface("test");
	paintAnomaly(surface, layout, palettes.light);
	const page = { left: 0, top: 0, right: layout.widthPx, bottom: layout.heightPx };
	return { page, ...readAnomalyPicture(parseMarkup(`<svg>${surface.take()}</svg>`, "image/svg+xml")) };
}
type Picture = ReturnType<typeof draw>;

const overlap = (a: Bounds, b: Bounds): boolean =>
	a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
const contains = (outer: Bounds, inner: Bounds): boolean =>
	inner.left >= outer.left && inner.right <= outer.right && inner.top >= outer.top && inner.bottom <= outer.bottom;
const pairs = <Item>(items: readonly Item[]) => items.flatMap((a, i) => items.slice(i + 1).map((b) => [a, b] as const));
const badgeOf = ({ number: { x, y } }: SeenArrow): Bounds => ({
	left: x - 9,
	right: x + 9,
	top: y - 14,
	bottom: y + 4,
});

/** The straight pieces of an arrow, with their thickness. */
function segmentsOf({ points }: SeenArrow): readonly Bounds[] {
	return points.slice(1).map((to, i) => {
		const from = points[i]!;
		const [dx, dy] = from.x === to.x ? [1, 0] : [0, 1];
		const [left, right] = [Math.min(from.x, to.x) - dx, Math.max(from.x, to.x) + dx];
		return { left, right, top: Math.min(from.y, to.y) - dy, bottom: Math.max(from.y, to.y) + dy };
	});
}

function expectLegible({ page, boxes, arrows }: Picture): void {
	for (const { bounds, labels } of boxes) {
		expect(labels.filter((label) => !contains(bounds, boundsOf(label)))).toEqual([]);
		expect(pairs(labels.map((label) => boundsOf(label))).filter(([a, b]) => overlap(a, b))).toEqual([]);
	}
	const solids = [...boxes.map(({ bounds }) => bounds), ...arrows.map(({ label }) => boundsOf(label))];
	const badges = arrows.map(badgeOf);
	const segments = arrows.flatMap(segmentsOf);
	expect([...solids, ...badges, ...segments].filter((bounds) => !contains(page, bounds))).toEqual([]);
	expect(pairs([...solids, ...badges]).filter(([a, b]) => overlap(a, b))).toEqual([]);
	expect(segments.filter((segment) => solids.some((solid) => overlap(segment, solid)))).toEqual([]);
	for (const arrow of arrows) {
		const beneath = arrows.filter((other) => segmentsOf(other).some((segment) => overlap(segment, badgeOf(arrow))));
		expect(beneath).toEqual([arrow]);
	}
}

function expectArrowsMatchSentences({ boxes, arrows }: Picture, anomaly: Anomaly): void {
	expect(arrows.map(({ number, sentence }) => `${number.text} ${sentence}`)).toEqual(
		anomaly.edges.map(({ sentence }, i) => `${i + 1} ${sentence}`),
	);
	for (const { sentence, points, label } of arrows) {
		const [, from, to, kind, ...keys] = /^(\w+) precedes (\w+) by (\w+)(?:, from (.+) to (.+))?\.$/.exec(sentence)!;
		const ends = [rowAt(boxes, points[0]!), rowAt(boxes, points.at(-1)!)];
		expect(ends.map(({ name }) => name)).toEqual([from, to]);
		expect(label.text).toContain(kind === "process" ? "client" : kind === "realtime" ? "time" : `(${kind})`);
		for (const [i, { text }] of ends.entries())
			expect(text).toMatch(kind === "process" ? /^T\d: / : kind === "realtime" ? /^\d/ : RegExp(`${keys[i]}\\b`));
	}
}

/** Every row is the operation at its position, and a list keeps its order and its end, with a mark at every gap. */
function expectTrueOperations({ boxes }: Picture, anomaly: Anomaly): void {
	for (const [i, { operations }] of anomaly.transactions.entries()) {
		let position = 0;
		for (const { text } of boxes[i]!.rows.slice(2)) {
			const omitted = /^… (\d+) more operations?$/.exec(text);
			position += Number(omitted?.[1] ?? 1);
			if (omitted !== null) continue;
			const { kind, key, value } = operations[position - 1]!;
			if (kind !== "read") expect(text).toBe(`${kind} ${value} to key ${key}`);
			else if (value === undefined) expect(text).toBe(`read key ${key}`);
			else if (!Array.isArray(value)) expect(text).toBe(`read key ${key}: ${value ?? "nothing"}`);
			else {
				const shown = RegExp(`^read key ${key}: \\[(.*)\\]$`).exec(text)![1]!;
				expect(value.join(", ")).toMatch(RegExp(`^${shown.replaceAll("…", "\\d.*")}$`));
				expect(shown.endsWith(String(value.at(-1) ?? ""))).toBe(true);
			}
		}
		expect(position).toBe(operations.length);
	}
}

test.each([2, 3, 4, 5, 6, 7, 8])(
	"a cycle of %i transactions is legible and true, and its arrows never cross",
	async (count) => {
		const property = fc.property(randomCycle(count), widths, (anomaly, widthPx) => {
			const picture = draw(anomaly, widthPx);
			expect(picture.page.right).toBe(widthPx);
			expectLegible(picture);
			expectArrowsMatchSentences(picture, anomaly);
			expectTrueOperations(picture, anomaly);
			const crossing = pairs(picture.arrows).filter(([a, b]) =>
				segmentsOf(a).some((segment) => segmentsOf(b).some((other) => overlap(segment, other))),
			);
			expect(crossing).toEqual([]);
		});
		await fc.assert(property, { ...options, endOnFailure: true });
	},
);

test("anomalies without a cycle are legible and true", async () => {
	const shapes = fc.integer({ min: 1, max: 4 }).chain((count) => {
		const link = fc.tuple(fc.nat(count - 1), fc.nat(count - 1));
		const links = fc.array(link, { maxLength: 4 }).map((all) => all.filter(([from, to]) => from !== to));
		return links.chain((chosen) => randomAnomaly(count, chosen));
	});
	const property = fc.property(shapes, widths, (anomaly, widthPx) => {
		const picture = draw(anomaly, widthPx);
		expectLegible(picture);
		expectArrowsMatchSentences(picture, anomaly);
	});
	await fc.assert(property, { ...options, numRuns: 60, endOnFailure: true });
});

test("an SVG file holds the picture and every sentence in full, and a program's text stays text", async () => {
	const [cycle] = await fc.sample(randomCycle(3), { ...options, numRuns: 1 });
	const conclusion = `It read <script>alert(1)</script> & ${"more and ".repeat(400)}more.`;
	const svg = parseMarkup(anomalySvg({ ...cycle!, conclusion }), "image/svg+xml");
	expect(descendants(svg, "script")).toEqual([]);
	expect(readAnomalyPicture(svg).arrows).toHaveLength(3);
	const labels = labelsOf(svg);
	const text = labels.map((label) => label.text).join(" ");
	for (const [i, { sentence }] of cycle!.edges.entries()) expect(text).toContain(`${i + 1} ${sentence}`);
	expect(text).toContain(conclusion);
	const [right, bottom] = [Number(svg.getAttribute("width")) - 20, Number(svg.getAttribute("height")) - 58];
	expect(labels.filter((label) => !contains({ left: 0, top: 0, right, bottom }, boundsOf(label, "file")))).toEqual([]);
});
