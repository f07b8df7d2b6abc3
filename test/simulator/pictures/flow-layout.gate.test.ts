/** The geometry of the flow view in every lab and in random ones, judged by what is painted. */

import { describe, expect, test } from "vitest";
import { boxAround, centreOf } from "../../../src/drawing/geometry/boxes.ts";
import { type Point, pointAlong } from "../../../src/drawing/geometry/points.ts";
import { placedShelves } from "../../../src/drawing/topology/flow-painter/shelf-scene.ts";
import { undrawnEdges } from "../../../src/drawing/topology/link-lines.ts";
import { toCanvas } from "../../../src/drawing/topology/topology-layout.ts";
import { describeStartingScene, type TopologyScene } from "../../../src/drawing/topology/topology-scene.ts";
import { Choices } from "../../../src/engine/faults/choices.ts";
import { hitTest } from "../../../src/renderer/features/run/topology/hit-testing.ts";
import { required } from "../../../src/shared/errors.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { firstSeeds } from "../../support/depth.ts";
import { flowCanvases, layOutRun, paintScene, snapshotsOf } from "../../support/drawing/flow-picture.ts";
import { runsThrough } from "../../support/drawing/topology-geometry.ts";
import { labIds, labPlan } from "../../support/runs/lab-run.ts";
import { programPlan } from "../../support/runs/program-plan.ts";
import { kafkaPlan } from "../../support/runs/workload-plans.ts";
import { expectClear, linkHitPx } from "./clear-drawing.ts";
import { randomCluster, randomFaults, withRandomWork } from "./random-drawings.ts";

const canvases = Object.values(flowCanvases);
/** Before the faults, with them, and with the partition too. */
const timesUs = [500_000, 1_500_000, 2_000_000];

const scenesOf = (plan: Plan, choices: Choices): readonly TopologyScene[] =>
	snapshotsOf(plan, randomFaults(plan, choices), timesUs).map(({ scene }) => scene);
const withoutHints = ({ drawing: _drawing, ...plan }: Plan): Plan => plan;
const withoutPositions = (plan: Plan): Plan => ({
	...plan,
	nodes: plan.nodes.map(({ position: _position, ...node }) => node),
});

describe.each(labIds)("the flow view of %s", (lab) => {
	const plan = labPlan(lab, { freePlay: true });

	test("is clear at both sizes, also under faults, without its hints, and with its groups unfolded", () => {
		const scenes = scenesOf(plan, new Choices(labIds.indexOf(lab)));
		for (const size of canvases) {
			expect(
				placedShelves(layOutRun(plan, size)).filter(({ isBar }) => isBar),
				"its shelves have room",
			).toEqual([]);
			for (const each of [plan, withoutHints(plan)])
				expect(layOutRun(each, size).size, "it needs no panning").toEqual(size);
			for (const each of [plan, withoutHints(plan), withoutPositions(withoutHints(plan))])
				expectClear(layOutRun(each, size), scenes);
			expectClear(layOutRun(plan, size, { expanded: new Set(plan.nodes.keys()) }), scenes);
		}
	});

	test("has lines that avoid other nodes and all labels, and a click reaches each line and frame", () => {
		for (const size of canvases) {
			const given = layOutRun(plan, size);
			const { idleLanes, frames } = given;
			const undrawn = undrawnEdges(given, describeStartingScene(plan, "up"));
			const layout = { ...given, painted: { lanes: idleLanes, undrawnEdges: undrawn } };
			const lines = [
				...layout.edges.filter((_, edge) => !undrawn.has(edge)),
				...idleLanes.map(({ points, routes }) => ({ points, links: routes.flatMap(({ links }) => links) })),
			];
			const linksAt = (point: Point): readonly number[] => {
				const hit = hitTest(layout, point, linkHitPx, "link");
				return hit?.kind === "link" ? [hit.link] : hit?.kind === "links" ? hit.links : [];
			};
			for (const { points, links } of lines) {
				const { name } = required(plan.links[links[0] ?? -1], "a link");
				const crossed = layout.items.filter(
					(item) =>
						item.kind !== "switch" &&
						[item.label, boxAround(item, { width: 16, height: 16 })].some((box) => runsThrough(points, box)),
				);
				expect(
					crossed.map((item) => item.name),
					name,
				).toEqual([]);
				const hit = [0.5, 0.3, 0.7, 0.15, 0.85].flatMap((ratio) => linksAt(pointAlong(points, ratio)));
				expect(hit, name).toEqual(expect.arrayContaining([...links]));
			}
			for (const { group, heading } of frames)
				expect(hitTest(layout, { x: heading.left + 20, y: centreOf(heading).y }, linkHitPx)).toEqual({
					kind: "group",
					group,
				});
		}
	});
});

