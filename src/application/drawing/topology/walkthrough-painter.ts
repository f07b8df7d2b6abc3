/** Paints the arrows, timers and labels of a lesson's walkthrough over a topology, and lists their symbols. Pure. */
import { areaOf, centreOf } from "../boxes.ts";
import { distance, interpolate, type Point } from "../message-path.ts";
import type { DrawingPalette } from "../palette.ts";
import { crossStrokes, type Surface } from "../surface.ts";
import type { LegendEntry } from "./legend.ts";
import type { Painter } from "./node-painter.ts";
import {
	type Arrow,
	dialWidthEm,
	labelLineEm,
	layOutWalkthrough,
	type PlacedArrow,
	type PlacedLabel,
	type WalkthroughScene,
} from "./walkthrough-layout.ts";

const earlierOpacity = 0.3;
const headPx = 13;
const fullTurn = 6.2832;
/** A unit circle, clockwise from its top. */
const ringPath = "M0-1A1 1 0 0 1 0 1A1 1 0 0 1 0-1";
const raysPath = "M-.8-.8l-.45-.45M.8-.8l.45-.45M0-1.1v-.4";

const colourOf = ({ state, isReply }: Arrow, palette: DrawingPalette): string =>
	state === "lost" ? palette.bad : isReply ? palette.reply : palette.message;

function paintArrow(surface: Surface, arrow: PlacedArrow, palette: DrawingPalette): void {
	const { points, state, isEarlier } = arrow;
	const stroke = colourOf(arrow, palette);
	const widthPx = isEarlier ? 2 : 3;
	const tip = points.at(-1) as Point;
	const tail = points.at(-2) as Point;
	const scale = (isEarlier ? headPx * 0.8 : headPx) / Math.max(0.01, distance(tail, tip));
	const along = { x: (tip.x - tail.x) * scale, y: (tip.y - tail.y) * scale };
	const base = { x: tip.x - along.x, y: tip.y - along.y };
	const shaft = state === "lost" ? points : [...points.filter((point) => distance(point, tip) > headPx), base];
	surface.faded(isEarlier ? earlierOpacity : 1, () => {
		surface.lines([shaft.flatMap(({ x, y }) => [x, y])], {
			stroke,
			widthPx,
			...(state === "inTransit" && { dash: [7, 5] }),
		});
		const head = [tip.x, tip.y, base.x - along.y / 2, base.y + along.x / 2, base.x + along.y / 2, base.y - along.x / 2];
		if (state === "lost") surface.lines(crossStrokes(tip.x, tip.y, 7), { stroke, widthPx });
		else surface.lines([head], { fill: stroke }, true);
	});
}

/** A dial that empties. Once it is empty, it has rays like a ringing alarm clock. */
function paintTimer(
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

function paintLabel({ surface, palette, layout }: Painter, { lines, box, owner }: PlacedLabel, fontPx: number): void {
	const isArrow = "state" in owner;
	const timerRatio = isArrow ? null : owner.timerRatio;
	const stroke = isArrow ? colourOf(owner, palette) : timerRatio === null ? palette.select : palette.warning;
	const centre = centreOf(box);
	const vertex = isArrow ? undefined : layout.vertices[owner.node];
	if (vertex !== undefined) {
		const end = interpolate(vertex, centre, Math.min(1, (vertex.radius * 1.1) / distance(vertex, centre)));
		surface.lines([[centre.x, centre.y, end.x, end.y]], { stroke, widthPx: 2 });
	}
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

export function paintWalkthrough(painter: Painter, scene: WalkthroughScene): void {
	const { surface, palette, layout } = painter;
	const { arrows, labels, fontPx } = layOutWalkthrough(layout, scene);
	for (const arrow of arrows) if (arrow.isEarlier) paintArrow(surface, arrow, palette);
	for (const arrow of arrows) if (!arrow.isEarlier) paintArrow(surface, arrow, palette);
	for (const label of labels) paintLabel(painter, label, fontPx);
}

const legendTexts = { inTransit: "in transit", lost: "lost", earlier: "earlier message" } as const;

/** The symbols that need an explanation. An arrow that has arrived explains itself by its label. */
export function walkthroughLegend({ arrows }: WalkthroughScene): readonly LegendEntry[] {
	const points = [
		{ x: -16, y: 0 },
		{ x: 14, y: 0 },
	];
	const arrowEntry = (text: string, sample: Arrow | undefined): readonly LegendEntry[] =>
		sample === undefined
			? []
			: [{ text, widthPx: 40, paint: (surface, palette) => paintArrow(surface, { ...sample, points }, palette) }];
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
	];
}
