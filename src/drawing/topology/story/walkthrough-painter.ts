/** Paints the arrows, timers and labels of a lesson's walkthrough over a drawing, and lists their symbols. Pure. */

import { arrowhead } from "../../geometry/arrowhead.ts";
import { areaOf, type Box, centreOf, enclose, inflate, overlapArea } from "../../geometry/boxes.ts";
import { endOf, type Point } from "../../geometry/points.ts";
import type { DrawingPalette } from "../../palette.ts";
import { crossStrokes, type Surface, toStroke } from "../../surface.ts";
import { changedEntry, type LegendEntry } from "../legend.ts";
import { fullTurn, ringPath } from "../small-symbols.ts";
import {
	type Arrow,
	type Backdrop,
	dialWidthEm,
	labelLineEm,
	layOutWalkthrough,
	type PlacedArrow,
	type PlacedLabel,
	type Tag,
	type WalkthroughScene,
} from "./walkthrough-layout.ts";

const earlierOpacity = 0.45;
const headPx = 13;
/** A text belongs to a node that covers more than this ratio of it. */
const ownAreaRatioMin = 0.4;
const frameGapPx = 6;
const raysPath = "M-.8-.8l-.45-.45M.8-.8l.45-.45M0-1.1v-.4";

interface Pen {
	readonly surface: Surface;
	readonly palette: DrawingPalette;
}

function colourOf({ state, isReply, isWasted }: Arrow, palette: DrawingPalette): string {
	if (state === "lost") return palette.bad;
	if (isWasted) return palette.quiet;
	return isReply ? palette.reply : palette.message;
}

const isChange = ({ timerRatio }: Tag): boolean => timerRatio === null;

export function paintMessageArrow(
	surface: Surface,
	arrow: PlacedArrow,
	palette: DrawingPalette,
	{ stroke = colourOf(arrow, palette), isDashed = arrow.state === "inTransit" } = {},
): void {
	const { points, state, isEarlier } = arrow;
	const widthPx = isEarlier ? 2 : 3;
	const sizePx = isEarlier ? headPx * 0.8 : headPx;
	const { shaft, corners } = arrowhead(points, { lengthPx: sizePx, widthPx: sizePx });
	const tip = endOf(points);
	surface.faded(isEarlier ? earlierOpacity : 1, () => {
		surface.lines([toStroke(state === "lost" ? points : shaft)], {
			stroke,
			widthPx,
			...(isDashed && { dash: [7, 5] }),
			...(arrow.isWasted && { dash: [2, 4], widthPx: 2 }),
		});
		if (state === "lost") surface.lines(crossStrokes(tip.x, tip.y, 7), { stroke: palette.bad, widthPx });
		else surface.lines([toStroke(corners)], { fill: stroke }, true);
	});
}

/** A dial that empties. Once it is empty, it has rays like a ringing alarm clock. */
export function paintTimer(
	surface: Surface,
	{ x, y, radius }: Point & { readonly radius: number },
	leftRatio: number,
	stroke: string,
): void {
	// A stroke as wide as the radius, on a circle of half the radius, is a sector.
	const sectorPx = (radius / 2) * fullTurn;
	const dash = [sectorPx * leftRatio, sectorPx];
	surface.circle(x, y, radius, { stroke, widthPx: 2 });
	if (leftRatio === 0) surface.path(raysPath, { x, y, scale: radius }, { stroke, widthPx: 2 });
	else surface.path(ringPath, { x, y, scale: radius / 2 }, { stroke, widthPx: radius, dash });
}

function paintLabel({ surface, palette }: Pen, { lines, box, owner, target }: PlacedLabel, fontPx: number): void {
	const isArrow = "state" in owner;
	const timerRatio = isArrow ? null : owner.timerRatio;
	const stroke = isArrow ? colourOf(owner, palette) : timerRatio === null ? palette.select : palette.warning;
	const centre = centreOf(box);
	surface.lines([[centre.x, centre.y, target.x, target.y]], { stroke, widthPx: 1.5 });
	surface.rect(areaOf(box, fontPx * 0.4), { fill: palette.raised, stroke, widthPx: 1.5 });
	const dialPx = timerRatio === null ? 0 : fontPx * dialWidthEm;
	if (timerRatio !== null)
		paintTimer(surface, { x: box.left + dialPx * 0.65, y: centre.y + 1, radius: fontPx * 0.6 }, timerRatio, stroke);
	for (const [index, line] of lines.entries()) {
		const y = centre.y + fontPx * (0.35 + (index - (lines.length - 1) / 2) * labelLineEm);
		surface.text(line, {
			x: centre.x + dialPx / 2,
			y,
			sizePx: fontPx,
			weight: 600,
			anchor: "middle",
			fill: palette.ink,
		});
	}
}

/** The frame of a node that has changed. It keeps clear of the node's own texts, which can reach beyond its box. */
export function frameAround(node: Box, obstacles: readonly Box[]): Box {
	const own = obstacles.filter((box) => overlapArea(box, node) > overlapArea(box, box) * ownAreaRatioMin);
	return own.map((box) => inflate(box, frameGapPx)).reduce(enclose, inflate(node, 1));
}

export function paintWalkthrough(pen: Pen, backdrop: Backdrop, scene: WalkthroughScene): void {
	const { surface, palette } = pen;
	const { obstacles } = backdrop;
	const { arrows, labels } = layOutWalkthrough(backdrop, scene);
	for (const box of scene.tags.filter(isChange).flatMap(({ node }) => backdrop.nodes.get(node) ?? []))
		surface.rect(areaOf(frameAround(box, obstacles), 12), { stroke: palette.select, widthPx: 3, dash: [7, 4] });
	for (const arrow of arrows) if (arrow.isEarlier) paintMessageArrow(surface, arrow, palette);
	for (const arrow of arrows) if (!arrow.isEarlier) paintMessageArrow(surface, arrow, palette);
	for (const label of labels) paintLabel(pen, label, backdrop.fontPx);
}

const legendTexts = {
	inTransit: "in transit",
	lost: "lost",
	earlier: "earlier message",
	wasted: "wasted call",
} as const;

/** The symbols that need an explanation. An arrow that has arrived explains itself by its label. */
export function walkthroughLegend({ arrows, tags }: WalkthroughScene): readonly LegendEntry[] {
	const points = [
		{ x: -16, y: 0 },
		{ x: 14, y: 0 },
	];
	const arrowEntry = (text: string, sample: Arrow | undefined): readonly LegendEntry[] =>
		sample === undefined
			? []
			: [
					{
						text,
						widthPx: 40,
						paint: (surface, palette) => paintMessageArrow(surface, { ...sample, points }, palette),
					},
				];
	return [
		...arrowEntry(
			legendTexts.earlier,
			arrows.find(({ isEarlier, state }) => isEarlier && state === "delivered"),
		),
		...(["inTransit", "lost"] as const).flatMap((state) =>
			arrowEntry(
				legendTexts[state],
				arrows.findLast((arrow) => arrow.state === state),
			),
		),
		...arrowEntry(
			legendTexts.wasted,
			arrows.findLast(({ isWasted }) => isWasted),
		),
		...(tags.some(isChange) ? [changedEntry] : []),
	];
}
