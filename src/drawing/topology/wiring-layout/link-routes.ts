/**
 * Routes an edge around symbols and labels: straight if possible, else as the flattest free curve, else as the shortest
 * detour. Pure.
 */

import { required } from "../../../shared/errors.ts";
import { type Box, contains, inflate, polylineCrosses, type Size, segmentCrosses } from "../../geometry/boxes.ts";
import { curvePoints } from "../../geometry/curves.ts";
import { distance, interpolate, offsetFromLine, type Point } from "../../geometry/points.ts";
import type { Edge } from "../topology-model.ts";
import { isGroupItem } from "../topology-model.ts";
import type { PlacedItem } from "./placement.ts";

export interface Route {
	readonly kind: "straight" | "curve" | "detour" | "blocked";
	/** From the centre of the edge's item `a` to that of `b`. */
	readonly points: readonly Point[];
}

const curveSegments = 12;
/** Offsets of a curve's control point from the straight line. */
const bendsPx = [14, 28, 44, 62, 84, 110, 140, 180, 230, 300];
/** Positions of the control point along the line. */
const bendRatios = [0.5, 0.2, 0.8];

function findCurve(from: Point, to: Point, obstacles: readonly Box[], bounds: Box): readonly Point[] | undefined {
	const bendPxMax = Math.max(84, distance(from, to) * 1.2);
	for (const bendPx of bendsPx.filter((px) => px <= bendPxMax))
		for (const ratio of bendRatios)
			for (const direction of [1, -1]) {
				const control = offsetFromLine(from, to, interpolate(from, to, ratio), bendPx * direction);
				const points = curvePoints([from, control, to], curveSegments);
				if (points.every((point) => contains(bounds, point)) && !obstacles.some((box) => polylineCrosses(points, box)))
					return points;
			}
	return undefined;
}

/** A corner, with the shortest path to it that is known so far. */
interface Step {
	readonly point: Point;
	length: number;
	path: readonly Point[];
}

/** A* over the corners of the obstacles. */
function findDetour(from: Point, to: Point, obstacles: readonly Box[], bounds: Box): readonly Point[] | undefined {
	const corners = obstacles
		.map((box) => inflate(box, 1))
		.flatMap(({ left, top, right, bottom }) => [left, right].flatMap((x) => [top, bottom].map((y) => ({ x, y }))))
		.filter((corner) => contains(bounds, corner) && !obstacles.some((box) => contains(box, corner)));
	const open = new Set<Step>([to, ...corners].map((point) => ({ point, length: Number.POSITIVE_INFINITY, path: [] })));
	for (let current: Step = { point: from, length: 0, path: [from] }; current.point !== to;) {
		let next: Step | undefined;
		for (const step of open) {
			const length = current.length + distance(current.point, step.point);
			if (length < step.length && !obstacles.some((box) => segmentCrosses(current.point, step.point, box))) {
				step.length = length;
				step.path = [...current.path, step.point];
			}
			if (
				step.length + distance(step.point, to) <
				(next === undefined ? Number.POSITIVE_INFINITY : next.length + distance(next.point, to))
			)
				next = step;
		}
		if (next === undefined || next.point === to) return next?.path;
		open.delete(next);
		current = next;
	}
	return undefined;
}

export type Obstacle = Pick<PlacedItem, "x" | "y" | "body" | "label">;

/** @param clearancePx distance to keep from unrelated symbols, where there is room */
export function createRouter(
	items: readonly Obstacle[],
	canvas: Size,
	clearancePx: number,
): (edge: Pick<Edge, "a" | "b">) => Route {
	const bounds = inflate({ left: 0, top: 0, right: canvas.width, bottom: canvas.height }, 4);
	const labels = items.flatMap(({ label }) => (label.right > label.left ? [inflate(label, 1)] : []));
	const nearBodies = items.map(({ body }) => inflate(body, 1.5));
	const farBodies = items.map(({ body }) => inflate(body, clearancePx));
	const centreAt = (item: number): Point => ({ x: items[item]?.x ?? 0, y: items[item]?.y ?? 0 });
	return ({ a, b }) => {
		const obstaclesAmong = (bodies: readonly Box[]): readonly Box[] => [
			...bodies.filter((_, item) => item !== a && item !== b),
			...labels,
		];
		const [from, to] = [centreAt(a), centreAt(b)];
		const [near, far] = [obstaclesAmong(nearBodies), obstaclesAmong(farBodies)];
		if (!near.some((box) => segmentCrosses(from, to, box))) return { kind: "straight", points: [from, to] };
		const bent = findCurve(from, to, far, bounds) ?? findCurve(from, to, near, bounds);
		if (bent !== undefined) return { kind: "curve", points: bent };
		const detour = findDetour(from, to, far, bounds) ?? findDetour(from, to, near, bounds);
		return detour === undefined ? { kind: "blocked", points: [from, to] } : { kind: "detour", points: detour };
	};
}

/** Removes the part of a polyline that lies inside the item at its start. */
export function trimStart(points: readonly Point[], isInside: (point: Point) => boolean): readonly Point[] {
	const first = points.findIndex((point) => !isInside(point));
	if (first < 1) return points;
	let inside = required(points[first - 1], "a point");
	let outside = required(points[first], "a point");
	while (distance(inside, outside) > 0.25) {
		const middle = interpolate(inside, outside, 0.5);
		if (isInside(middle)) inside = middle;
		else outside = middle;
	}
	return [inside, ...points.slice(first)];
}

/**
 * The visible part of a route. It ends a little inside a symbol, which is painted over it, and on the frame of a group.
 */
export function trimRoute(points: readonly Point[], from: PlacedItem, to: PlacedItem): readonly Point[] {
	const insideOf =
		(item: PlacedItem) =>
		(point: Point): boolean =>
			isGroupItem(item) ? contains(item.body, point) : distance(item, point) < (item.body.right - item.x) * 0.68;
	return trimStart(trimStart(points, insideOf(from)).toReversed(), insideOf(to)).toReversed();
}
