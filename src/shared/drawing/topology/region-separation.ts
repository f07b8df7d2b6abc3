/**
 * Moves regions apart until their frames, including node names, do not overlap. All regions are scaled apart together along an axis,
 * which preserves their relative directions from the lab. Pure.
 */
import type { Plan } from "../../plan.ts";
import { type Box, boundingBox, overlapArea } from "../boxes.ts";
import type { Point } from "../message-path.ts";
import { nodeRadius } from "./node-radius.ts";

/** Padding around a region's nodes, for its title, the node names and a switch at its edge. */
const padding = { side: nodeRadius * 2.4, top: nodeRadius * 2.2, bottom: nodeRadius * 2.4 };
/** Half the width of a character in a node name. */
const halfCharWidth = nodeRadius * 0.15;
/** The viewport is landscape, so horizontal movement costs less. */
const horizontalCostRatio = 0.75;
const gap = nodeRadius * 1.2;

type Positions = Map<number, { x: number; y: number }>;

/** Estimates a region's frame from the positions of its nodes; undefined if none has a position. */
export function estimateRegionFrame(
	positions: ReadonlyMap<number, Point>,
	{ nodes }: Pick<Plan, "nodes">,
	isMember: (node: number) => boolean,
): Box | undefined {
	return boundingBox(
		nodes.flatMap(({ name }, node): Box[] => {
			const position = isMember(node) ? positions.get(node) : undefined;
			if (position === undefined) return [];
			const sidePadding = Math.max(padding.side, name.length * halfCharWidth);
			return [{ left: position.x - sidePadding, right: position.x + sidePadding, top: position.y - padding.top, bottom: position.y + padding.bottom }];
		}),
	);
}

const shifted = ({ left, right, top, bottom }: Box, { x, y }: Point): Box => ({ left: left + x, right: right + x, top: top + y, bottom: bottom + y });

/** Separates regions, and nodes without a region, until no frames overlap. */
export function separateRegions(positions: Positions, plan: Pick<Plan, "nodes">): void {
	const groups = [...new Set(plan.nodes.map(({ region }, node) => (region < 0 ? `node ${node}` : `region ${region}`)))];
	const groupByNode = plan.nodes.map(({ region }, node) => groups.indexOf(region < 0 ? `node ${node}` : `region ${region}`));
	if (!plan.nodes.some(({ region }) => region >= 0)) return;
	const frames = groups.map((_, group) => estimateRegionFrame(positions, plan, (node) => groupByNode[node] === group));
	const centres = frames.map((frame) => frame && { x: (frame.left + frame.right) / 2, y: (frame.top + frame.bottom) / 2 });
	const factor = { x: 1, y: 1 };
	const shiftOf = (group: number): Point => {
		const centre = centres[group] ?? { x: 0, y: 0 };
		return { x: centre.x * (factor.x - 1), y: centre.y * (factor.y - 1) };
	};
	/** The cheaper axis and the additional factor that separate two groups; undefined if they do not overlap. */
	const requiredScaling = (a: number, b: number): { readonly axis: "x" | "y"; readonly factor: number } | undefined => {
		const [frameA, frameB, from, to] = [frames[a], frames[b], centres[a], centres[b]];
		if (frameA === undefined || frameB === undefined || from === undefined || to === undefined) return undefined;
		if (overlapArea(shifted(frameA, shiftOf(a)), shifted(frameB, shiftOf(b))) === 0) return undefined;
		const distanceX = (frameA.right - frameA.left + frameB.right - frameB.left) / 2 + gap;
		const distanceY = (frameA.bottom - frameA.top + frameB.bottom - frameB.top) / 2 + gap;
		const [x, y] = [distanceX / (Math.abs(from.x - to.x) * factor.x), distanceY / (Math.abs(from.y - to.y) * factor.y)];
		return x * horizontalCostRatio <= y ? { axis: "x", factor: x } : { axis: "y", factor: y };
	};
	// One pass is enough: the factors only grow, so separated pairs stay separated.
	for (let a = 0; a < groups.length; a++)
		for (let b = 0; b < a; b++) {
			const scaling = requiredScaling(a, b);
			if (scaling !== undefined && Number.isFinite(scaling.factor)) factor[scaling.axis] *= scaling.factor;
		}
	plan.nodes.forEach((_, node) => {
		const position = positions.get(node);
		const shift = shiftOf(groupByNode[node] ?? -1);
		if (position !== undefined) positions.set(node, { x: position.x + shift.x, y: position.y + shift.y });
	});
}
