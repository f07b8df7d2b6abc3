/**
 * Ensures that notable nodes (selected, leader, down, overloaded, ...) show their names in a crowded topology. Their labels are
 * placed first, and ordinary labels yield. Shared by the window and exports. Pure.
 */
import { type Box, overlapOf } from "../boxes.ts";
import { loadLimitRatio, type NodeState } from "../node-state.ts";
import { labelBox, labelSides, type NodeSpot, type PlacedLabel } from "./label-places.ts";
import type { LabelLevel } from "./node-labels.ts";
import { skewText } from "./node-labels.ts";
import { headingsOf, isWithin, type Measure, type Sight, sizeAt, type TopologyLayout } from "./topology-layout.ts";

export interface NodeRemarks {
	readonly state: NodeState;
	readonly isSuspected: boolean;
	readonly utilisationRatio: number;
	readonly skewUs: number;
	/** Hovered or selected, and so labelled in full. */
	readonly isNamed: boolean;
	/** Selected for a partition. */
	readonly isPicked: boolean;
}

export interface Notable {
	readonly node: number;
	readonly isNamed: boolean;
}

/** If more clocks than this are skewed, skew is not notable. */
const notableSkewsMax = 12;
/** A label is unreadable if higher-priority labels cover more than this fraction of it. */
const unreadableRatio = 0.3;
const notableMax = 24;
const labelOverlapWeight = 12;
const offscreenWeight = 6;

function rankOf({ state, isSuspected, utilisationRatio, skewUs, isNamed, isPicked }: NodeRemarks, isSkewNotable: boolean): number {
	if (isNamed) return 0;
	if (isPicked) return 1;
	if (state === "leader") return 2;
	if (state !== "up") return state === "suspected" ? 4 : 3;
	if (isSuspected) return 4;
	if (utilisationRatio > loadLimitRatio) return 5;
	return isSkewNotable && skewText(skewUs) !== "" ? 6 : Number.POSITIVE_INFINITY;
}

/** The nodes whose names must be shown, highest priority first. A rank that would exceed `notableMax` nodes is dropped entirely. */
export function notableNodes(nodes: readonly NodeRemarks[]): readonly Notable[] {
	const isSkewNotable = nodes.filter(({ skewUs }) => skewText(skewUs) !== "").length <= notableSkewsMax;
	const ranked = nodes
		.map((signals, node) => ({ node, isFocused: signals.isNamed, rank: rankOf(signals, isSkewNotable) }))
		.filter(({ rank }) => rank < Number.POSITIVE_INFINITY)
		.sort((a, b) => a.rank - b.rank || a.node - b.node);
	const countUpTo = (rank: number): number => ranked.filter((other) => !other.isFocused && other.rank <= rank).length;
	return ranked
		.filter(({ isFocused, rank }) => isFocused || countUpTo(rank) <= notableMax)
		.map(({ node, isFocused }): Notable => ({ node, isNamed: isFocused }));
}

/** Candidate label boxes: the four sides, then the four corners. */
function* candidateBoxes(circle: NodeSpot, size: { readonly width: number; readonly height: number }): Generator<Pick<PlacedLabel, "side" | "box">> {
	for (const side of labelSides) yield { side, box: labelBox(circle, side, size) };
	const aside = circle.radius + size.height * 0.4;
	for (const side of ["right", "left"] as const)
		for (const shift of [aside, -aside]) {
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
export function bringForward(
	layout: TopologyLayout,
	names: readonly string[],
	notable: readonly Notable[],
	measure: Measure,
	viewport?: Sight,
): TopologyLayout {
	const hasName = (node: number): boolean => (layout.levels[node] ?? 0) > 0 && layout.texts[node] === names[node];
	if (notable.every(({ node, isNamed }) => !isNamed && hasName(node))) return layout;
	const { spots, type } = layout;
	const [labels, levels, texts] = [[...layout.labels], [...layout.levels], [...layout.texts]];
	const bodies = spots.map(({ x, y, radius }): Box => ({ left: x - radius, right: x + radius, top: y - radius, bottom: y + radius }));
	const priorityBoxes: Box[] = [];
	const prioritised = new Set<number>();
	for (const { node, isNamed } of notable) {
		const [circle, existing] = [spots[node], labels[node]];
		if (circle === undefined || !isWithin(circle, viewport)) continue;
		const level: LabelLevel = isNamed ? 3 : (Math.max(1, levels[node] ?? 0) as LabelLevel);
		const size = sizeAt(level, names[node] ?? "", type, measure);
		const canKeep = existing !== undefined && hasName(node) && (levels[node] ?? 0) >= level;
		let best: PlacedLabel | undefined;
		let bestCost = Number.POSITIVE_INFINITY;
		let bestCovered = 0;
		for (const { side, box } of canKeep ? [existing] : candidateBoxes(circle, size)) {
			let clash = 0;
			for (const body of bodies) clash += overlapOf(body, box);
			let covered = 0;
			for (const other of priorityBoxes) covered += overlapOf(other, box);
			const hidden = viewport === undefined ? 0 : areaOf(box) - overlapOf(viewport, box);
			const cost = clash + covered * labelOverlapWeight + hidden * offscreenWeight;
			if (cost < bestCost) [best, bestCost, bestCovered] = [{ side, box, clash: clash + covered, crossed: existing?.crossed ?? 0 }, cost, covered];
		}
		if (best === undefined || (!isNamed && bestCovered > areaOf(best.box) * unreadableRatio)) continue;
		labels[node] = best;
		texts[node] = names[node] ?? "";
		levels[node] = isNamed ? (Math.max(1, levels[node] ?? 0) as LabelLevel) : level;
		priorityBoxes.push(best.box);
		prioritised.add(node);
	}
	layout.levels.forEach((level, node) => {
		const box = labels[node]?.box;
		if (level > 0 && box !== undefined && !prioritised.has(node) && priorityBoxes.some((other) => overlapOf(other, box) > 0)) levels[node] = 0;
	});
	const hasSpare = layout.hasSpare.map((hasRoom, node) => hasRoom && labels[node] === layout.labels[node] && levels[node] === layout.levels[node]);
	const updated: TopologyLayout = { ...layout, labels, levels, texts, hasSpare };
	return { ...updated, headings: headingsOf(updated, names, measure, viewport) };
}
