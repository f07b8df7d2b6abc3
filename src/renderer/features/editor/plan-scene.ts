/**
 * Places the parts of a lab's outline with the shared topology layout, and turns places on the plan back into
 * positions. Pure.
 */
import { type Box, centreOf, overlapArea, type Size } from "../../../shared/drawing/boxes.ts";
import { distance, type Point, pointAlong } from "../../../shared/drawing/message-path.ts";
import { placeLinkLabels } from "../../../shared/drawing/topology/link-annotations.ts";
import { plainLine } from "../../../shared/drawing/topology/link-lines.ts";
import {
	type LayoutRequest,
	layOutTopology,
	type PlacedVertex,
	type TopologyLayout,
	toCanvas,
	toUnit,
} from "../../../shared/drawing/topology/topology-layout.ts";
import { centroid, namedNodesMax } from "../../../shared/drawing/topology/topology-model.ts";
import type {
	LabEdit,
	Outline,
	OutlineEdge,
	OutlineEntry,
	OutlineVertex,
	Point as Position,
} from "../../../shared/lab-editor/model.ts";
import type { PlanTarget } from "./state/editing-state.ts";
import type { LinkEnds } from "./state/plan-picking.ts";

/** Members of a group that are closer than this are left to the layout. */
const memberDistancePxMin = 36;
/** Positions keep this share of the width free on each side, for the labels of the outer nodes. */
const sideMarginRatio = 0.11;
const nodeRadiusMax = 31;

export interface SceneNode extends PlanTarget, Pick<PlacedVertex, "x" | "y" | "radius" | "side" | "label"> {
	readonly id: string;
	readonly name: string;
	readonly vertex: OutlineVertex;
	/** More than 1 if the symbol stands for a whole group. */
	readonly count: number;
}

export interface SceneLink extends PlanTarget {
	readonly id: string;
	readonly ends: readonly [SceneNode, SceneNode];
	readonly points: readonly Point[];
	readonly middle: Point;
}

export interface SceneRegion extends PlanTarget {
	readonly id: string;
	readonly name: string;
	readonly box: Box;
}

export interface PlanScene extends Pick<TopologyLayout, "size" | "style"> {
	readonly nodes: readonly SceneNode[];
	readonly links: readonly SceneLink[];
	readonly regions: readonly SceneRegion[];
	/** At most one for each entry. */
	readonly latencies: readonly (Point & { readonly text: string })[];
}

/** One node, or all nodes of a group. */
type Members = readonly [OutlineVertex, ...OutlineVertex[]];

const toPoint = ([x, y]: Position): Point => ({ x, y });

const toPin = ({ x, y }: Point): Point => ({ x: sideMarginRatio + x * (1 - 2 * sideMarginRatio), y });

function positionOf(members: Members): Point | undefined {
	const points = members.flatMap(({ position }) => (position === undefined ? [] : [toPoint(position)]));
	return points.length === 0 ? undefined : centroid(points);
}

/** In a large lab each group is one symbol. All its members share one entry, so nothing becomes unreachable. */
function symbolsOf({ vertices }: Outline): readonly Members[] {
	if (vertices.filter(({ kind }) => kind === "node").length <= namedNodesMax) return vertices.map((vertex) => [vertex]);
	return [...Map.groupBy(vertices, ({ entry }) => entry).values()] as unknown as readonly Members[];
}

/** Groups whose line of positions would hide members or the links between them. */
function crowdedGroups(
	symbols: readonly Members[],
	{ edges, vertices }: Outline,
	size: Size,
): ReadonlySet<OutlineEntry> {
	const entryOf = new Map(vertices.map(({ name, entry }) => [name, entry]));
	const meshed = new Set(
		edges.flatMap(({ between: [a, b] }) => (entryOf.get(a) === entryOf.get(b) ? [entryOf.get(a)] : [])),
	);
	const groups = [...Map.groupBy(symbols, ([{ entry }]) => entry)];
	const isCrowded = ([entry, group]: (typeof groups)[number]): boolean => {
		const [first, second] = group.slice(0, 2).map(positionOf);
		if (first === undefined || second === undefined) return false;
		return (
			(group.length > 2 && meshed.has(entry)) ||
			distance(toCanvas(toPin(first), size), toCanvas(toPin(second), size)) < memberDistancePxMin
		);
	};
	return new Set(groups.filter(isCrowded).map(([entry]) => entry));
}

/** Most keystrokes change no part of the plan, and a layout is slow. */
let lastLayout: { readonly key: string; readonly layout: TopologyLayout } | undefined;

/** Positions that would make regions overlap are used only as hints. */
function layOut(
	{ plan, size }: Pick<LayoutRequest, "plan" | "size">,
	pins: readonly (readonly [number, Point])[],
): TopologyLayout {
	const key = JSON.stringify([plan, size, pins]);
	if (key === lastLayout?.key) return lastLayout.layout;
	const request = { plan, size, collapses: false, radiusMax: nodeRadiusMax };
	const pinned = layOutTopology({ ...request, pinned: new Map(pins) });
	const hasOverlap = pinned.regions.some((box, index) =>
		pinned.regions.slice(index + 1).some((other) => overlapArea(box, other) > 0),
	);
	lastLayout = { key, layout: hasOverlap ? layOutTopology(request) : pinned };
	return lastLayout.layout;
}

