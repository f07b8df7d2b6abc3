/**
 * Ensures that notable nodes (selected, leader, down, overloaded, ...) show their names in a crowded topology. Their labels are
 * placed first, and ordinary labels yield. Shared by the window and exports. Pure.
 */
import { type Box, overlapArea } from "../boxes.ts";
import { loadLimitRatio, type NodeState } from "../node-state.ts";
import { labelBox, labelSides, type PlacedLabel, type VertexCircle } from "./label-placement.ts";
import type { LabelLevel } from "./node-labels.ts";
import { skewText } from "./node-labels.ts";
import { isInViewport, labelSize, type MeasureText, placeSeriesHeadings, type TopologyLayout, type Viewport } from "./topology-layout.ts";

/** The properties of a node that can make it notable. */
export interface NodeSignals {
	readonly state: NodeState;
	readonly isSuspected: boolean;
	readonly utilisationRatio: number;
	readonly skewUs: number;
	/** Hovered or selected, and so labelled in full. */
	readonly isFocused: boolean;
	/** Selected for a partition. */
	readonly isPicked: boolean;
}

export interface NotableNode {
	readonly node: number;
	readonly isFocused: boolean;
}

/** If more clocks than this are skewed, skew is not notable. */
const notableSkewsMax = 12;
/** A label is unreadable if higher-priority labels cover more than this fraction of it. */
const unreadableRatio = 0.3;
const notableMax = 24;
const labelOverlapWeight = 12;
const offscreenWeight = 6;

/** Lower is more important; infinite for an ordinary node. */
function priorityRank({ state, isSuspected, utilisationRatio, skewUs, isFocused, isPicked }: NodeSignals, isSkewNotable: boolean): number {
	if (isFocused) return 0;
	if (isPicked) return 1;
	if (state === "leader") return 2;
	if (state !== "up") return state === "suspected" ? 4 : 3;
	if (isSuspected) return 4;
	if (utilisationRatio > loadLimitRatio) return 5;
	return isSkewNotable && skewText(skewUs) !== "" ? 6 : Number.POSITIVE_INFINITY;
}

/** The nodes whose names must be shown, highest priority first. A rank that would exceed `notableMax` nodes is dropped entirely. */
export function notableNodes(nodes: readonly NodeSignals[]): readonly NotableNode[] {
	const isSkewNotable = nodes.filter(({ skewUs }) => skewText(skewUs) !== "").length <= notableSkewsMax;
	const ranked = nodes
		.map((signals, node) => ({ node, isFocused: signals.isFocused, rank: priorityRank(signals, isSkewNotable) }))
		.filter(({ rank }) => rank < Number.POSITIVE_INFINITY)
		.sort((a, b) => a.rank - b.rank || a.node - b.node);
	const countUpTo = (rank: number): number => ranked.filter((other) => !other.isFocused && other.rank <= rank).length;
	return ranked.filter(({ isFocused, rank }) => isFocused || countUpTo(rank) <= notableMax).map(({ node, isFocused }): NotableNode => ({ node, isFocused }));
}

/** Candidate label boxes: the four sides, then the four corners. */
function* candidateBoxes(circle: VertexCircle, size: { readonly width: number; readonly height: number }): Generator<Pick<PlacedLabel, "side" | "box">> {
	for (const side of labelSides) yield { side, box: labelBox(circle, side, size) };
	const cornerOffset = circle.radius + size.height * 0.4;
	for (const side of ["right", "left"] as const)
		for (const shift of [cornerOffset, -cornerOffset]) {
			const { left, right, top, bottom } = labelBox({ ...circle, radius: circle.radius * 0.6 }, side, size);
			yield { side, box: { left, right, top: top + shift, bottom: bottom + shift } };
		}
}

const areaOf = ({ left, top, right, bottom }: Box): number => (right - left) * (bottom - top);

/**
 * Returns a layout in which the notable nodes have labels; ordinary labels that collide with them are hidden.
 * @param notable highest priority first; existing labels keep their position
 * @param viewport undefined if the whole drawing is visible
 */
export function prioritiseLabels(
	layout: TopologyLayout,
	names: readonly string[],
	notable: readonly NotableNode[],
	measure: MeasureText,
	viewport?: Viewport,
): TopologyLayout {
	const hasName = (node: number): boolean => (layout.levels[node] ?? 0) > 0 && layout.texts[node] === names[node];
	if (notable.every(({ node, isFocused }) => !isFocused && hasName(node))) return layout;
	const { circles, typography } = layout;
	const [labels, levels, texts] = [[...layout.labels], [...layout.levels], [...layout.texts]];
	const nodeBoxes = circles.map(({ x, y, radius }): Box => ({ left: x - radius, right: x + radius, top: y - radius, bottom: y + radius }));
	const priorityBoxes: Box[] = [];
	const prioritised = new Set<number>();
	for (const { node, isFocused } of notable) {
		const [circle, existing] = [circles[node], labels[node]];
		if (circle === undefined || !isInViewport(circle, viewport)) continue;
		const level: LabelLevel = isFocused ? 3 : (Math.max(1, levels[node] ?? 0) as LabelLevel);
		const size = labelSize(level, names[node] ?? "", typography, measure);
		const canKeep = existing !== undefined && hasName(node) && (levels[node] ?? 0) >= level;
		let best: PlacedLabel | undefined;
		let bestCost = Number.POSITIVE_INFINITY;
		let bestLabelOverlap = 0;
		for (const { side, box } of canKeep ? [existing] : candidateBoxes(circle, size)) {
			let nodeOverlap = 0;
			for (const nodeBox of nodeBoxes) nodeOverlap += overlapArea(nodeBox, box);
			let labelOverlap = 0;
			for (const other of priorityBoxes) labelOverlap += overlapArea(other, box);
			const offscreenArea = viewport === undefined ? 0 : areaOf(box) - overlapArea(viewport, box);
			const cost = nodeOverlap + labelOverlap * labelOverlapWeight + offscreenArea * offscreenWeight;
			if (cost < bestCost)
				[best, bestCost, bestLabelOverlap] = [
					{ side, box, overlap: nodeOverlap + labelOverlap, crossedLength: existing?.crossedLength ?? 0 },
					cost,
					labelOverlap,
				];
		}
		if (best === undefined || (!isFocused && bestLabelOverlap > areaOf(best.box) * unreadableRatio)) continue;
		labels[node] = best;
		texts[node] = names[node] ?? "";
		levels[node] = isFocused ? (Math.max(1, levels[node] ?? 0) as LabelLevel) : level;
		priorityBoxes.push(best.box);
		prioritised.add(node);
	}
	layout.levels.forEach((level, node) => {
		const box = labels[node]?.box;
		if (level > 0 && box !== undefined && !prioritised.has(node) && priorityBoxes.some((other) => overlapArea(other, box) > 0)) levels[node] = 0;
	});
	const hasSpareLine = layout.hasSpareLine.map((hasRoom, node) => hasRoom && labels[node] === layout.labels[node] && levels[node] === layout.levels[node]);
	const updated: TopologyLayout = { ...layout, labels, levels, texts, hasSpareLine };
	return { ...updated, headings: placeSeriesHeadings(updated, names, measure, viewport) };
}
