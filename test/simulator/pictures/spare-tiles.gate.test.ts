/** The tiles that stand for spares, and the balancer's fan, judged by what is painted and by what a click hits. */

import { describe, expect, test } from "vitest";
import { centreOf, inflate, type Size } from "../../../src/drawing/geometry/boxes.ts";
import { endOf, interpolate, type Point, startOf } from "../../../src/drawing/geometry/points.ts";
import { offSparesIn } from "../../../src/drawing/topology/spare-tiles.ts";
import { hitTest } from "../../../src/renderer/features/run/topology/hit-testing.ts";
import { required } from "../../../src/shared/errors.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { flowCanvases, layOutRun, paintScene, rackCanvases, snapshotsOf } from "../../support/drawing/flow-picture.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { expectClear, linkHitPx, overlap } from "./clear-drawing.ts";
import { cardPlan } from "./first-experiments.ts";

const door = cardPlan("front-door");
const servers = (count: number): readonly string[] => Array.from({ length: count }, (_, index) => `web-${index + 1}`);

function pictureOf(plan: Plan, commands: readonly string[], size: Size, showsWiring = false) {
	const { view, scene } = required(snapshotsOf(plan, commands, [4_000_000])[0], "a snapshot");
	const { layout, texts } = paintScene(layOutRun(plan, size, { showsWiring, offSpares: offSparesIn(view) }), scene);
	const tiles = texts.flatMap(({ text, box }) => {
		const hit = hitTest(layout, centreOf(box), linkHitPx);
		return text.startsWith("Add a") ? `${text}: ${hit?.kind === "node" && plan.nodes[hit.node]?.name}` : [];
	});
	const names = texts.map(({ text }) => text).filter((text) => plan.nodes.some(({ name }) => name === text));
	return { layout, scene, texts, tiles, names };
}

/** Of a line that runs from left to right. */
function levelAt(line: readonly Point[], x: number): number {
	const next = line.findIndex((point) => point.x > x);
	const [from, to] = [required(line[next - 1], "a point"), required(line[next], "a point")];
	return interpolate(from, to, (x - from.x) / (to.x - from.x)).y;
}

describe.each(Object.entries(flowCanvases))("at %s", (_name, size) => {
	test.each([5, 6, 7, 8, 9, 10])("the balancer has an arrow to each of %i servers, in one column", (count) => {
		const added = servers(count)
			.slice(5)
			.map((name) => `1s restart ${name}`);
		const { layout, scene, texts, tiles, names } = pictureOf(door, [...added, "2s crash web-3"], size);
		expect(names).toEqual(["crowd", "balancer", ...servers(count)]);
		expect(tiles).toEqual(count < 10 ? [`Add a server: web-${count + 1}`] : []);
		expect(layout.size).toEqual(size);
		const nodes = servers(count).map((name) => door.nodes.findIndex((node) => node.name === name));
		expect(new Set(nodes.map((node) => layout.vertices[node]?.x)).size).toBe(1);
		expect(nodes.map((node) => layout.laneOf(1, node)?.to.name)).toEqual(servers(count));
		expect(layout.edges).toHaveLength(count + 1);
		const lines = nodes.map((node) => required(layout.laneOf(1, node), "a lane").points);
		for (let x = Math.max(...lines.map((line) => startOf(line).x)); x < endOf(lines[0] ?? []).x - 1; x += 4) {
			const levels = lines.map((line) => Math.round(levelAt(line, x)));
			expect(levels, `the order of the arrows at ${x}`).toEqual(levels.toSorted((a, b) => a - b));
		}
		expect(texts.filter(({ text }) => /^\d+% busy$/.test(text))).toHaveLength(count - 1);
		expect(texts.filter(({ text }) => /^[1-9]\d*$/.test(text)).length).toBeGreaterThanOrEqual(count - 1);
		expect(texts.filter(({ text }) => text === "down")).toHaveLength(1);
		expectClear(layout, [scene]);
	});

	test("a spare that was switched on out of turn is drawn, and the tile offers the first that is off", () => {
		for (const showsWiring of [false, true]) {
			const { tiles, names, layout } = pictureOf(door, ["1s restart web-8"], size, showsWiring);
			expect(names).toEqual(["crowd", "balancer", ...servers(5), "web-8"]);
			expect(tiles).toEqual(["Add a server: web-6"]);
			expect(layout.edges).toHaveLength(7);
		}
	});

	test.each([10, 12, 30, 50])("a group of %i servers has one tile too", (count) => {
		const plan = labPlan("front-door", { parameters: { servers: String(count), ratePerSecond: "50" } });
		const nodes = plan.nodes.map((node, index) => (index >= count ? { ...node, startsOff: true as const } : node));
		for (const showsWiring of [false, true])
			expect(pictureOf({ ...plan, nodes }, [], size, showsWiring).tiles).toEqual([`Add a server: web-${count - 1}`]);
	});

	test("the bars of many servers keep away from the next column", () => {
		const { items } = layOutRun(labPlan("front-door", { parameters: { servers: "14" } }), size);
		const columns = items.filter(({ role }) => role === "web");
		const near = columns.filter(({ label, x }) =>
			columns.some((other) => other.x > x + 1 && overlap(inflate(label, 12), other.body)),
		);
		expect(new Set(columns.map(({ x }) => x)).size).toBeGreaterThan(1);
		expect(near.map(({ name }) => name)).toEqual([]);
	});
});

test.each(Object.entries(rackCanvases))("at %s, each rack has a tile until its last spare is on", (_name, size) => {
	const plan = labPlan("one-computer", { freePlay: true });
	for (const showsWiring of [false, true]) {
		const { tiles, names } = pictureOf(plan, ["1s restart a5 a6 c5"], size, showsWiring);
		expect(tiles).toEqual(["Add a machine: b5", "Add a machine: c6"]);
		const missing = plan.nodes.map(({ name }) => name).filter((name) => !names.includes(name));
		expect(missing).toEqual(["b5", "b6", "c6"]);
	}
});
