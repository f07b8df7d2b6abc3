/** Checks a topology layout geometrically. It samples the links instead of using the layout's own intersection code. */
import { type Box, boxAround, contains, overlapArea } from "../../../src/drawing/geometry/boxes.ts";
import { distance, interpolate, type Point } from "../../../src/drawing/geometry/points.ts";
import { estimateWidth } from "../../../src/drawing/text/fonts.ts";
import { displayName } from "../../../src/drawing/topology/item-sizes.ts";
import type { TopologyLayout } from "../../../src/drawing/topology/topology-layout.ts";

const sampleStepPx = 2;

export function runsThrough(points: readonly Point[], box: Box): boolean {
	return points.slice(1).some((to, index) => {
		const from = points[index] as Point;
		if (
			Math.max(from.x, to.x) < box.left ||
			Math.min(from.x, to.x) > box.right ||
			Math.max(from.y, to.y) < box.top ||
			Math.min(from.y, to.y) > box.bottom
		)
			return false;
		const steps = Math.ceil(distance(from, to) / sampleStepPx);
		for (let step = 0; step <= steps; step++) if (contains(box, interpolate(from, to, step / steps))) return true;
		return false;
	});
}

/** Lists everything that is off the canvas, overlaps, or is crossed by a link. Empty for a clear drawing. */
export function layoutProblems({ size, style, items, edges, regions }: TopologyLayout): readonly string[] {
	const boxes = items.flatMap(({ name, body, label, region }, item) => [
		{ name, box: body, item, region, isLabel: false },
		{ name: `label of ${name}`, box: label, item, region, isLabel: true },
	]);
	const problems = items.flatMap(({ kind, name, label, isBead }) =>
		kind === "node" && !isBead && estimateWidth(displayName(name), style.fontPx) > label.right - label.left + 0.01
			? [`${name} does not fit its label`]
			: [],
	);
	for (const [index, { name, box, item, region, isLabel }] of boxes.entries()) {
		if (!(box.left >= 0 && box.top >= 0 && box.right <= size.width && box.bottom <= size.height))
			problems.push(`${name} is off the canvas`);
		for (const other of boxes.slice(0, index))
			if (overlapArea(box, other.box) > 0) problems.push(`${name} overlaps ${other.name}`);
		for (const frame of regions)
			if (frame.region !== region && overlapArea(box, frame) > 0) problems.push(`${name} is in region ${frame.name}`);
		for (const { a, b, points } of edges)
			if ((isLabel || (a !== item && b !== item)) && runsThrough(points, box))
				problems.push(`${items[a]?.name} – ${items[b]?.name} runs through ${name}`);
	}
	for (const frame of regions)
		for (const other of regions)
			if (other.region < frame.region && overlapArea(frame, other) > 0)
				problems.push(`${frame.name} overlaps ${other.name}`);
	return problems;
}

/** By the winding of the outline around the point. */
function isInside(outline: readonly Point[], { x, y }: Point): boolean {
	const angles = outline.map((corner) => Math.atan2(corner.y - y, corner.x - x));
	const turns = angles.map((angle, index) => (angle - (angles.at(index - 1) as number)) / (2 * Math.PI));
	return Math.abs(turns.reduce((sum, turn) => sum + turn - Math.round(turn), 0)) > 0.5;
}

/**
 * Lists the nodes that the drawn walls put with the wrong group. Nodes are together if they are in one wall, in walls
 * of one group, or outside all walls. Empty for a true drawing.
 */
export function wallProblems(
	{ vertices, boundary }: TopologyLayout,
	groups: readonly (readonly number[])[],
	nodeCount: number,
): readonly string[] {
	const enclosures = boundary?.enclosures ?? [];
	const problems: string[] = [];
	const outsideGroups = new Set<number>();
	for (const [node, vertex] of vertices.slice(0, nodeCount).entries()) {
		if (vertex === undefined) continue;
		const group = groups.findIndex((members) => members.includes(node));
		const around = enclosures.filter(({ outline }) => isInside(outline, vertex));
		if (around.length === 0 && group >= 0) outsideGroups.add(group);
		if (around.length > 1 || around.some((wall) => wall.group !== group)) problems.push(`${node} is in a wrong wall`);
		const core = boxAround(vertex, { width: vertex.radius * 1.3, height: vertex.radius * 1.3 });
		if (enclosures.some(({ outline }) => runsThrough([...outline, outline[0] as Point], core)))
			problems.push(`a wall runs through ${node}`);
		for (const corridor of boundary?.corridors ?? [])
			if (
				corridor.group !== group &&
				corridor.outlines.some((outline) => isInside(outline, vertex) || runsThrough(outline, core))
			)
				problems.push(`${node} is in the corridor of another group`);
	}
	const walledGroups = new Set(enclosures.map(({ group }) => group));
	if (outsideGroups.size > 1) problems.push(`no wall is between the groups ${[...outsideGroups]}`);
	for (const group of outsideGroups) if (walledGroups.has(group)) problems.push(`group ${group} is partly outside`);
	if (walledGroups.size > 1 && enclosures.some(({ letterAt }) => letterAt === undefined))
		problems.push("a wall does not name its group");
	return problems;
}

/** The centres of the vertices. */
export const centresOf = ({ vertices }: TopologyLayout): readonly Point[] =>
	vertices.map((vertex) => ({ x: vertex?.x ?? 0, y: vertex?.y ?? 0 }));

/** A flow view with only the edges that are always drawn. */
export const withoutHiddenEdges = (layout: TopologyLayout): TopologyLayout => ({
	...layout,
	edges: layout.edges.filter((_, edge) => !layout.hiddenEdges.has(edge)),
});
