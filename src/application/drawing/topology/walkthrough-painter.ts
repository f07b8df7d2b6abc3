/** Paints the arrows, timers and labels of a lesson's walkthrough over a topology, and lists their symbols. Pure. */
import { areaOf, centreOf } from "../boxes.ts";
import { distance, type Point } from "../message-path.ts";
import type { DrawingPalette } from "../palette.ts";
import { crossStrokes, type Surface } from "../surface.ts";
import type { LegendEntry } from "./legend.ts";
import type { Painter } from "./node-painter.ts";
import { type Arrow, layOutWalkthrough, type PlacedArrow, type WalkthroughScene } from "./walkthrough-layout.ts";

const earlierOpacity = 0.3;
const headPx = 13;
const fullTurn = 6.2832;
/** A unit circle, clockwise from its top. */
const ringPath = "M0-1A1 1 0 0 1 0 1A1 1 0 0 1 0-1";
const raysPath = "M-.84-.7l-.14-.11M-.46-1l-.08-.16M.46-1l.08-.16M.84-.7l.14-.11";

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

/** A ring that empties. Once it is empty, it has rays like a ringing alarm clock. */
function paintTimer(
	surface: Surface,
	{ x, y, radius }: Point & { readonly radius: number },
	leftRatio: number,
	stroke: string,
): void {
	const placement = { x, y, scale: radius };
	const lengthPx = radius * fullTurn;
	surface.circle(x, y, radius, { stroke, widthPx: 1.5 });
	if (leftRatio === 0) surface.path(raysPath, placement, { stroke, widthPx: 2.5 });
	else
		surface.path(ringPath, placement, {
			stroke,
			widthPx: Math.min(6, radius / 2),
			dash: [lengthPx * leftRatio, lengthPx],
		});
}

export function paintWalkthrough({ surface, palette, layout }: Painter, scene: WalkthroughScene): void {
	const { arrows, labels, fontPx } = layOutWalkthrough(layout, scene);
	for (const { node, timerRatio } of scene.tags) {
		const vertex = layout.vertices[node];
		if (vertex !== undefined && timerRatio !== null)
			paintTimer(surface, { ...vertex, radius: vertex.radius * 1.42 }, timerRatio, palette.warning);
	}
	for (const arrow of arrows) if (arrow.isEarlier) paintArrow(surface, arrow, palette);
	for (const arrow of arrows) if (!arrow.isEarlier) paintArrow(surface, arrow, palette);
	for (const { text, box, owner } of labels) {
		const stroke =
			"state" in owner ? colourOf(owner, palette) : owner.timerRatio === null ? palette.select : palette.warning;
		const { x, y } = centreOf(box);
		surface.rect(areaOf(box, fontPx * 0.4), { fill: palette.raised, stroke, widthPx: 1.5 });
		surface.text(text, { x, y: y + fontPx * 0.35, sizePx: fontPx, weight: 600, anchor: "middle", fill: palette.ink });
	}
}

const legendTexts = { inTransit: "on its way", lost: "lost", earlier: "earlier message", timer: "timer" } as const;

/** The symbols that need an explanation. An arrow that has arrived explains itself by its label. */
export function walkthroughLegend({ arrows, tags }: WalkthroughScene): readonly LegendEntry[] {
	const points = [
		{ x: -16, y: 0 },
		{ x: 14, y: 0 },
	];
	const arrowEntry = (text: string, sample: Arrow | undefined): readonly LegendEntry[] =>
		sample === undefined
			? []
			: [{ text, widthPx: 40, paint: (surface, palette) => paintArrow(surface, { ...sample, points }, palette) }];
	const timer: LegendEntry = {
		text: legendTexts.timer,
		widthPx: 22,
		paint: (surface, palette) => paintTimer(surface, { x: 0, y: 0, radius: 7 }, 0.7, palette.warning),
	};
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
		...(tags.some(({ timerRatio }) => timerRatio !== null) ? [timer] : []),
	];
}
