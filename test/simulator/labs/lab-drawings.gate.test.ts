/** The geometry of every lab's wiring, at the sizes that its canvas has in the window. */

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { type Box, boundingBox, boxAround, overlapArea, type Size } from "../../../src/drawing/geometry/boxes.ts";
import { distance, interpolate, type Point, pointAlong } from "../../../src/drawing/geometry/points.ts";
import { outlineLab } from "../../../src/drawing/lab-outline.ts";
import { stateWidthEm } from "../../../src/drawing/topology/item-sizes.ts";
import { linkObstacles, placeLinkLabels } from "../../../src/drawing/topology/link-annotations.ts";
import { linkTexts } from "../../../src/drawing/topology/link-labels.ts";
import { edgeLines, linkLines } from "../../../src/drawing/topology/link-lines.ts";
import { layOutTopology, type TopologyLayout } from "../../../src/drawing/topology/topology-layout.ts";
import { namedNodesMax } from "../../../src/drawing/topology/topology-model.ts";
import { describeStartingScene } from "../../../src/drawing/topology/topology-scene.ts";
import { layOutForExport } from "../../../src/drawing/topology/topology-svg.ts";
import { findUnusedNodes } from "../../../src/drawing/topology/unused-nodes.ts";
import type { Outline } from "../../../src/lab-editor/model.ts";
import { readOutline } from "../../../src/lab-editor/outline.ts";
import { captionsByName } from "../../../src/os/profiles.ts";
import { buildScene } from "../../../src/renderer/features/lab-editor/plan-scene.ts";
import { hitTest } from "../../../src/renderer/features/run/topology/hit-testing.ts";
import { placeLabels } from "../../../src/renderer/features/run/topology/message-labels.ts";
import { layOutLesson, withoutContents } from "../../../src/renderer/views/drawing/lesson-layout.ts";
import { hasManyServers } from "../../../src/renderer/views/drawing/server-loads.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { sample, seedCount } from "../../support/depth.ts";
import { flowCanvases } from "../../support/drawing/flow-picture.ts";
import {
	centresOf,
	layoutProblems,
	runsThrough,
	wallProblems,
	withoutHiddenEdges,
} from "../../support/drawing/topology-geometry.ts";
import { labIds, labPlan, labText } from "../../support/runs/lab-run.ts";

/** Above the controls in its corners. `zoomMin` allows the fullest labs to be drawn smaller than the smallest style. */
const canvases: readonly (Size & { readonly name: string; readonly zoomMin: number })[] = [
	{ name: "1280x720", ...flowCanvases["1280x720"], zoomMin: 1 },
	{ name: "1024x768", ...flowCanvases["1024x768"], zoomMin: 1 },
	{ name: "a low stage", width: 800, height: 300, zoomMin: 0.5 },
];
/** The wiring of ten racks with 50 machines each is drawn smaller by this factor. Its racks have full size. */
const wiringZooms: { readonly [lab: string]: number } = { "one-computer-500": 0.6 };
const linkHitPx = 14;
const lessonCanvas = { width: 715, height: 560 };

const largerLabs: readonly (readonly [string, { readonly [name: string]: string }])[] = [
	["front-door", { servers: "3" }],
	["front-door", { servers: "11" }],
	["front-door", { servers: "18" }],
	["front-door", { servers: "19" }],
	["front-door", { servers: "30" }],
	["gossip", { members: "20" }],
	["slowest-answer", { servers: "19" }],
	["mutual-exclusion", { members: "12" }],
	["two-phase-commit", { participants: "8" }],
];

function expectClearLinkLabels(plan: Plan, layout: TopologyLayout): void {
	const links = linkTexts(plan).map((text) => ({ state: "up", forward: "up", backward: "up", text }) as const);
	const labels = placeLinkLabels(layout, edgeLines(layout, { nodes: [], links, detours: [], partition: null })).map(
		({ box }) => box,
	);
	const others = [...labels, ...layout.items.flatMap(({ body, label }) => [body, label])];
	const isCovered = (box: Box): boolean => others.some((other) => other !== box && overlapArea(box, other) > 0);
	expect(labels.filter((box) => isCovered(box) || layout.edges.some(({ points }) => runsThrough(points, box)))).toEqual(
		[],
	);
}

