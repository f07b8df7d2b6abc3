/**
 * Computes node positions, sizes and label sides for the lesson drawing of a small cluster. Pure.
 * - Nodes in an outer column get their labels on the outside, clear of links.
 * - A row of nodes with non-adjacent links becomes a circle.
 * - If one switch connects all nodes, it is omitted and the nodes form a grid.
 */
import type { Box } from "../../../shared/drawing/boxes.ts";
import type { Point } from "../../../shared/drawing/message-path.ts";
import { type NodeShape, shapeForRole } from "../../../shared/drawing/node-state.ts";
import type { Plan } from "../../../shared/plan.ts";
import { planIndexOf } from "../../../shared/plan-index.ts";

/** Position of the label relative to its node. */
export type LabelSide = "right" | "left" | "below" | "above";

export interface PlacedNode extends Point {
	/** Index into the plan's nodes, followed by its switches. */
	readonly vertex: number;
	readonly radius: number;
	readonly shape: NodeShape;
	readonly labelSide: LabelSide;
}

export interface PlacedLink {
	readonly link: number;
	readonly from: Point;
	readonly to: Point;
}

export interface ClusterLayout {
	readonly nodes: readonly PlacedNode[];
	readonly links: readonly PlacedLink[];
}

export interface Size {
	readonly width: number;
	readonly height: number;
}

/**
 * Space reserved for labels, in drawing units. Widths: name with load bar, name alone, name with state, name with caption. Height:
 * two text lines.
 */
const labelSpace = { bar: 190, smallBar: 205, name: 140, withState: 175, withCaption: 225, twoLines: 58 };
const radii = { max: 46, min: 15 };
/** Below this radius, the load bar goes next to the name instead of under it. */
export const smallRadius = 24;
/** Nodes within this fraction of the width form a column. */
const columnRatio = 0.05;
/** Radius as a fraction of the distance to the nearest node in the column. */
const radiusRatio = 0.34;

/** Positions from the lab, in 0..1. Nodes without one are arranged in columns by role. */
function initialPositions(plan: Plan, vertices: readonly number[]): readonly Point[] {
	const columns = ["circle", "diamond", "square", "hexagon", "octagon", "cylinder"] as const;
	const shapes = vertices.map((vertex) => shapeForRole(plan.nodes[vertex]?.role ?? "switch"));
	return vertices.map((vertex, index) => {
		const position = plan.nodes[vertex]?.position;
		if (position !== undefined) return { x: position[0], y: position[1] };
		const sameShape = shapes.flatMap((shape, other) => (shape === shapes[index] ? [other] : []));
		const used = columns.filter((shape) => shapes.includes(shape));
		return { x: (used.indexOf(shapes[index] as NodeShape) + 0.5) / used.length, y: (sameShape.indexOf(index) + 0.5) / sameShape.length };
	});
}

/** Rescales values linearly to the range `from`..`to`. */
function rescale(values: readonly number[], from: number, to: number): readonly number[] {
	const [min, max] = [Math.min(...values), Math.max(...values)];
	return values.map((value) => (max - min < 1e-6 ? (from + to) / 2 : from + ((value - min) / (max - min)) * (to - from)));
}

/**
 * @param hasBars reserves space for load bars
 * @param hasCaptions reserves space for captions
 */
