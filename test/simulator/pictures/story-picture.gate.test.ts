/** The geometry of real stories, at the sizes that the drawing has in the window. */
import { describe, expect, test } from "vitest";
import { type Box, nearestIn, overlapArea } from "../../../src/drawing/geometry/boxes.ts";
import { distance, interpolate, type Point } from "../../../src/drawing/geometry/points.ts";
import { closed } from "../../../src/drawing/geometry/polygons.ts";
import { placeLinkMarks } from "../../../src/drawing/topology/link-annotations.ts";
import { edgeLines } from "../../../src/drawing/topology/link-lines.ts";
import { quietScene, symbolBoxOf } from "../../../src/drawing/topology/story/story-scene.ts";
import type { Story } from "../../../src/shared/story/story.ts";
import { drawStory } from "../../support/drawing/story-picture.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { ToldRun } from "../../support/runs/told-run.ts";

const wide = { width: 800, height: 480 };
const narrow = { width: 600, height: 540 };
/** From the middle of a cross. */
const besidePxMax = 26;

function tell(lab: string, untilSeconds: number, commands: string[], parameters = {}): [ToldRun, Story] {
	const plan = labPlan(lab, { freePlay: true, parameters });
	const run = new ToldRun(plan, { seed: 42, commands, untilUs: untilSeconds * 1_000_000 });
	const story = run.outageStory();
	run.close();
	return [run, story];
}

const deadServers = (): [ToldRun, Story] => tell("front-door", 8, ["5s crash web-2 web-3 web-4"]);
const cases: readonly (readonly [string, string, () => [ToldRun, Story]])[] = [
	["dead servers", "nodeDown", deadServers],
	["a collapsed group", "nodeDown", () => tell("front-door", 4, ["2s crash web-*"], { servers: "40" })],
	["a ring of beads", "nodeDown", () => tell("mutual-exclusion", 10, ["2s crash node-2"], { members: "12" })],
	["a cut link", "noRoute", () => tell("split-brain", 8, ["3s cut server-1 database"])],
	[
		"a partition",
		"partition",
		() =>
			tell("leader-election", 11, [
				"5s partition {server-1 server-2} {server-3 server-4 server-5 clients-1 clients-2}",
				"8s crash server-3",
			]),
	],
];

const pointsAlong = (line: readonly Point[]): readonly Point[] =>
	line.slice(1).flatMap((to, side) => Array.from({ length: 50 }, (_, step) => interpolate(line[side]!, to, step / 50)));

describe.each(cases)("%s", (_, loss, create) => {
	test("no text covers a node or another text or leaves the drawing, and a cross is where its message was lost", () => {
		const [run, story] = create();
		expect(story.arrows.map((arrow) => arrow.loss)).toContain(loss);
		for (const size of [wide, narrow]) {
			const { layout, scene, placed } = drawStory(run, { story }, size);
			const texts = [...placed.badges, ...placed.labels, ...placed.bubbles, ...placed.tags];
			const others = [...texts.map(({ box }) => box), ...layout.items.map(({ body }) => body)];
			const whole = { left: 0, top: 0, right: layout.size.width, bottom: layout.size.height };
			const isMisplaced = (box: Box): boolean =>
				others.some((other) => other !== box && overlapArea(box, other) > 0) ||
				overlapArea(box, whole) < overlapArea(box, box);
			expect(texts.filter(({ box }) => isMisplaced(box)).map(({ lines }) => lines)).toEqual([]);
			const labels = [...placed.badges, ...placed.labels, ...placed.tags].map(({ box }) => box);
			const isOnLabel = (point: Point): boolean => labels.some((box) => distance(nearestIn(box, point), point) === 0);
			expect(placed.bubbles.filter(({ tail }) => pointsAlong(tail).some(isOnLabel))).toEqual([]);
			expect(placed.badges).toHaveLength(story.arrows.filter(({ number }) => number !== null).length);
			expect(placed.bubbles).toHaveLength(story.reasons.length);
			for (const [position, arrow] of story.arrows.entries()) {
				if (arrow.loss !== loss) continue;
				const tip = placed.arrows[position]!.points.at(-1)!;
				const causesByLoss: { readonly [loss: string]: readonly Point[] | undefined } = {
					nodeDown: [nearestIn(symbolBoxOf(layout.vertices[arrow.to]!), tip)],
					noRoute: placeLinkMarks(layout, edgeLines(layout, scene)).map(({ at }) => at),
					partition: layout.boundary?.enclosures.flatMap(({ outline }) => pointsAlong(closed(outline))),
				};
				const gapPx = Math.min(...causesByLoss[loss]!.map((point) => distance(point, tip)));
				expect(gapPx).toBeLessThan(loss === "noRoute" ? besidePxMax * 1.5 : besidePxMax);
			}
		}
	});
});