/** @param edges in the order of the layout's links */
function placeLatencies(layout: TopologyLayout, edges: readonly OutlineEdge[]): PlanScene["latencies"] {
	const firstOfEntry = new Map(edges.toReversed().map((edge) => [edge.entry, edge]));
	const lines = edges.map((edge, link) => {
		const text = firstOfEntry.get(edge.entry) === edge ? edge.latency.replace(/^([\d.]+)(?=[a-zµ])/, "$1 ") : "";
		return plainLine(layout.routeOf(link), text);
	});
	return placeLinkLabels(layout, lines).map(({ box, text }) => ({ ...centreOf(box), text }));
}

export function buildScene(outline: Outline, size: Size): PlanScene {
	const symbols = symbolsOf(outline);
	const indexOf = new Map(symbols.flatMap((members, index) => members.map(({ name }) => [name, index] as const)));
	const regionVertices = outline.vertices.filter(({ kind }) => kind === "region");
	const regions = regionVertices.map(({ name }) => name);
	const drawnEdges = new Map<
		string,
		{ readonly a: number; readonly b: number; readonly edge: OutlineEdge; readonly all: LinkEnds[] }
	>();
	for (const edge of outline.edges) {
		const [a = -1, b = -1] = edge.between.map((name) => indexOf.get(name));
		const key = `${Math.min(a, b)} ${Math.max(a, b)}`;
		if (a !== b && !drawnEdges.has(key)) drawnEdges.set(key, { a, b, edge, all: [] });
		drawnEdges.get(key)?.all.push(edge.between);
	}
	const links = [...drawnEdges.values()];
	const vertices = symbols.map((members) => {
		const [{ name, role, region, kind, entry }] = members;
		const point = positionOf(members);
		return {
			kind,
			role,
			name: members.length > 1 ? entry.label : name,
			region: regions.indexOf(region ?? ""),
			position: point && ([point.x, point.y] as const),
		};
	});
	const crowded = crowdedGroups(symbols, outline, size);
	const pins = symbols.flatMap((members, index) => {
		const point = positionOf(members);
		return point === undefined || crowded.has(members[0].entry) ? [] : [[index, toPin(point)] as const];
	});
	const plan = {
		regions,
		links: links.map(({ a, b }) => ({ a, b })),
		nodes: vertices.filter(({ kind }) => kind === "node"),
		switches: vertices.filter(({ kind }) => kind !== "node"),
	};
	const layout = layOut({ plan, size }, pins);
	const nodes = symbols.map(([vertex, ...others], index): SceneNode => {
		const { x, y, radius, side, label } = layout.vertices[index] as PlacedVertex;
		return {
			id: `n${index}`,
			name: vertex.name,
			entry: vertex.entry,
			vertex,
			count: others.length + 1,
			picked: { kind: vertex.kind, names: [vertex, ...others].map(({ name }) => name) },
			x,
			y,
			radius,
			side,
			label,
		};
	});
	return {
		size: layout.size,
		style: layout.style,
		nodes,
		links: links.map(({ a, b, all, edge: { entry, between } }, index): SceneLink => {
			const ends = [nodes[a], nodes[b]] as [SceneNode, SceneNode];
			const points = layout.routeOf(index);
			const pair = ends.every(({ count }) => count === 1) || entry.kind !== "link" ? { between } : {};
			return {
				id: `l${index}`,
				entry,
				...pair,
				picked: { kind: "link", links: all },
				ends,
				points,
				middle: pointAlong(points, 0.5),
			};
		}),
		latencies: placeLatencies(
			layout,
			links.map(({ edge }) => edge),
		),
		regions: layout.regions.map((box) => ({
			id: `r${box.region}`,
			name: box.name,
			picked: { kind: "region", names: [box.name] },
			entry: (regionVertices[box.region] as OutlineVertex).entry,
			box,
		})),
	};
}

export function positionAt({ size }: PlanScene, point: Point): Position {
	const { x, y } = toUnit(point, size);
	return [Math.min(1, Math.max(0, (x - sideMarginRatio) / (1 - 2 * sideMarginRatio))), y];
}

/** The edit that moves a node, and the rest of its group, by `offset` on the plan. */
export function moveEdit(scene: PlanScene, node: SceneNode, offset: Point): LabEdit {
	// The node may be drawn elsewhere than at its position, which is then only a hint.
	const from = node.vertex.position !== undefined ? toCanvas(toPin(toPoint(node.vertex.position)), scene.size) : node;
	return { kind: "move", name: node.name, position: positionAt(scene, { x: from.x + offset.x, y: from.y + offset.y }) };
}

export const nodeAt = ({ nodes }: PlanScene, point: Point): SceneNode | undefined =>
	nodes.findLast((node) => distance(node, point) <= node.radius * 1.3);

/** The names of the nodes whose centres are in the box. */
export const nodeNamesIn = ({ nodes }: PlanScene, { left, top, right, bottom }: Box): readonly string[] =>
	nodes
		.filter(({ x, y }) => x >= left && x <= right && y >= top && y <= bottom)
		.flatMap(({ picked }) => (picked.kind === "node" ? picked.names : []));

export const regionAt = ({ regions }: PlanScene, { x, y }: Point): SceneRegion | undefined =>
	regions.findLast(({ box }) => x >= box.left && x <= box.right && y >= box.top && y <= box.bottom);
