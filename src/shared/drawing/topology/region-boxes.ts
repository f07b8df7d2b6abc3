/** Computes the frame of each region around its nodes and their labels. Pure. */
import type { Plan } from "../../plan.ts";
import { type Box, boundingBox } from "../boxes.ts";
import type { PlacedLabel, VertexCircle } from "./label-placement.ts";

export interface RegionBox extends Box {
	readonly name: string;
}

/** Padding around a node, relative to the node radius. */
const paddingRatio = { side: 0.75, top: 1.05, bottom: 0.6 };
const labelPaddingPx = 7;
/** Space for the region's name. */
const titleHeightPx = 22;

/** @param labels parallel to `circles` */
export function regionBoxes(
	{ regions, nodes, switches }: Plan,
	circles: readonly VertexCircle[],
	labels: readonly (PlacedLabel | undefined)[],
): readonly RegionBox[] {
	const regionOf = (vertex: number): number => (vertex < nodes.length ? nodes[vertex] : switches[vertex - nodes.length])?.region ?? -1;
	return regions.flatMap((name, region) => {
		const boxes = circles.flatMap(({ x, y, radius }, vertex): Box[] => {
			if (regionOf(vertex) !== region) return [];
			const nodeRadius = circles[0]?.radius ?? radius;
			const nodeBox = {
				left: x - radius - nodeRadius * paddingRatio.side,
				right: x + radius + nodeRadius * paddingRatio.side,
				top: y - radius - Math.max(titleHeightPx, nodeRadius * paddingRatio.top),
				bottom: y + radius + nodeRadius * paddingRatio.bottom,
			};
			const label = labels[vertex]?.box;
			if (label === undefined) return [nodeBox];
			return [
				nodeBox,
				{ left: label.left - labelPaddingPx, right: label.right + labelPaddingPx, top: label.top - labelPaddingPx, bottom: label.bottom + labelPaddingPx },
			];
		});
		const box = boundingBox(boxes);
		return box === undefined ? [] : [{ ...box, name }];
	});
}
