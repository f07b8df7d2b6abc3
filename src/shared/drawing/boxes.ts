/** Rectangle geometry for drawings. Pure. */
import type { Point } from "./message-path.ts";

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

/** Length of the part of a line segment that lies inside the box (Liang-Barsky clipping). */
export function lengthWithin(from: Point, to: Point, box: Box): number {
	const [dx, dy] = [to.x - from.x, to.y - from.y];
	let [enterRatio, exitRatio] = [0, 1];
	for (const [delta, edgeDistance] of [
		[-dx, from.x - box.left],
		[dx, box.right - from.x],
		[-dy, from.y - box.top],
		[dy, box.bottom - from.y],
	] as const) {
		if (delta === 0) {
			if (edgeDistance < 0) return 0;
		} else if (delta < 0) enterRatio = Math.max(enterRatio, edgeDistance / delta);
		else exitRatio = Math.min(exitRatio, edgeDistance / delta);
	}
	return exitRatio > enterRatio ? (exitRatio - enterRatio) * Math.sqrt(dx * dx + dy * dy) : 0;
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
