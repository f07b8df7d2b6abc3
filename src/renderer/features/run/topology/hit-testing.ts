/** Geometry for clicks and arrow key navigation. Pure. */

import { type Box, boxAround, contains, inflate } from "../../../../drawing/geometry/boxes.ts";
import { distance, interpolate, nearestOnPolyline, type Point } from "../../../../drawing/geometry/points.ts";
import { closed } from "../../../../drawing/geometry/polygons.ts";
import { drawingLabels } from "../../../../drawing/labels.ts";
import type { Lane } from "../../../../drawing/topology/flow-view.ts";
import { tileBoxOf } from "../../../../drawing/topology/spare-tile-painter.ts";
import { busGapPx, type PlacedVertex, type TopologyLayout } from "../../../../drawing/topology/topology-layout.ts";
import { hasNamelessMembers, isGroupItem, isSpareTile } from "../../../../drawing/topology/topology-model.ts";
import type { PlacedItem } from "../../../../drawing/topology/wiring-layout/placement.ts";
import type { NodeGroup } from "../../../../shared/view/outline.ts";

export type Hit =
	| { readonly kind: "node"; readonly node: number }
	| { readonly kind: "link"; readonly link: number }
	/** A line that stands for several links. */
	| {
			readonly kind: "links";
			readonly links: readonly number[];
			readonly name: string;
			readonly points: readonly Point[];
	  }
	/** A group that a plain click expands or collapses has its `first` drawn node. */
	| { readonly kind: "group"; readonly group: NodeGroup; readonly first?: number }
	/** The icon that expands or collapses the group of this node. */
	| { readonly kind: "toggle"; readonly first: number }
	/** A wall of the partition. */
	| { readonly kind: "wall" }
	| { readonly kind: "region"; readonly region: number };

const distanceToPolyline = (point: Point, points: readonly Point[]): number =>
	distance(point, nearestOnPolyline(point, points));

const isNamedNode = (vertex: PlacedVertex | undefined): vertex is PlacedVertex =>
	vertex?.item.kind === "node" || vertex?.item.kind === "grid";

/** The cells of a rack stay cells. */
export const canExpand = (vertex: PlacedVertex | undefined): boolean => vertex?.tile === undefined;

/** A tile is hit up to the middle of the gap around it. */
const tileHitRatio = 2.4;

const iconHitPx = 32;
const isOnIcon = ({ top, right }: Box, { x, y }: Point): boolean => x > right - iconHitPx && y < top + iconHitPx;

/** A large group that the outline does not name is called by its pattern, such as `web-*`. */
const groupOfItem = ({ group, name, vertices }: PlacedItem): NodeGroup =>
	group ?? { id: `item:${vertices[0]}`, title: name, name, nodes: vertices, isFolded: false };

function hitOnLinks(
	links: readonly number[],
	line: Pick<Lane, "points"> & Record<"from" | "to", { readonly name: string }>,
): Hit | undefined {
	const [link, other] = links;
	if (link === undefined) return undefined;
	const name = drawingLabels.flows.between(line.from.name, line.to.name);
	return other === undefined ? { kind: "link", link } : { kind: "links", links, name, points: line.points };
}

/** Inside a group: a tile, the link that a member hangs from, the header, or nothing. */
function hitInGroup({ vertices, linksOf }: TopologyLayout, item: PlacedItem, point: Point): Hit | undefined {
	const members = item.vertices;
	const first = vertices[members[0]];
	if (first !== undefined && hasNamelessMembers(item)) {
		const size = { width: first.radius * tileHitRatio, height: first.radius * tileHitRatio };
		const tileOf = (vertex: PlacedVertex): Box => vertex.tile ?? boxAround(vertex, size);
		const tile = members.find((member) => contains(tileOf(vertices[member] as PlacedVertex), point));
		if (tile !== undefined) return { kind: "node", node: tile };
	}
	if (!canExpand(first)) return { kind: "group", group: groupOfItem(item) };
	if (first?.item.kind !== "grid" || point.y < first.y - first.radius - busGapPx * 1.5)
		return isOnIcon(item.body, point)
			? { kind: "toggle", first: members[0] }
			: { kind: "group", group: groupOfItem(item), first: members[0] };
	const node = members.find((member) => {
		const { x, y, radius } = vertices[member] as PlacedVertex;
		return contains(
			boxAround({ x, y: y - radius - busGapPx / 2 }, { width: radius * 2, height: busGapPx * 1.5 }),
			point,
		);
	});
	const [link, other] = linksOf(node ?? -1);
	return link === undefined || other !== undefined ? undefined : { kind: "link", link };
}

/** Where links cross, the one whose nodes the point is halfway between wins by this share of the tolerance. */
const halfwayBonusRatio = 0.5;

/**
 * How far each edge is from a point. It is also hit halfway between its nodes if it curves round something, or if it is
 * hidden in a shared line.
 */
