/** Places the parts of a lab's outline with the shared topology layout. Pure. */

import {
	type Box,
	boundingBox,
	boxAround,
	centreOf,
	contains,
	inflate,
	overlapArea,
	type Size,
} from "../../../drawing/geometry/boxes.ts";
import { distance, type Point, pointAlong } from "../../../drawing/geometry/points.ts";
import { estimateWidth } from "../../../drawing/text/fonts.ts";
import { displayName, labelSides, lineHeight } from "../../../drawing/topology/item-sizes.ts";
import { placeLinkLabels } from "../../../drawing/topology/link-annotations.ts";
import { plainLine } from "../../../drawing/topology/link-lines.ts";
import {
	type LayoutRequest,
	layOutTopology,
	type PlacedVertex,
	type TopologyLayout,
	toUnit,
} from "../../../drawing/topology/topology-layout.ts";
import { buildModel, centroid } from "../../../drawing/topology/topology-model.ts";
import { findRings } from "../../../drawing/topology/wiring-layout/rings.ts";
import { hintedPositions } from "../../../drawing/topology/wiring-layout/unit-positions.ts";
import type { Outline, OutlineEdge, OutlineVertex } from "../../../lab-editor/model.ts";
import { latencyLabel } from "../../../lab-editor/outline.ts";
import { type Members, minus, placeSymbols, type SymbolPlace, smallestFrame, toPoint } from "./plan-places.ts";
import type { PlanTarget } from "./state/editing-state.ts";
import type { LinkEnds } from "./state/plan-picking.ts";

const nodeRadiusMax = 31;
/** With more nodes, a group is one symbol. */
const namedNodesMax = 20;
const framePaddingPx = 8;

export interface SceneNode extends PlanTarget, Pick<PlacedVertex, "x" | "y" | "radius" | "side" | "label"> {
	readonly id: string;
	readonly name: string;
	readonly vertex: OutlineVertex;
	/** More than 1 if the symbol stands for a whole group. */
	readonly count: number;
	/** What decided the place. The shared layout arranges a lab without usable positions. */
	readonly source: SymbolPlace["source"] | "layout";
	/** From the position of a group's first member to the group's symbol. */
	readonly anchor: Point;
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
	/** Its switch. */
	readonly node: SceneNode;
}

export interface PlanScene extends Pick<TopologyLayout, "size" | "style"> {
	readonly nodes: readonly SceneNode[];
	readonly links: readonly SceneLink[];
	readonly regions: readonly SceneRegion[];
	/** At most one for each entry. */
	readonly latencies: readonly (Point & { readonly text: string })[];
}

function hintOf(members: Members): readonly [number, number] | undefined {
	const points = members.flatMap(({ position }) =>
		position === undefined ? [] : [{ x: position[0], y: position[1] }],
	);
	return points.length === 0 ? undefined : [centroid(points).x, centroid(points).y];
}

/** In a large lab, the members of a group that share a region are one symbol. */
function symbolsOf({ vertices }: Outline): readonly Members[] {
	if (vertices.filter(({ kind }) => kind === "node").length <= namedNodesMax) return vertices.map((vertex) => [vertex]);
	return [
		...Map.groupBy(vertices, ({ entry, region }) => `${entry.path} ${region}`).values(),
	] as unknown as readonly Members[];
}

/** Most keystrokes change no part of the plan, and a layout is slow. */
let lastLayout: (Placement & { readonly key: string }) | undefined;

interface Placement {
	readonly layout: TopologyLayout;
	/** By symbol; undefined where the layout has chosen the place. */
	readonly places: readonly (SymbolPlace | undefined)[];
}

/** Shows the shape that a run has. Until a region has a position, a run may arrange the regions by itself. */
function layOut(
	{ plan, size }: Pick<LayoutRequest, "plan" | "size">,
	symbols: readonly Members[],
	edges: readonly OutlineEdge[],
): Placement {
	const key = JSON.stringify([
		plan,
		size,
		symbols.map(([{ entry, hasGroupPosition }]) => [entry.path, hasGroupPosition]),
	]);
	if (key === lastLayout?.key) return lastLayout;
	const request = { plan, size, collapses: false, radiusMax: nodeRadiusMax };
	const model = buildModel(plan, request);
	const rings = findRings(model, hintedPositions(model));
	const hasPlacedRegion = symbols.some(([{ kind, position }]) => kind === "region" && position !== undefined);
	const automatic = hasPlacedRegion || plan.regions.length === 0 ? undefined : layOutTopology(request);
	const places = automatic?.followsPositions === false ? [] : placeSymbols(symbols, { edges, rings }, size);
	const pinned = new Map(
		places.flatMap((place, index) => (place === undefined ? [] : [[index, toUnit(place, size)] as const])),
	);
	const layout = pinned.size === 0 && automatic !== undefined ? automatic : layOutTopology({ ...request, pinned });
	const hasOverlap = layout.regions.some((box, index) =>
		layout.regions.slice(index + 1).some((other) => overlapArea(box, other) > 0),
	);
	lastLayout = hasOverlap && automatic !== undefined ? { key, layout: automatic, places: [] } : { key, layout, places };
	return lastLayout;
}

