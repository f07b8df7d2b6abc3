/** Paints a story on its cluster, on any surface: numbered arrows, their labels, and the reasons in bubbles. Pure. */

import type { Story } from "../../../shared/story/story.ts";
import {
	areaOf,
	type Box,
	boxAround,
	centreOf,
	nearestIn,
	overlapArea,
	polylineCrosses,
} from "../../geometry/boxes.ts";
import { distance } from "../../geometry/points.ts";
import type { DrawingPalette } from "../../palette.ts";
import { type Surface, toStroke } from "../../surface.ts";
import { estimateWidth } from "../../text/fonts.ts";
import { boundsOf } from "../flow-layout/pieces.ts";
import { notePx } from "../item-sizes.ts";
import { markSizePx, placeLinkMarks } from "../link-annotations.ts";
import { drawnSwitches, linkLines, worstState } from "../link-lines.ts";
import type { Painter } from "../node-painter.ts";
import { findTextBoxes } from "../text-boxes.ts";
import { isGroupItem } from "../topology-model.ts";
import { paintTopology } from "../topology-painter.ts";
import type { TopologyScene } from "../topology-scene.ts";
import {
	type Bubble,
	bubbleEm,
	type DrawnArrow,
	layOutStory,
	type StoryBackdrop,
	type StoryLayout,
	type StoryText,
} from "./story-layout.ts";
import { deadFrameOf, foldOf, foldTags, quietScene, storyTags, symbolBoxOf, toldArrows } from "./story-scene.ts";
import { dialWidthEm, labelLineEm, type Tag } from "./walkthrough-layout.ts";
import { paintMessageArrow, paintTimer } from "./walkthrough-painter.ts";

export interface StoryPicture {
	readonly story: Story;
	/** While stepping: the last number that is drawn. The bubbles come only with the whole story. */
	readonly untilNumber?: number | null;
	readonly timers?: readonly Tag[];
	/** The nodes of the chain from the cause to the failure. */
	readonly stepNodes?: readonly number[];
}

const labelPxMin = 13.5;
const bubbleTint = 0.18;
/** A text that is farther than this from its arrow or node is joined to it by a line. */
const joinedPxMin = 19;

/** The room of each text of the cluster. The layout reserves much more, for captions that a story hides. */
function textBoxesOf(painter: Painter, scene: TopologyScene): readonly Box[] {
	const texts = findTextBoxes((surface) => paintTopology({ ...painter, surface }, scene), {
		widthOf: (text, { sizePx }) => estimateWidth(text, sizePx),
	});
	return texts.map(({ box }) => box);
}

/** The part of a folded group's frame above and below one bead. */
function columnInFold(layout: Painter["layout"], node: number): Box | undefined {
	const [fold, bead] = [foldOf(layout, node), layout.vertices[node]];
	return fold && bead && { ...fold.body, left: bead.x - 1, right: bead.x + 1 };
}

function backdropOf(painter: Painter, quiet: TopologyScene): StoryBackdrop {
	const { layout } = painter;
	const { size, vertices, items, boundary, style } = layout;
	const faulty = linkLines(layout, quiet).filter((line) => !["up", "blocked"].includes(worstState(line)));
	const markSize = { width: markSizePx(layout) * 2, height: markSizePx(layout) * 2 };
	const marks = placeLinkMarks(layout, faulty).map(({ at }) => boxAround(at, markSize));
	const switches = drawnSwitches(layout, quiet).map(({ body }) => body);
	// Arrows may cross the faded tiles of a collapsed group.
	const symbols = quiet.nodes.flatMap(({ isDimmed }, node) => {
		const vertex = vertices[node];
		const fold = foldOf(layout, node);
		if (fold !== undefined) return fold.vertices[0] === node ? [[node, fold.body] as const] : [];
		return vertex === undefined || (isDimmed && vertex.item.kind === "summary")
			? []
			: [[node, symbolBoxOf(vertex)] as const];
	});
	return {
		size,
		nodes: new Map(symbols),
		obstacles: [...textBoxesOf(painter, quiet), ...marks, ...switches, ...(boundary ? [boundary.label] : [])],
		groups: items.filter(isGroupItem).map(({ body }) => body),
		frames: layout.frames.flatMap(({ box, isOneTier }) => (isOneTier ? [box] : [])),
		standInOf: (node) => columnInFold(layout, node) ?? deadFrameOf(layout, quiet, node),
		walls: boundary?.enclosures.map(({ outline }) => outline) ?? [],
		lines: [...faulty, ...(boundary?.wallLines ?? [])].map(({ points }) => points),
		fontPx: Math.max(labelPxMin, notePx(style)),
	};
}

/** Two requests differ in colour, and so their replies cannot. */
function colourOf({ kind, strand }: DrawnArrow, { arrows }: StoryLayout, palette: DrawingPalette): string {
	if (kind === "refusal") return palette.bad;
	if (strand === 1) return palette.accent;
	return kind === "reply" && arrows.every((arrow) => arrow.strand === 0) ? palette.reply : palette.message;
}

function paintJoin(surface: Surface, { box, target }: StoryText<unknown>, stroke: string, gapPxMin: number): void {
	const from = nearestIn(box, target);
	if (distance(from, target) > gapPxMin)
		surface.lines([[from.x, from.y, target.x, target.y]], { stroke, widthPx: 1.2, dash: [2, 2] });
}

