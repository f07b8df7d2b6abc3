/** The geometry of every lab's topology, at the sizes that its canvas has in the window. */
import { describe, expect, test } from "vitest";
import { type Box, boundingBox, overlapArea, type Size } from "../../../src/application/drawing/boxes.ts";
import { placeLinkLabels } from "../../../src/application/drawing/topology/link-annotations.ts";
import { linkTexts } from "../../../src/application/drawing/topology/link-labels.ts";
import { edgeLines } from "../../../src/application/drawing/topology/link-lines.ts";
import { layOutTopology, type TopologyLayout } from "../../../src/application/drawing/topology/topology-layout.ts";
import { namedNodesMax } from "../../../src/application/drawing/topology/topology-model.ts";
import { layOutForExport } from "../../../src/application/drawing/topology/topology-svg.ts";
import { layOutLesson } from "../../../src/renderer/views/drawing/lesson-layout.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { labIds, labPlan } from "../../support/lab-run.ts";
import { layoutProblems, runsThrough } from "../../support/topology-geometry.ts";

/** In layout units. `zoomMin` allows the fullest labs to be drawn smaller than the smallest style. */
const canvases: readonly (Size & { readonly name: string; readonly zoomMin: number })[] = [
	{ name: "1024x768", width: 576, height: 544, zoomMin: 1 },
	{ name: "1024x768 above the timeline", width: 576, height: 302, zoomMin: 1 },
	{ name: "1024x768 above a service's view", width: 576, height: 254, zoomMin: 0.85 },
	{ name: "1280x720 above the timeline", width: 761, height: 265, zoomMin: 0.85 },
	{ name: "1920x1080", width: 903, height: 591, zoomMin: 1 },
];
const lessonCanvas = { width: 715, height: 560 };

const largerLabs: readonly (readonly [string, { readonly [name: string]: string }])[] = [
	["front-door", { servers: "3" }],
	["front-door", { servers: "11" }],
	["front-door", { servers: "18" }],
	["front-door", { servers: "19" }],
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

describe.each([...labIds.map((lab) => [lab, {}] as const), ...largerLabs])(
	"the topology of %s %o",
	(lab, parameters) => {
		const plan = labPlan(lab, { parameters });

		test("fills each canvas of Explore, without overlaps and with links clear of nodes and labels", () => {
			for (const { name, zoomMin, ...size } of canvases) {
				const layout = layOutTopology({ plan, size, hasLoad: true });
				expect(layoutProblems(layout), name).toEqual([]);
				expect(size.width / layout.size.width, name).toBeGreaterThanOrEqual(zoomMin);
				expect(
					layout.items.some(({ kind }) => kind === "summary"),
					name,
				).toBe(plan.nodes.length > namedNodesMax);
				const { left, right } = boundingBox(layout.items.flatMap(({ body, label }) => [body, label])) as Box;
				expect((right - left) / layout.size.width, name).toBeGreaterThan(0.85);
				expectClearLinkLabels(plan, layout);
			}
		});

		test("is clear in a lesson, and in an export with its groups expanded", () => {
			const inLesson = layOutLesson(plan, lessonCanvas, { hasLoad: true, noteWidthEm: 9 });
			expect([layoutProblems(inLesson), inLesson.size]).toEqual([[], lessonCanvas]);
			const exported = layOutForExport(plan);
			expect(layoutProblems(exported)).toEqual([]);
			expect(exported.vertices.filter((vertex) => vertex === undefined || vertex.item.kind === "summary")).toEqual([]);
		});
	},
);

test.each(["budget-pdf", "front-door", "one-box-or-many", "quorum-of-three", "split-brain", "which-came-first"])(
	"%s keeps the order of its positions",
	(lab) => {
		const plan = labPlan(lab);
		const { vertices } = layOutTopology({ plan, size: { width: 576, height: 544 }, hasLoad: true });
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
	const layout = layOutTopology({ plan, size, hasLoad: true });
	const links = plan.links.map((_, link) => {
		const state = link === 4 ? "changed" : "cut";
		return { state, forward: state, backward: state, text: link === 4 ? "1 ms · loss 10%" : "" } as const;
	});
	expect(placeLinkLabels(layout, edgeLines(layout, { nodes: [], links, detours: [], partition: null }))).toHaveLength(
		1,
	);
});
