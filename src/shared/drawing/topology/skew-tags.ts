/**
 * Places tags that show a node's clock skew when its label does not. A tag points forwards or backwards and shows the sign, plus the
 * amount if there is room. Shared by the window and exports. Pure.
 */
import { type Box, boxAround, overlapArea } from "../boxes.ts";
import { type NodeLabelData, nodeLabelLines, skewText } from "./node-labels.ts";
import type { MeasureText, TopologyLayout } from "./topology-layout.ts";

export interface SkewTag {
	readonly node: number;
	readonly isAhead: boolean;
	/** The sign alone, or the full amount: `+12 ms`. */
	readonly text: string;
	readonly sizePx: number;
	readonly box: Box;
}

const fontSizePx = 11.5;
const heightPx = 15;
/** Length of the tag's pointed end. */
export const skewTipPx = 5;
const signWidthPx = 14;
const signFontSizePx = 15;
/** Height that a node's icon reaches above the centre, relative to the radius. */
const iconRatio = 0.68;
/** Up to this many tags, each shows the amount if it fits, regardless of the others. */
const independentTagsMax = 12;
const gapPx = 2;
/** How far the queue badge protrudes above its node. */
const queueBadgePx = 6;
/** Space is reserved for this text, so that tags do not move when the value changes. */
const sampleText = "+000 ms";

export type SkewTagData = Pick<NodeLabelData, "name" | "state" | "queueLength" | "suspicionCount" | "clockText" | "skewUs">;

/** The text of a node's tag; empty if there is no skew or the label already shows it. */
export function skewTagText(data: SkewTagData, level: TopologyLayout["levels"][number], hasSpareLine: boolean): string {
	const skew = data.state === "down" ? "" : skewText(data.skewUs);
	if (skew === "" || level === 0) return skew;
	const isInLabel = nodeLabelLines(data, level, hasSpareLine).some(({ runs }) => runs.some(({ text }) => text === skew));
	return isInLabel ? "" : skew;
}

/**
 * @param texts one per node; empty for no tag
 * @param queuedNodes the nodes that have a queue badge in the upper right corner
 * @param overlays boxes that cover the drawing
 */
export function placeSkewTags(
	{ circles, labels, levels, headings }: TopologyLayout,
	texts: readonly string[],
	queuedNodes: ReadonlySet<number>,
	measure: MeasureText,
	overlays: readonly Box[] = [],
): readonly SkewTag[] {
	const obstacles: Box[] = [
		...circles.map(({ x, y, radius }): Box => ({ left: x - radius, right: x + radius, top: y - radius, bottom: y + radius })),
		...labels.flatMap((label, vertex) => (label === undefined || (levels[vertex] ?? 1) === 0 ? [] : [label.box])),
		...headings.map(({ box }) => box),
		...overlays,
	];
	// Each node's upper left corner is reserved for a sign-only tag.
	const corners = circles.map(({ x, y, radius }) => boxAround({ x: x - radius - 2, y: y - radius - 1 }, { width: signWidthPx, height: heightPx }));
	const tags: SkewTag[] = [];
	texts.forEach((text, node) => {
		const [circle, corner] = [circles[node], corners[node]];
		if (text === "" || circle === undefined || corner === undefined) return;
		const { x, y, radius } = circle;
		const width = Math.max(measure(sampleText, fontSizePx, false), measure(text, fontSizePx, false)) + skewTipPx + 7;
		const offset = radius * 1.1 + gapPx;
		const above = y - offset - heightPx - (queuedNodes.has(node) ? queueBadgePx : 0);
		// Candidates: below an unlabelled node, above the node, or on its upper edge, clear of the icon.
		const tops = [...((levels[node] ?? 0) === 0 ? [y + offset] : []), above, y - radius * iconRatio - heightPx];
		const candidates = tops.flatMap((top) => [x - width / 2, x - width, x].map((left): Box => ({ left, right: left + width, top, bottom: top + heightPx })));
		const isFree = (box: Box): boolean =>
			// A tag may overlap only its own node.
			obstacles.every((other, i) => i === node || overlapArea(other, box) === 0) &&
			corners.every((other, i) => i === node || !texts[i] || overlapArea(other, box) === 0);
		const fullBox = candidates.find(isFree);
		if (fullBox !== undefined) obstacles.push(fullBox);
		tags.push(fullBox === undefined ? signOnlyTag(node, text, corner) : { node, isAhead: text.startsWith("+"), text, sizePx: fontSizePx, box: fullBox });
	});
	// A few full tags among sign-only ones would suggest that the other skews are smaller.
	const isMostlySigns = tags.length > independentTagsMax && tags.filter(({ sizePx }) => sizePx === fontSizePx).length < tags.length / 2;
	return isMostlySigns ? tags.map((tag) => signOnlyTag(tag.node, tag.text, corners[tag.node] ?? tag.box)) : tags;
}

function signOnlyTag(node: number, text: string, box: Box): SkewTag {
	return { node, isAhead: text.startsWith("+"), text: text.slice(0, 1), sizePx: signFontSizePx, box };
}

/** The outline of a tag. It points right for a clock that is ahead, and left for one that is behind. */
export function skewTagCorners({ isAhead, box: { left, right, top, bottom } }: SkewTag): readonly { readonly x: number; readonly y: number }[] {
	const middle = (top + bottom) / 2;
	return isAhead
		? [
				{ x: left, y: top },
				{ x: right - skewTipPx, y: top },
				{ x: right, y: middle },
				{ x: right - skewTipPx, y: bottom },
				{ x: left, y: bottom },
			]
		: [
				{ x: right, y: top },
				{ x: left + skewTipPx, y: top },
				{ x: left, y: middle },
				{ x: left + skewTipPx, y: bottom },
				{ x: right, y: bottom },
			];
}
