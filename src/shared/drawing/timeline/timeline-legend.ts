/** Draws the one-line legend below an exported timeline. Pure. */
import { doubleLineOffsetPx } from "../duplicate-icon.ts";
import { isCopy } from "../flights.ts";
import { drawingLabels } from "../labels.ts";
import { crossStrokes, type ShapeStyle, type Surface, triangle } from "../surface.ts";
import { drawDivergenceSymbol } from "./timeline-frame.ts";
import type { TimelineLayout } from "./timeline-layout.ts";
import type { TimelineScene } from "./timeline-scene.ts";

export const legendHeightPx = 40;
const symbolWidthPx = 32;
const gapPx = 22;
const fontSizePx = 12;

type LegendEntry = readonly [text: string, draw: (x: number, y: number) => void];

export function drawTimelineLegend(surface: Surface, scene: TimelineScene, layout: TimelineLayout): void {
	const { palette, widthPx, bottomPx } = scene;
	const y = bottomPx + 26;
	surface.lines([[20, y - 18, widthPx - 20, y - 18]], { stroke: palette.line, widthPx: 1 });
	let x = 24;
	for (const [text, draw] of legendEntries(surface, scene, layout)) {
		draw(x, y);
		surface.text(text, { x: x + symbolWidthPx, y: y + 4, sizePx: fontSizePx, fill: palette.soft });
		x += symbolWidthPx + surface.widthOf(text, { sizePx: fontSizePx }) + gapPx;
	}
}

function legendEntries(surface: Surface, scene: TimelineScene, layout: TimelineLayout): readonly LegendEntry[] {
	const { palette, density } = scene;
	return [
		...(density !== null ? densityEntries(surface, scene, layout) : eventEntries(surface, scene)),
		[drawingLabels.fault, (x, y) => triangle(surface, x + 12, y, { fill: palette.bad }, 1)],
		[drawingLabels.repair, (x, y) => triangle(surface, x + 12, y, { fill: palette.good }, -1)],
		...(scene.shownUs === null
			? []
			: [
					[
						drawingLabels.cut,
						(x: number, y: number) =>
							surface.lines([[x + 12, y - 9, x + 12, y + 9]], { stroke: palette.select, widthPx: 2.5 }),
					] as const,
				]),
	];
}

function densityEntries(surface: Surface, { palette }: TimelineScene, layout: TimelineLayout): readonly LegendEntry[] {
	return layout.isLogicalTime
		? []
		: [
				[
					drawingLabels.density,
					(x, y) => surface.bars([x, y - 3, 8, 6, x + 9, y - 6, 8, 12], { fill: palette.message }),
				],
			];
}

function eventEntries(
	surface: Surface,
	{ palette, lanes, plan, arrows, divergence }: TimelineScene,
): readonly LegendEntry[] {
	const drawLine = (x: number, y: number, style: ShapeStyle): void =>
		surface.lines([[x, y, x + 24, y]], { widthPx: 1.8, ...style });
	const drawArrowhead = (x: number, y: number, stroke: string): void =>
		surface.lines([[x + 17, y - 4, x + 24, y, x + 17, y + 4]], { stroke, widthPx: 1.8 });
	const drawArrow = (x: number, y: number, style: ShapeStyle & { readonly stroke: string }): void => {
		drawLine(x, y, style);
		drawArrowhead(x, y, style.stroke);
	};
	const entries: LegendEntry[] = [
		[drawingLabels.delivered, (x, y) => drawArrow(x, y, { stroke: palette.message })],
		[
			drawingLabels.lost,
			(x, y) => {
				drawLine(x, y, { stroke: palette.bad, dash: [5, 4] });
				surface.lines(crossStrokes(x + 24, y, 4), { stroke: palette.bad, widthPx: 2 });
			},
		],
		[drawingLabels.inFlight, (x, y) => drawLine(x, y, { stroke: palette.message, dash: [2, 3] })],
		[
			drawingLabels.local,
			(x, y) => surface.circle(x + 12, y, 7, { fill: palette.surface, stroke: palette.soft, widthPx: 1.4 }),
		],
	];
	if (arrows.some(isCopy))
		entries.push([drawingLabels.copy, (x, y) => drawDuplicateSymbol(surface, x, y, palette.message)]);
	if (lanes.nodes.length < plan.nodes.length)
		entries.push([drawingLabels.indirect, (x, y) => drawArrow(x, y, { stroke: palette.quiet, dash: [7, 5] })]);
	if (divergence !== null)
		entries.push([drawingLabels.differs, (x, y) => drawDivergenceSymbol(surface, x + 12, y, palette.message)]);
	return entries;
}

function drawDuplicateSymbol(surface: Surface, x: number, y: number, stroke: string): void {
	for (const side of [doubleLineOffsetPx, -doubleLineOffsetPx])
		surface.lines([[x, y + side, x + 22, y + side]], { stroke, widthPx: 1.5 });
	surface.lines([[x + 17, y - 5, x + 24, y, x + 17, y + 5]], { stroke, widthPx: 1.8 });
}
