/** Finds room for a box on a canvas that is partly taken. Pure. */
import { type Box, boxAround, overlapArea, type Size } from "../../geometry/boxes.ts";
import type { Point } from "../../geometry/points.ts";

const stepsPerSide = 28;

export interface SpotRequest {
	readonly size: Size;
	readonly within: Box;
	readonly taken: readonly Box[];
	costOf(centre: Point): number;
	accepts?(box: Box): boolean;
}

/** The centre of the cheapest free spot on a grid; undefined if there is none. */
export function findFreeSpot({ size, within, taken, costOf, accepts }: SpotRequest): Point | undefined {
	const spare = { x: within.right - within.left - size.width, y: within.bottom - within.top - size.height };
	if (spare.x < 0 || spare.y < 0) return undefined;
	let best: { readonly centre: Point; readonly cost: number } | undefined;
	for (let row = 0; row <= stepsPerSide; row++)
		for (let column = 0; column <= stepsPerSide; column++) {
			const centre = {
				x: within.left + size.width / 2 + (spare.x * column) / stepsPerSide,
				y: within.top + size.height / 2 + (spare.y * row) / stepsPerSide,
			};
			const cost = costOf(centre);
			if (best !== undefined && cost >= best.cost) continue;
			const box = boxAround(centre, size);
			if (taken.every((other) => overlapArea(box, other) === 0) && accepts?.(box) !== false) best = { centre, cost };
		}
	return best?.centre;
}
