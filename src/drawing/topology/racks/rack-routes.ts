/** Routes arrows through the gutters between racks, so that they cross no other machine's row. Pure. */

import { required } from "../../../shared/errors.ts";
import { curvePoints } from "../../geometry/curves.ts";
import { distance, interpolate, type Point } from "../../geometry/points.ts";
import type { Gutters } from "./rack-view.ts";

/** Where an arrow can meet a machine or a rack: from the left, or from the right. */
export interface Port {
	readonly y: number;
	readonly leftX: number;
	readonly rightX: number;
	readonly gutters: Gutters;
}

const cornerPx = 7;
/** An arrowhead needs a straight line. */
const straightEndPx = 11;
const cornerSegments = 4;
const samePx = 0.5;

/** Also drops points that repeat. */
export function roundCorners(given: readonly Point[]): readonly Point[] {
	const points = given.filter(
		(point, index) => index === 0 || distance(point, required(given[index - 1], "a point")) > samePx,
	);
	return points.flatMap((corner, index) => {
		const [before, after] = [points[index - 1], points[index + 1]];
		if (before === undefined || after === undefined) return corner;
		const sparePx = index === points.length - 2 ? Math.max(1, distance(corner, after) - straightEndPx) : cornerPx;
		const towards = (other: Point): Point =>
			interpolate(corner, other, Math.min(0.5, Math.min(cornerPx, sparePx) / distance(corner, other)));
		return curvePoints([towards(before), corner, towards(after)], cornerSegments);
	});
}

type Side = "leftX" | "rightX";

/** @param offsetPx from the middle of the gutter, so that arrows of different kinds run side by side */
function leave(port: Port, side: Side, offsetPx: number): readonly [Point, Point] {
	return [
		{ x: port[side], y: port.y },
		{ x: port.gutters[side] + offsetPx, y: port.y },
	];
}

export function routeBetween(from: Port, to: Port, offsetPx: number): readonly Point[] {
	const shiftPx = to.gutters.rightX - from.gutters.rightX;
	const start = leave(from, shiftPx < -samePx ? "leftX" : "rightX", offsetPx);
	const end = leave(to, shiftPx > samePx ? "leftX" : "rightX", offsetPx);
	const isOneGutter = Math.abs(start[1].x - end[1].x) <= samePx;
	const crossing = isOneGutter ? [] : [start, end].map(([, { x }]) => ({ x, y: to.gutters.aboveY }));
	return roundCorners([...start, ...crossing, ...end.toReversed()]);
}

/** @param from above the bus */
export function routeFromBus(
	from: Point,
	to: Port,
	{ busY, side, offsetPx }: { readonly busY: number; readonly side: Side; readonly offsetPx: number },
): readonly Point[] {
	const [end, inGutter] = leave(to, side, offsetPx);
	return roundCorners([from, { x: from.x, y: busY }, { x: inGutter.x, y: busY }, inGutter, end]);
}