/** The symbol and its text. The layout's label is wider, because a run shows more in it. */
function extentOf(node: SceneNode, style: PlanScene["style"]): Box {
	const { label, count, entry, name, radius } = node;
	const side = labelSides[node.side];
	const width = Math.min(
		label.right - label.left,
		estimateWidth(displayName(count > 1 ? entry.label : name), style.fontPx),
	);
	const height = count > 1 ? label.bottom - label.top : lineHeight(style);
	const centre = centreOf(label);
	const text = boxAround(
		{
			x: centre.x - (side.x * (label.right - label.left - width)) / 2,
			y: centre.y - (side.y * (label.bottom - label.top - height)) / 2,
		},
		{ width, height },
	);
	return boundingBox([boxAround(node, { width: radius * 2, height: radius * 2 }), text]) as Box;
}

/** A frame holds its region's symbols. It also has room for more, unless that room has other symbols in it. */
function frameOf(region: SceneNode, nodes: readonly SceneNode[], { size, style }: TopologyLayout): Box {
	const members = nodes.filter(({ vertex }) => vertex.region === region.name);
	const tight = members.map((member) => inflate(extentOf(member, style), framePaddingPx));
	const roomy = boundingBox([smallestFrame(region, size), ...tight]) as Box;
	const isRoomFree = nodes.every((node) => members.includes(node) || !contains(roomy, node));
	const hasRoom =
		region.source === "position" ? isRoomFree || members.length === 1 : isRoomFree && members.length === 1;
	const { left, top, right, bottom } = hasRoom ? roomy : (boundingBox(tight) as Box);
	return {
		left: Math.max(1, left),
		top: Math.max(1, top),
		right: Math.min(size.width - 1, right),
		bottom: Math.min(size.height - 1, bottom),
	};
}

/** @param edges in the order of the layout's links */
function placeLatencies(layout: TopologyLayout, edges: readonly OutlineEdge[]): PlanScene["latencies"] {
	// The nodes of a region can have latencies of their own.
	const keyOf = ({ entry, latency }: OutlineEdge): string => `${entry.path} ${latency}`;
	const labelled = new Map(edges.toReversed().map((edge) => [keyOf(edge), edge]));
	const lines = edges.map((edge, link) =>
		plainLine(layout.routeOf(link), labelled.get(keyOf(edge)) === edge ? latencyLabel(edge) : ""),
	);
	return placeLinkLabels(layout, lines).map(({ box, text }) => ({ ...centreOf(box), text }));
}

export function buildScene(outline: Outline, size: Size): PlanScene {
	const symbols = symbolsOf(outline);
	const indexOf = new Map(symbols.flatMap((members, index) => members.map(({ name }) => [name, index] as const)));
	const regions = outline.vertices.filter(({ kind }) => kind === "region").map(({ name }) => name);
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
		return {
			kind,
			role,
			name: members.length > 1 ? entry.label : name,
			region: regions.indexOf(region ?? ""),
			position: hintOf(members),
		};
	});
	const plan = {
		regions,
		links: links.map(({ a, b }) => ({ a, b })),
		nodes: vertices.filter(({ kind }) => kind === "node"),
		switches: vertices.filter(({ kind }) => kind !== "node"),
	};
	const { layout, places } = layOut({ plan, size }, symbols, outline.edges);
	const nodes = symbols.map(([vertex, ...others], index): SceneNode => {
		const { x, y, radius, side, label } = layout.vertices[index] as PlacedVertex;
		const hint = others.length === 0 ? undefined : hintOf([vertex, ...others]);
		return {
			id: `n${index}`,
			name: vertex.name,
			entry: vertex.entry,
			vertex,
			count: others.length + 1,
			source: places[index]?.source ?? "layout",
			anchor:
				hint && vertex.position
					? minus(toPoint(hint, layout.size), toPoint(vertex.position, layout.size))
					: { x: 0, y: 0 },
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
		regions: nodes
			.filter(({ vertex }) => vertex.kind === "region")
			.map((node) => ({
				id: `r${node.id}`,
				name: node.name,
				picked: node.picked,
				entry: node.entry,
				node,
				box: frameOf(node, nodes, layout),
			})),
	};
}

export const nodeAt = ({ nodes }: PlanScene, point: Point): SceneNode | undefined =>
	nodes.findLast((node) => distance(node, point) <= node.radius * 1.3);

/** The names of the nodes whose centres are in the box. */
export const nodeNamesIn = ({ nodes }: PlanScene, { left, top, right, bottom }: Box): readonly string[] =>
	nodes
		.filter(({ x, y }) => x >= left && x <= right && y >= top && y <= bottom)
		.flatMap(({ picked }) => (picked.kind === "node" ? picked.names : []));