/** As in a run with "Show wiring". */
const layOutRun = (plan: Plan, size: Size): TopologyLayout =>
	layOutTopology({ plan, size, hasLoad: true, noteWidthEm: stateWidthEm, sharesLines: true });

/** Two or three groups that are not empty, and sometimes nodes in no group. */
async function randomPartitions(nodeCount: number): Promise<readonly (readonly (readonly number[])[])[]> {
	const samples = [fc.nat(1), fc.nat(2), fc.integer({ min: -1, max: 2 })].map((group) =>
		fc.sample(fc.array(group, { minLength: nodeCount, maxLength: nodeCount }), { seed: 49, numRuns: seedCount(1, 2) }),
	);
	const groupOfNodes = (await Promise.all(samples)).flat();
	return groupOfNodes
		.map((groupOf) => [0, 1, 2].map((group) => [...groupOf.keys()].filter((node) => groupOf[node] === group)))
		.map((groups) => groups.filter(({ length }) => length > 0))
		.filter(({ length }) => length > 1);
}

/** Scales points to 0..1 on both axes. */
function normalised(points: readonly Point[]): readonly Point[] {
	const ratioOn = (axis: "x" | "y", point: Point): number => {
		const values = points.map((other) => other[axis]);
		const span = Math.max(...values) - Math.min(...values);
		return span < 1 ? 0.5 : (point[axis] - Math.min(...values)) / span;
	};
	return points.map((point) => ({ x: ratioOn("x", point), y: ratioOn("y", point) }));
}

/** A ring stays round while the rest is stretched, so the two are compared separately. */
function expectSameArrangement(layout: TopologyLayout, nodes: readonly number[], others: readonly Point[]): void {
	const inMesh = new Set(layout.discs.flatMap(({ members }) => members.map((item) => layout.items[item]?.vertices[0])));
	const centres = centresOf(layout);
	const shiftMax = (part: readonly number[]): number => {
		const [own, other] = [centres, others].map((points) => normalised(part.map((node) => points[node] as Point)));
		return Math.max(0, ...part.map((_, index) => distance(own?.[index] as Point, other?.[index] as Point)));
	};
	for (const part of Map.groupBy(nodes, (node) => inMesh.has(node)).values()) expect(shiftMax(part)).toBeLessThan(0.02);
	expect(shiftMax(nodes)).toBeLessThan(0.4);
}

const namedNodesOf = ({ items }: TopologyLayout): readonly number[] =>
	items.flatMap(({ kind, vertices }) => (kind === "node" ? vertices : []));

/** The largest ring, a long fan, and a fan that is drawn as a summary. */
const sampledLargerLabs = largerLabs.filter(
	([lab, { servers }]) => lab === "gossip" || (lab === "front-door" && (servers === "19" || servers === "30")),
);