export function layoutCluster(plan: Plan, { width, height }: Size, isHidden: (name: string) => boolean, hasBars: boolean, hasCaptions = false): ClusterLayout {
	const names = planIndexOf(plan).vertexNames;
	const linked = new Set(plan.links.flatMap(({ a, b }) => [a, b]));
	const isNode = (vertex: number): boolean => vertex < plan.nodes.length;
	const vertices = names.flatMap((name, vertex) => (isHidden(name) || !(isNode(vertex) || linked.has(vertex)) ? [] : [vertex]));
	if (isJoinedBySwitch(plan, vertices)) {
		return layoutRows(plan, vertices.filter(isNode), { width, height });
	}
	const positions = initialPositions(plan, vertices);
	if (hasOverlappingLinks(plan, vertices, positions)) return layoutCircle(plan, vertices, { width, height });
	const nodesInColumn = (index: number): readonly number[] =>
		positions.flatMap((position, other) => (Math.abs(position.x - (positions[index]?.x ?? 0)) < columnRatio ? [other] : []));
	const [leftmostX, rightmostX] = [Math.min(...positions.map(({ x }) => x)), Math.max(...positions.map(({ x }) => x))];
	const chooseLabelSide = (index: number): LabelSide => {
		const position = positions[index] as Point;
		const column = nodesInColumn(index);
		if (column.length < 2) return "below";
		if (rightmostX - position.x < columnRatio) return "right";
		if (position.x - leftmostX < columnRatio) return "left";
		return column.every((other) => (positions[other] as Point).y >= position.y) ? "above" : "below";
	};
	const sides = positions.map((_, index) => chooseLabelSide(index));
	const columnSizeMax = Math.max(...positions.map((_, index) => nodesInColumn(index).length));
	const hasLabelOn = (side: LabelSide): boolean => sides.includes(side);
	const defaultRadius = Math.min(radii.max, height / 5, width / 14);
	const isSmall = (height / columnSizeMax) * radiusRatio < smallRadius;
	const top = hasLabelOn("above") ? labelSpace.twoLines + defaultRadius : Math.min(defaultRadius + 10, height / (2 * columnSizeMax));
	const bottom =
		height - (columnSizeMax > 1 && !hasLabelOn("above") ? Math.min(defaultRadius + 10, height / (2 * columnSizeMax)) : labelSpace.twoLines + defaultRadius);
	const nameWidth = hasCaptions ? labelSpace.withCaption : labelSpace.name;
	const left = hasLabelOn("left") ? nameWidth + defaultRadius : Math.max(defaultRadius, labelSpace.name / 2) + 12;
	const right =
		width -
		(hasLabelOn("right")
			? (hasBars ? (isSmall ? labelSpace.smallBar : labelSpace.bar) : nameWidth) + defaultRadius / 2
			: Math.max(defaultRadius, labelSpace.name / 2) + 12);
	const [xs, ys] = [
		rescale(
			positions.map(({ x }) => x),
			left,
			right,
		),
		rescale(
			positions.map(({ y }) => y),
			top,
			bottom,
		),
	];
	const nodes = vertices.map((vertex, index): PlacedNode => {
		const neighbours = nodesInColumn(index).filter((other) => other !== index);
		const gap = Math.min(...neighbours.map((other) => Math.abs((ys[other] as number) - (ys[index] as number))), height);
		const radius = Math.max(radii.min, Math.min(defaultRadius, neighbours.length === 0 ? radii.max : gap * radiusRatio));
		const shape = shapeForRole(plan.nodes[vertex]?.role ?? "switch");
		return { vertex, x: xs[index] as number, y: ys[index] as number, radius, shape, labelSide: sides[index] as LabelSide };
	});
	return { nodes, links: linksBetween(plan, nodes) };
}

/** Bounding box of a node's two-line label. @param width width of the longer line */
export function labelBox({ x, y, radius, shape, labelSide }: PlacedNode, width: number): Box {
	const halfExtent = radius * (shape === "diamond" ? 1.18 : 1);
	switch (labelSide) {
		case "right":
			return { left: x + radius, right: x + radius + 18 + width, top: y - 24, bottom: y + 24 };
		case "left":
			return { left: x - radius - 14 - width, right: x - radius, top: y - 24, bottom: y + 24 };
		case "below":
			return { left: x - width / 2, right: x + width / 2, top: y + halfExtent, bottom: y + halfExtent + 50 };
		case "above":
			return { left: x - width / 2, right: x + width / 2, top: y - halfExtent - 50, bottom: y - halfExtent };
	}
}

function linksBetween(plan: Plan, nodes: readonly PlacedNode[]): readonly PlacedLink[] {
	const nodeByVertex = new Map(nodes.map((node) => [node.vertex, node]));
	return plan.links.flatMap(({ a, b }, link) => {
		const [from, to] = [nodeByVertex.get(a), nodeByVertex.get(b)];
		return from === undefined || to === undefined ? [] : [{ link, from, to }];
	});
}