test("a step draws the numbers so far in their final places, and no bubble", () => {
	const [run, story] = deadServers();
	const [whole, step] = [null, 2].map((untilNumber) => drawStory(run, { story, untilNumber }, wide));
	const numbersOf = (markup: string): readonly string[] => markup.match(/<text[^>]*>\d<\/text>/g) ?? [];
	expect(numbersOf(whole!.markup)).toHaveLength(5);
	expect(numbersOf(step!.markup)).toEqual(numbersOf(whole!.markup).slice(0, 4));
	const [headline] = whole!.placed.bubbles[0]!.lines;
	expect([whole, step].map((drawn) => drawn!.markup.includes(headline!))).toEqual([true, false]);
});

test("an arrow between close neighbours is long enough to be seen", () => {
	const run = new ToldRun(labPlan("server-on-fire", { variant: "dies-with-it" }), { seed: 42, untilUs: 8_000_000 });
	const { placed } = drawStory(run, { story: run.outageStory() }, wide);
	expect(placed.arrows.length).toBeGreaterThan(0);
	for (const { points } of placed.arrows) expect(distance(points[0]!, points[12]!)).toBeGreaterThan(20);
});

test("an arrow that stands for a wide fan-out counts its nodes, not repeats", () => {
	const [run, story] = tell("mutual-exclusion", 5, ["3s crash node-2"]);
	const labels = drawStory(run, { story }, wide).placed.arrows.map(({ label }) => label);
	expect(labels).toContain("may I enter? (5 nodes)");
	const { layout, scene } = drawStory(run, { story }, wide);
	expect(quietScene(layout, scene, story).nodes.filter(({ isDimmed }) => isDimmed)).toEqual([]);
});

test("the nodes of the chain are not dimmed, although the story lacks them", () => {
	const [run, story] = tell("split-brain", 8, ["3s cut server-1 database"]);
	const { layout, scene } = drawStory(run, { story }, wide);
	const dimmedWith = (stepNodes: readonly number[]): readonly number[] =>
		quietScene(layout, scene, story, stepNodes).nodes.flatMap(({ isDimmed }, node) => (isDimmed ? node : []));
	const [first, ...others] = dimmedWith([]);
	expect(first).toBeDefined();
	expect(dimmedWith([first!])).toEqual(others);
});

test("a note stands nearer to its own node than to any other, or is left out", () => {
	const [run, story] = deadServers();
	const notes = [3, 4, 5].map((node) => ({ node, text: "taken out" }));
	const shown = [wide, { width: 600, height: 330 }].flatMap((size) => {
		const { layout, placed } = drawStory(run, { story: { ...story, notes } }, size);
		return placed.tags.map(({ box, owner }) => {
			const gaps = layout.vertices.map((vertex) => distance(nearestIn(box, vertex!), vertex!));
			return [gaps.indexOf(Math.min(...gaps)), owner.node];
		});
	});
	expect(shown.length).toBeGreaterThan(0);
	for (const [nearest, own] of shown) expect(nearest).toBe(own);
});