describe.each([...labIds.map((lab) => [lab, {}] as const), ...sample(largerLabs, sampledLargerLabs)])(
	"the topology of %s %o",
	(lab, parameters) => {
		const plan = labPlan(lab, { parameters });
		const layouts = canvases.map((canvas) => ({ ...canvas, layout: layOutRun(plan, canvas) }));

		test("fills each canvas, without overlaps and with links clear of nodes and labels", () => {
			for (const { name, zoomMin, width, layout } of layouts) {
				expect(layoutProblems(layout), name).toEqual([]);
				expect(width / layout.size.width, name).toBeGreaterThanOrEqual(zoomMin * (wiringZooms[lab] ?? 1));
				expect(
					layout.items.some(({ kind }) => kind === "summary"),
					name,
				).toBe(plan.nodes.length > namedNodesMax);
				const discs = layout.discs.map((disc) => boxAround(disc, { width: disc.radius * 2, height: disc.radius * 2 }));
				const box = boundingBox([...discs, ...layout.items.flatMap(({ body, label }) => [body, label])]) as Box;
				const filled = [(box.right - box.left) / layout.size.width, (box.bottom - box.top) / layout.size.height];
				expect(Math.max(...filled), name).toBeGreaterThan(0.75);
				expectClearLinkLabels(plan, layout);
			}
		});

		test("has the same arrangement on each canvas", () => {
			const [first, ...others] = layouts.map(({ layout }) => layout) as [TopologyLayout, ...TopologyLayout[]];
			// The members of a group share its item.
			const leaders = first.items.map(({ vertices }) => vertices[0]);
			const centresOfItems = ({ vertices }: TopologyLayout): TopologyLayout["vertices"] =>
				vertices.map((vertex) => vertex && { ...vertex, x: vertex.item.x, y: vertex.item.y });
			for (const other of others)
				expectSameArrangement(
					{ ...first, vertices: centresOfItems(first) },
					leaders,
					centresOfItems(other) as readonly Point[],
				);
		});

		test("keeps its nodes in place in a partition, whose walls enclose exactly their groups", async () => {
			for (const { name, layout } of sample(layouts.slice(0, 2), layouts.slice(0, 1)))
				for (const groups of await randomPartitions(plan.nodes.length)) {
					const partitioned = layout.withPartition(groups);
					expect(centresOf(partitioned)).toEqual(centresOf(layout));
					expect(wallProblems(partitioned, groups, plan.nodes.length), `${name} ${groups.join(" | ")}`).toEqual([]);
				}
		});

		test("lets a click select each link that has its own line", () => {
			for (const { name, layout } of layouts) {
				const isHit = (link: number): boolean =>
					[0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8].some((ratio) => {
						const hit = hitTest(layout, pointAlong(layout.routeOf(link), ratio), linkHitPx);
						return hit?.kind === "link" && hit.link === link;
					});
				const missed = layout.edges
					.flatMap(({ links }) => (links.length === 1 ? links : []))
					.filter((link) => !isHit(link));
				expect(missed, name).toEqual([]);
			}
		});

		test("is clear in a lesson, and in an export with its groups expanded", () => {
			const inLesson = layOutLesson(plan, lessonCanvas, { outlineForLesson: withoutContents });
			expect(layoutProblems(withoutHiddenEdges(inLesson))).toEqual([]);
			// Outside walkthroughs, a lesson draws many web servers as a grid.
			if (!hasManyServers(plan)) expect(inLesson.size).toEqual(lessonCanvas);
			const exported = layOutForExport(plan, outlineLab(plan, captionsByName), { offSpares: [] });
			expect(layoutProblems(withoutHiddenEdges(exported))).toEqual([]);
			const isOmitted = (vertex: number): boolean =>
				(exported.vertices[vertex]?.item.kind ?? "summary") === "summary" && !exported.racks?.machines.has(vertex);
			expect([...exported.vertices.keys()].filter(isOmitted)).toEqual([...findUnusedNodes(plan)]);
		});
	},
);

test.each(["budget-pdf", "front-door", "one-box-or-many", "quorum-of-three", "split-brain", "which-came-first"])(
	"%s keeps the order of its positions",
	(lab) => {
		const plan = labPlan(lab);
		const { vertices } = layOutTopology({ plan, size: flowCanvases["1024x768"], hasLoad: true });
		const nodes = plan.nodes.map(({ position = [0, 0] }, node) => ({
			position,
			drawn: [vertices[node]?.x ?? 0, vertices[node]?.y ?? 0],
		}));
		for (const axis of [0, 1] as const)
			for (const a of nodes)
				for (const b of nodes)
					if (a.position[axis] < b.position[axis] - 0.05) expect(a.drawn[axis]).toBeLessThan(b.drawn[axis] as number);
	},
);

test.each(canvases)("a changed link in a fan keeps its label at $name", (size) => {
	const plan = labPlan("front-door");
	const layout = layOutRun(plan, size);
	const links = plan.links.map((_, link) => {
		const state = link === 4 ? "changed" : "cut";
		return { state, forward: state, backward: state, text: link === 4 ? "1 ms · loss 10%" : "" } as const;
	});
	expect(placeLinkLabels(layout, edgeLines(layout, { nodes: [], links, detours: [], partition: null }))).toHaveLength(
		1,
	);
});