/** Whether the nodes are collinear and a link skips a node, so that it would overlap other links and nodes. */
function hasOverlappingLinks(plan: Plan, vertices: readonly number[], positions: readonly Point[]): boolean {
	const [first] = positions;
	if (first === undefined || vertices.length < 3) return false;
	const isRow = positions.every(({ y }) => Math.abs(y - first.y) < 1e-6) || positions.every(({ x }) => Math.abs(x - first.x) < 1e-6);
	return isRow && plan.links.some(({ a, b }) => vertices.includes(a) && vertices.includes(b) && Math.abs(vertices.indexOf(a) - vertices.indexOf(b)) > 1);
}

/** Clockwise from the top, with labels outside. */
function layoutCircle(plan: Plan, vertices: readonly number[], { width, height }: Size): ClusterLayout {
	// With an even count, the bottom node needs space for its label.
	const bottom = vertices.length % 2 === 0 ? height - labelSpace.twoLines : height;
	const placeNodes = (radius: number): readonly PlacedNode[] => {
		const semiAxes = { x: Math.max(0, width / 2 - radius - labelSpace.withState), y: Math.max(0, (bottom - labelSpace.twoLines) / 2 - radius - 6) };
		return vertices.map((vertex, index): PlacedNode => {
			const angle = (2 * Math.PI * index) / vertices.length - Math.PI / 2;
			const [right, down] = [Math.cos(angle), Math.sin(angle)];
			const labelSide = right > 0.2 ? "right" : right < -0.2 ? "left" : down < 0 ? "above" : "below";
			const shape = shapeForRole(plan.nodes[vertex]?.role ?? "switch");
			return { vertex, x: width / 2 + right * semiAxes.x, y: (bottom + labelSpace.twoLines) / 2 + down * semiAxes.y, radius, shape, labelSide };
		});
	};
	const radiusMax = Math.max(radii.min, Math.min(radii.max, height / 9));
	const gaps = placeNodes(radiusMax).map(({ x, y }, index, all) => {
		const next = all[(index + 1) % all.length] as Point;
		return Math.max(Math.abs(next.x - x), Math.abs(next.y - y));
	});
	const nodes = placeNodes(Math.max(radii.min, Math.min(radiusMax, Math.min(...gaps) * radiusRatio)));
	return { nodes, links: linksBetween(plan, nodes) };
}

/** Whether all links end at a single switch, which makes them uninformative. */
function isJoinedBySwitch(plan: Plan, vertices: readonly number[]): boolean {
	const switches = vertices.filter((vertex) => vertex >= plan.nodes.length);
	return switches.length === 1 && vertices.length > 3 && plan.links.every(({ a, b }) => switches.includes(a) || switches.includes(b));
}

/** A grid of nodes as large as possible, each with a name and caption below. */
function layoutRows(plan: Plan, vertices: readonly number[], { width, height }: Size): ClusterLayout {
	const radiusForColumns = (columns: number): number =>
		Math.min(width / columns / 3.2, (height / Math.ceil(vertices.length / columns) - labelSpace.twoLines) / 2.3);
	// Prefer slightly smaller nodes to a partly empty last row.
	const filledRatio = (columns: number): number => vertices.length / (columns * Math.ceil(vertices.length / columns));
	const score = (columns: number): number => radiusForColumns(columns) * filledRatio(columns);
	const columns = vertices.map((_, index) => index + 1).reduce((best, count) => (score(count) > score(best) ? count : best), 1);
	const rows = Math.ceil(vertices.length / columns);
	const radius = Math.max(radii.min, Math.min(radii.max, radiusForColumns(columns)));
	const nodes = vertices.map((vertex, index): PlacedNode => {
		const [row, column] = [Math.floor(index / columns), index % columns];
		const y = ((row + 0.5) * height) / rows - labelSpace.twoLines / 2;
		return { vertex, x: ((column + 0.5) * width) / columns, y, radius, shape: shapeForRole(plan.nodes[vertex]?.role ?? ""), labelSide: "below" };
	});
	return { nodes, links: [] };
}