function paintLines(
	surface: Surface,
	{ box, lines }: Pick<Bubble, "box" | "lines">,
	sizePx: number,
	fill: string,
): void {
	const { x, y } = centreOf(box);
	for (const [row, line] of lines.entries()) {
		const baseline = y + sizePx * (0.35 + (row - (lines.length - 1) / 2) * labelLineEm);
		surface.text(line, { x, y: baseline, sizePx, weight: 600, anchor: "middle", fill });
	}
}

/** Full racks can leave a bubble no room near its node. It names that node, so it can do without a tail in the way. */
function showsTail({ kind }: Painter["layout"], { tail }: Bubble, { arrows, labels }: StoryLayout): boolean {
	if (kind !== "racks") return true;
	const area = boundsOf(tail.map((corner) => boxAround(corner, { width: 0, height: 0 })));
	const coversArrow = arrows.some(({ points }) => polylineCrosses(points, area));
	return !coversArrow && labels.every(({ box }) => overlapArea(box, area) === 0);
}

function paintBubble({ surface, palette }: Painter, bubble: Bubble, hasTail: boolean): void {
	const { box, lines, fontPx, headlineCount, tail } = bubble;
	const styles = [
		{ fill: palette.raised },
		{ fill: palette.select, fillOpacity: bubbleTint, stroke: palette.select, widthPx: 2 },
	];
	for (const style of styles) surface.rect(areaOf(box, fontPx * 0.55), style);
	if (hasTail) for (const style of styles) surface.lines([toStroke(tail)], style);
	// A canvas measures the real font, which may be wider than the layout assumes.
	const widestPx = Math.max(...lines.map((line) => surface.widthOf(line, { sizePx: fontPx })));
	const sizePx = fontPx * Math.min(1, (box.right - box.left - fontPx * bubbleEm.padding * 2) / widestPx);
	for (const [row, line] of lines.entries())
		surface.text(line, {
			x: box.left + fontPx * bubbleEm.padding,
			y: centreOf(box).y + fontPx * (0.35 + (row - (lines.length - 1) / 2) * bubbleEm.line),
			sizePx,
			weight: row < headlineCount ? 700 : 400,
			fill: palette.ink,
		});
}

function paintTag({ surface, palette }: Painter, tag: StoryText<Tag>, fontPx: number): void {
	const { box, lines, owner } = tag;
	const colour = owner.timerRatio === null ? palette.soft : palette.warning;
	const dialPx = owner.timerRatio === null ? 0 : fontPx * dialWidthEm;
	paintJoin(surface, tag, colour, joinedPxMin);
	if (owner.timerRatio !== null)
		paintTimer(surface, { x: box.left + dialPx / 2, y: centreOf(box).y, radius: fontPx / 2 }, owner.timerRatio, colour);
	paintLines(surface, { lines, box: { ...box, left: box.left + dialPx * 0.8 } }, fontPx, colour);
}

/**
 * Paints the cluster too, in the place of `paintTopology`. The label of a partition is the caller's.
 * @param scene the cluster as it is drawn without a story
 * @returns the places of the whole story, also while only a part of it is drawn
 */
export function paintStory(painter: Painter, scene: TopologyScene, picture: StoryPicture): StoryLayout {
	const { surface, palette, layout } = painter;
	const { story, untilNumber = null, timers = [] } = picture;
	const quiet = quietScene(layout, scene, story, picture.stepNodes);
	const backdrop = backdropOf(painter, quiet);
	const { fontPx } = backdrop;
	const tags = [...storyTags(layout, quiet, story), ...timers].filter(({ node }) => foldOf(layout, node) === undefined);
	const placed = layOutStory(backdrop, {
		arrows: toldArrows(layout, quiet, story),
		reasons: story.reasons,
		tags: [...tags, ...foldTags(layout, story)],
	});
	const isShown = ({ step }: DrawnArrow): boolean => untilNumber === null || step <= untilNumber;
	paintTopology(painter, quiet);
	for (const arrow of placed.arrows.filter(isShown))
		paintMessageArrow(surface, arrow, palette, {
			stroke: colourOf(arrow, placed, palette),
			isDashed: arrow.kind === "wait",
		});
	for (const label of placed.labels.filter(({ owner }) => isShown(owner))) {
		const colour = colourOf(label.owner, placed, palette);
		paintJoin(surface, label, colour, joinedPxMin);
		paintLines(surface, label, fontPx, colour);
	}
	for (const badge of placed.badges.filter(({ owner }) => isShown(owner))) {
		const { x, y } = centreOf(badge.box);
		const fill = colourOf(badge.owner, placed, palette);
		paintJoin(surface, badge, fill, 0);
		surface.circle(x, y, badge.box.right - x, { fill, stroke: palette.paper, widthPx: 1.5 });
		paintLines(surface, badge, fontPx, palette.raised);
	}
	for (const tag of placed.tags) paintTag(painter, tag, fontPx);
	if (untilNumber === null)
		for (const bubble of placed.bubbles) paintBubble(painter, bubble, showsTail(layout, bubble, placed));
	return placed;
}