test.each(["leader-election", "leaderless", "elections", "mutual-exclusion"])(
	"in %s, the mesh is round, and a click halfway between two nodes hits their link",
	(lab) => {
		const plan = labPlan(lab);
		for (const canvas of canvases.slice(0, 2)) {
			const spread = layOutRun(plan, canvas);
			const [disc] = spread.discs;
			const radii = disc?.members.map((item) => distance(spread.items[item] as Point, disc)) ?? [];
			expect(Math.min(...radii) / Math.max(...radii)).toBeCloseTo(1, 1);
			const layout = { ...spread, sharedEdges: new Set(spread.fans.flatMap(({ edges }) => edges)) };
			const centres = centresOf(layout);
			const hits = plan.links.map(({ a, b }) =>
				hitTest(layout, interpolate(centres[a] as Point, centres[b] as Point, 0.5), linkHitPx),
			);
			expect(hits, canvas.name).toEqual(plan.links.map((_, link) => ({ kind: "link", link })));
		}
	},
);

/** With more than 20 nodes, the editor draws a group as one symbol, while a run names up to 32. */
const labsWithEqualSymbols = labIds.filter((lab) => lab !== "one-computer");

test.each(labsWithEqualSymbols)("the editor shows %s as a run does, on a plan of any size", (lab) => {
	const plan = labPlan(lab);
	const run = layOutRun(plan, canvases[0] as Size);
	const outline = readOutline(labText(lab)) as Outline;
	for (const size of [
		{ width: 660, height: 400 },
		{ width: 480, height: 460 },
	]) {
		const symbols = buildScene(outline, size).nodes.filter(({ count }) => count === 1);
		const points = plan.nodes.map(({ name }) => symbols.find((symbol) => symbol.name === name) as Point);
		const nodes = namedNodesOf(run).filter((node) => points[node] !== undefined);
		expectSameArrangement(run, nodes, points);
	}
});

test.each(["none", "quorum", "lease", "stonith"])(
	"split-brain with the guard %s is clear without unused nodes",
	(guard) => {
		const plan = labPlan("split-brain", { parameters: { guard } });
		const hidden = findUnusedNodes(plan);
		for (const size of canvases) {
			const layout = layOutTopology({
				plan,
				size,
				hidden,
				hasLoad: true,
				noteWidthEm: stateWidthEm,
				sharesLines: true,
			});
			expect(layoutProblems(layout), size.name).toEqual([]);
			if (guard === "none") expect(layout.edges.filter(({ points }) => points.length > 2).length, size.name).toBe(0);
		}
	},
);

test("the label of a partition covers no link of the Raft lab", () => {
	const plan = labPlan("leader-election");
	const servers = [...plan.nodes.keys()].filter((node) => plan.nodes[node]?.name.startsWith("server"));
	for (const size of canvases.slice(0, 2)) {
		const whole = layOutRun(plan, size);
		for (const [index, server] of servers.entries()) {
			const pair = [server, servers.at(index - 1) as number];
			const { boundary, edges } = whole.withPartition([pair, servers.filter((node) => !pair.includes(node))]);
			const covered = edges.filter(({ points }) => runsThrough(points, boundary?.label as Box));
			expect(covered.length, `${size.name}: ${pair}`).toBe(0);
		}
	}
});

test("no label of a message covers a cut link or its mark", () => {
	const plan = labPlan("leader-election");
	const layout = layOutRun(plan, canvases[0] as Size);
	const scene = describeStartingScene(plan, "up");
	const cut = { state: "cut", forward: "cut", backward: "cut", text: "" } as const;
	const lines = linkLines(layout, { ...scene, links: scene.links.with(0, cut).with(1, cut) });
	const messages = [0.2, 0.5, 0.8].flatMap((ratio) =>
		[0, 1].map((link) => ({ text: `${link}`, at: pointAlong(layout.routeOf(link), ratio), widthPx: 70 })),
	);
	const labels = placeLabels(messages, linkObstacles(layout, lines), 12);
	expect(labels.length).toBeGreaterThan(2);
	expect(labels.filter(({ box }) => [0, 1].some((link) => runsThrough(layout.routeOf(link), box)))).toEqual([]);
});
