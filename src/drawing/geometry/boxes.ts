/** Rectangle geometry for drawings. Pure. */

import type { Area } from "../surface.ts";
import { offsetFromLine, type Point } from "./points.ts";

export interface Box {
	readonly left: number;
	readonly top: number;
	readonly right: number;
	readonly bottom: number;
}

export interface Size {
	readonly width: number;
	readonly height: number;
}

export function boxAround({ x, y }: Point, { width, height }: Size): Box {
	return { left: x - width / 2, top: y - height / 2, right: x + width / 2, bottom: y + height / 2 };
}

/** Area of the intersection; 0 if the boxes only touch. */
export function overlapArea(a: Box, b: Box): number {
	const width = Math.min(a.right, b.right) - Math.max(a.left, b.left);
	const height = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
	return width > 0 && height > 0 ? width * height : 0;
}

/** The smallest box around both. */
export function enclose(a: Box, b: Box): Box {
	return {
		left: Math.min(a.left, b.left),
		top: Math.min(a.top, b.top),
		right: Math.max(a.right, b.right),
		bottom: Math.max(a.bottom, b.bottom),
	};
}

/** Undefined for an empty list. */
export function boundingBox(boxes: readonly Box[]): Box | undefined {
	return boxes.length === 0 ? undefined : boxes.reduce(enclose);
}

/** @param points at least one */
export function boxOfPoints(points: readonly Point[]): Box {
	return points.map(({ x, y }): Box => ({ left: x, top: y, right: x, bottom: y })).reduce(enclose);
}

export function inflate({ left, top, right, bottom }: Box, byPx: number): Box {
	return { left: left - byPx, top: top - byPx, right: right + byPx, bottom: bottom + byPx };
}

export function areaOf({ left, top, right, bottom }: Box, cornerRadiusPx: number): Area {
	return { x: left, y: top, width: right - left, height: bottom - top, cornerRadiusPx };
}

export const centreOf = ({ left, top, right, bottom }: Box): Point => ({
	x: (left + right) / 2,
	y: (top + bottom) / 2,
});

export const contains = ({ left, top, right, bottom }: Box, { x, y }: Point): boolean =>
	x > left && x < right && y > top && y < bottom;

/** Whether a line segment passes through the box. */
export function segmentCrosses(from: Point, to: Point, { left, top, right, bottom }: Box): boolean {
	if (
		Math.max(from.x, to.x) <= left ||
		Math.min(from.x, to.x) >= right ||
		Math.max(from.y, to.y) <= top ||
		Math.min(from.y, to.y) >= bottom
	)
		return false;
	// The remaining separating axis is the segment's normal.
	const dx = to.x - from.x;
	const dy = to.y - from.y;
	const offset = dx * (top + bottom - 2 * from.y) - dy * (left + right - 2 * from.x);
	return Math.abs(offset) <= Math.abs(dx) * (bottom - top) + Math.abs(dy) * (right - left);
}

export function polylineCrosses(points: readonly Point[], box: Box): boolean {
	let from: Point | undefined;
	for (const to of points) {
		if (from !== undefined && segmentCrosses(from, to, box)) return true;
		from = to;
	}
	return false;
}

export const sizeOf = ({ left, top, right, bottom }: Box): Size => ({ width: right - left, height: bottom - top });

export function moveBox({ left, top, right, bottom }: Box, { x, y }: Point): Box {
	return { left: left + x, top: top + y, right: right + x, bottom: bottom + y };
}

export const isWithin = ({ left, top, right, bottom }: Box, { width, height }: Size): boolean =>
	Math.min(left, top, width - right, height - bottom) >= 0;

/** The point of the box, or inside it, that is nearest to the given one. */
export const nearestIn = ({ left, top, right, bottom }: Box, { x, y }: Point): Point => ({
	x: Math.min(right, Math.max(left, x)),
	y: Math.min(bottom, Math.max(top, y)),
});

const canvasMarginPx = 2;

/** Moves a box that reaches over the edge of a canvas back inside. */
export function keepInside({ left, top, right, bottom }: Box, { width, height }: Size): Box {
	const x = Math.max(0, canvasMarginPx - left) + Math.min(0, width - canvasMarginPx - right);
	const y = Math.max(0, canvasMarginPx - top) + Math.min(0, height - canvasMarginPx - bottom);
	return { left: left + x, top: top + y, right: right + x, bottom: bottom + y };
}

/** How far from a line the centre of a box must be, so that the box only touches the line. */
export function reachAcross(from: Point, to: Point, { width, height }: Size): number {
	const normal = offsetFromLine(from, to, { x: 0, y: 0 }, 1);
	return (Math.abs(normal.x) * width + Math.abs(normal.y) * height) / 2;
}