test.each(firstSeeds(40, 600))("the random cluster of seed %i is clear at both sizes", (seed) => {
	const choices = new Choices(seed);
	const { plan, outline } = randomCluster(choices);
	const scenes = scenesOf(plan, choices).map((scene) => withRandomWork(scene, outline, choices));
	for (const size of canvases) expectClear(layOutRun(plan, size, { outline }), scenes);
});

test.each([programPlan(), kafkaPlan()])("the programs of $labId do not fold, and show their state", (plan) => {
	const scene = describeStartingScene(plan, "up");
	const nodes = scene.nodes.map((look) => ({ ...look, programState: "term: 12 · role: candidate · votes: 2" }));
	for (const size of canvases) {
		const layout = layOutRun(plan, size);
		expectClear(layout, [{ ...scene, nodes }]);
		const { texts } = paintScene(layout, { ...scene, nodes });
		expect(texts.filter(({ text }) => text.startsWith("term: 12"))).toHaveLength(nodes.length);
	}
});

describe("where a node stands", () => {
	const size = flowCanvases["1280x720"];
	const placeOf = (plan: Plan, name: string, layout = layOutRun(plan, size)): Point =>
		required(layout.vertices[plan.nodes.findIndex((node) => node.name === name)], name);

	test("without hints or positions, tiers run from the clients to the data, whatever the order of the file", () => {
		const plan = withoutPositions(withoutHints(labPlan("quorum-of-three")));
		const xs = ["ann-1", "server-1", "database"].map((name) => placeOf(plan, name).x);
		expect(xs).toEqual([...new Set(xs)].sort((a, b) => a - b));
	});

	test("the lab's positions win over the tiers, its hints over those, and a dragged position over all", () => {
		const hinted = labPlan("ping");
		const mirrored = {
			...hinted,
			nodes: hinted.nodes.map((node, index) => ({ ...node, position: [1 - index, 0.5] as const })),
		};
		const isClientFirst = (plan: Plan): boolean => placeOf(plan, "client-1").x < placeOf(plan, "server-1").x;
		expect([isClientFirst(withoutHints(mirrored)), isClientFirst(mirrored)]).toEqual([false, true]);
		const dragged = layOutRun(mirrored, size).withPinned(new Map([[0, { x: 1, y: 0 }]]));
		expect(placeOf(mirrored, "client-1", dragged).x).toBeCloseTo(toCanvas({ x: 1, y: 0 }, size).x);
	});

	test("regions whose positions are too close move apart, and need no panning", () => {
		const given = withoutHints(labPlan("three-copies"));
		const nodes = given.nodes.map((node) => {
			const [, y = 0] = node.position ?? [];
			return /^(ireland|tokyo)/.test(node.name) ? { ...node, position: [1, y * 0.7] as const } : node;
		});
		const plan = { ...given, nodes };
		const layout = layOutRun(plan, size);
		expect(layout).toMatchObject({ size, followsPositions: true });
		expect(placeOf(plan, "ireland-1").y).toBeLessThan(placeOf(plan, "tokyo-1").y);
		expectClear(layout, [describeStartingScene(plan, "up")]);
	});

	test("a lab that cannot fit gets a larger canvas, and its text keeps its size", () => {
		const plan = labPlan("web-shop");
		const layout = layOutRun(plan, { width: 300, height: 200 });
		expect(layout.size.width).toBeGreaterThan(300);
		expectClear(layout, [describeStartingScene(plan, "up")]);
	});
});
