/** Rectangle geometry for drawings. Pure. */

import type { Area } from "../surface.ts";
import type { Point } from "./points.ts";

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

/** Undefined for an empty list. */
export function boundingBox(boxes: readonly Box[]): Box | undefined {
	const [first, ...others] = boxes;
	if (first === undefined) return undefined;
	return others.reduce(
		(bounds, box) => ({
			left: Math.min(bounds.left, box.left),
			top: Math.min(bounds.top, box.top),
			right: Math.max(bounds.right, box.right),
			bottom: Math.max(bounds.bottom, box.bottom),
		}),
		first,
	);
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
	for (let i = 1; i < points.length; i++)
		if (segmentCrosses(points[i - 1] as Point, points[i] as Point, box)) return true;
	return false;
}

export const sizeOf = ({ left, top, right, bottom }: Box): Size => ({ width: right - left, height: bottom - top });

export function moveBox({ left, top, right, bottom }: Box, { x, y }: Point): Box {
	return { left: left + x, top: top + y, right: right + x, bottom: bottom + y };
}

export const isWithin = ({ left, top, right, bottom }: Box, { width, height }: Size): boolean =>
	Math.min(left, top, width - right, height - bottom) >= 0;