function edgeDistances(
	{ edges, items, sharedEdges, painted, kind }: TopologyLayout,
	point: Point,
	tolerance: number,
): number[] {
	return edges.map(({ a, b, points }, edge) => {
		if (painted?.undrawnEdges.has(edge)) return Number.POSITIVE_INFINITY;
		const halfwayPx = distance(point, interpolate(items[a] as Point, items[b] as Point, 0.5));
		const linePx = sharedEdges?.has(edge) ? Number.POSITIVE_INFINITY : distanceToPolyline(point, points);
		// In racks, that point can lie on a rack's name, far from the link.
		if (kind === "racks") return linePx;
		return Math.min(linePx, halfwayPx * 2 - tolerance * halfwayBonusRatio);
	});
}

/**
 * Finds what a click means: a symbol or a label before the nearest link or wall, and these before a frame. A shared
 * line stands for its client.
 * @param prefer ignores labels and walls
 */
export function hitTest(layout: TopologyLayout, point: Point, linkTolerance: number, prefer?: "link"): Hit | undefined {
	const { vertices, items, edges, regions, fans, boundary, painted, racks, frames } = layout;
	const symbol = vertices.findIndex(
		(vertex) =>
			isNamedNode(vertex) && distance(vertex, point) <= vertex.radius * 1.2 + (vertex.item.kind === "node" ? 3 : 0),
	);
	if (symbol >= 0) return { kind: "node", node: symbol };
	const tile = items.find((item) => isSpareTile(item) && contains(tileBoxOf(item), point));
	if (tile !== undefined) return { kind: "node", node: tile.vertices[0] };
	const distances = edgeDistances(layout, point, linkTolerance);
	const laneDistances = painted?.lanes.map(({ points }) => distanceToPolyline(point, points)) ?? [];
	const nearestPx = [...distances, ...laneDistances].reduce((min, px) => Math.min(min, px), linkTolerance);
	const labelled = vertices.findIndex(
		(vertex) => isNamedNode(vertex) && [vertex.label, vertex.item.queue].some((box) => box && contains(box, point)),
	);
	if (labelled >= 0 && prefer !== "link" && nearestPx >= 0) return { kind: "node", node: labelled };
	const group = items.find((item) => isGroupItem(item) && contains(inflate(item.body, 2), point));
	if (group !== undefined) return hitInGroup(layout, group, point);
	const isNearer = (points: readonly Point[]): boolean => distanceToPolyline(point, points) < nearestPx;
	if (prefer !== "link" && boundary?.enclosures.some(({ outline }) => isNearer(closed(outline))))
		return { kind: "wall" };
	const edge = edges[distances.indexOf(nearestPx)];
	// A spread fan still answers where its line was, or it would close under the pointer.
	const fan = fans.find(({ client, trunk }) => isNearer(trunk) && (client !== layout.spreadClient || !edge));
	if (fan !== undefined) return { kind: "node", node: items[fan.client]?.vertices[0] ?? -1 };
	if (edge !== undefined) {
		const [from, to] = [groupOfItem(items[edge.a] as PlacedItem), groupOfItem(items[edge.b] as PlacedItem)];
		return hitOnLinks(edge.links, { from, to, points: edge.points });
	}
	const lane = painted?.lanes[laneDistances.indexOf(nearestPx)];
	if (lane !== undefined) return hitOnLinks([...new Set(lane.routes.flatMap(({ links }) => links))], lane);
	if (labelled >= 0) return { kind: "node", node: labelled };
	const row = [...(racks?.machines.values() ?? [])].find(({ box }) => contains(box, point));
	if (row !== undefined) return { kind: "node", node: row.node };
	const frame = frames.find(({ box }) => contains(box, point));
	if (frame?.group.isFolded && isOnIcon(frame.box, point)) return { kind: "toggle", first: frame.nodes[0] ?? -1 };
	if (frame !== undefined) return { kind: "group", group: frame.group };
	const region = regions.find((box) => contains(box, point));
	return region === undefined ? undefined : { kind: "region", region: region.region };
}

/** Point-in-polygon test by ray casting. */
export function isInPolygon(corners: readonly Point[], { x, y }: Point): boolean {
	let isInside = false;
	for (let i = 0, j = corners.length - 1; i < corners.length; j = i++) {
		const a = corners[i] as Point;
		const b = corners[j] as Point;
		if (a.y > y !== b.y > y && x < ((b.x - a.x) * (y - a.y)) / (b.y - a.y) + a.x) isInside = !isInside;
	}
	return isInside;
}

/** The nearest node in `direction`, with sideways distance weighted double. Without `from`, the first node. */
export function nearestInDirection(
	positions: readonly (Point | undefined)[],
	from: number | undefined,
	direction: Point,
): number | undefined {
	const start = from === undefined ? undefined : positions[from];
	if (start === undefined) return positions.length > 0 ? 0 : undefined;
	let best: number | undefined;
	let bestCost = Number.POSITIVE_INFINITY;
	for (const [node, position = start] of positions.entries()) {
		const dx = position.x - start.x;
		const dy = position.y - start.y;
		const ahead = dx * direction.x + dy * direction.y;
		const sideways = Math.abs(dx * direction.y) + Math.abs(dy * direction.x);
		if (ahead <= 0) continue;
		const cost = ahead + sideways * 2;
		if (cost < bestCost) {
			best = node;
			bestCost = cost;
		}
	}
	return best;
}
