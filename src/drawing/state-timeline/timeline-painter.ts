/** Paints a laid-out state timeline, on the window's canvas and in exports alike. Pure. */

import { arrowhead } from "../geometry/arrowhead.ts";
import { areaOf, type Box, centreOf } from "../geometry/boxes.ts";
import type { DrawingColour, DrawingPalette } from "../palette.ts";
import { hatchStrokes, type Stroke, type Surface, toStroke } from "../surface.ts";
import { paintArrows } from "./close-up/arrow-painter.ts";
import type { Look, Mark, TextMark } from "./marks.ts";
import { paintPins } from "./pin-row.ts";
import type { StateTimelineLayout } from "./timeline-layout.ts";

interface LookStyle {
	readonly fill: DrawingColour;
	readonly opacity: number;
	readonly stroke?: DrawingColour;
}

/** Tints are opacities, because a page's palette has variables in place of colours. */
const lookStyles: { readonly [look in Look]: LookStyle } = {
	plain: { fill: "faint", opacity: 0.17 },
	leading: { fill: "good", opacity: 1 },
	troubled: { fill: "select", opacity: 0.44, stroke: "warning" },
	leadingTroubled: { fill: "bad", opacity: 1 },
	down: { fill: "surface", opacity: 1, stroke: "bad" },
	paused: { fill: "surface", opacity: 1, stroke: "soft" },
	off: { fill: "surface", opacity: 1 },
	network: { fill: "surface", opacity: 1 },
	command: { fill: "message", opacity: 1 },
	task: { fill: "message", opacity: 0.38 },
	takeover: { fill: "message", opacity: 0.38 },
	shade1: { fill: "message", opacity: 0.16, stroke: "message" },
	shade2: { fill: "surface", opacity: 1, stroke: "message" },
	shade3: { fill: "message", opacity: 0.4, stroke: "message" },
};

/** From the middle of a row of text, relative to its size. */
const baselineRatio = 0.35;
const cornerPx = 3;
const backdropPx = 3;
const dotPx = 1.3;
const dotPitchPx = 4;
const notchPx = 3;
const notchDepthRatio = 0.1;
const pointerHead = { lengthPx: 5, widthPx: 6 };

function paintOutline(surface: Surface, box: Box, palette: DrawingPalette): void {
	surface.rect(areaOf(box, 0), { stroke: palette.bad, widthPx: 1.3, dash: [4, 2] });
}

function paintTexture(surface: Surface, look: Look, box: Box, palette: DrawingPalette): void {
	const { left, right, top, bottom } = box;
	const across = (y: number): Stroke => [left, y, right, y];
	if (look === "network") paintOutline(surface, box, palette);
	if (look === "takeover") surface.rect(areaOf({ ...box, top: (top + bottom) / 2 }, 0), { fill: palette.accent });
	if (look === "off") surface.rect(areaOf(box, 0), { stroke: palette.faint, widthPx: 1, dash: [3, 3] });
	if (look === "down") surface.lines(hatchStrokes(areaOf(box, 0)), { stroke: palette.bad, widthPx: 1 });
	if (look === "paused") {
		const rows = Array.from(
			{ length: Math.floor((bottom - top) / dotPitchPx) },
			(_, row) => top + (row + 0.5) * dotPitchPx,
		);
		surface.lines(rows.map(across), { stroke: palette.soft, widthPx: dotPx, dash: [dotPx, dotPitchPx - dotPx] });
	}
	if (look === "leadingTroubled")
		surface.lines([top, bottom].map(across), {
			stroke: palette.surface,
			widthPx: (bottom - top) * notchDepthRatio * 2,
			dash: [notchPx, notchPx],
		});
}

function paintSwatch(
	surface: Surface,
	{ look, box, isRounded }: Extract<Mark, { kind: "swatch" }>,
	palette: DrawingPalette,
): void {
	const { fill, opacity, stroke } = lookStyles[look];
	const area = areaOf(box, isRounded ? Math.min(cornerPx, (box.right - box.left) / 2) : 0);
	if (opacity < 1) surface.rect(area, { fill: palette.surface });
	surface.rect(area, {
		fill: palette[fill],
		fillOpacity: opacity,
		...(stroke && { stroke: palette[stroke], widthPx: 0.8 }),
	});
	paintTexture(surface, look, box, palette);
}

function paintText(
	surface: Surface,
	{ text, box, anchor, colour, sizePx, isBold, hasBackdrop }: TextMark,
	palette: DrawingPalette,
): void {
	const centre = centreOf(box);
	if (hasBackdrop)
		surface.rect(areaOf({ ...box, left: box.left - backdropPx, right: box.right + backdropPx }, 0), {
			fill: palette.surface,
		});
	const x = { start: box.left, middle: centre.x, end: box.right }[anchor];
	surface.text(text, {
		x,
		y: centre.y + baselineRatio * sizePx,
		sizePx,
		fill: palette[colour],
		anchor,
		...(isBold && { weight: 700 }),
	});
}

function paintMark(surface: Surface, mark: Mark, palette: DrawingPalette): void {
	switch (mark.kind) {
		case "text":
			paintText(surface, mark, palette);
			return;
		case "swatch":
			paintSwatch(surface, mark, palette);
			return;
		case "outline":
			paintOutline(surface, mark.box, palette);
			return;
		case "bars": {
			const areas = mark.boxes.flatMap(({ left, top, right, bottom }) => [left, top, right - left, bottom - top]);
			surface.bars(areas, { fill: palette[mark.colour], fillOpacity: mark.opacity });
			return;
		}
		case "lines":
			surface.lines(mark.strokes, {
				stroke: palette[mark.colour],
				widthPx: mark.widthPx,
				...(mark.dash && { dash: mark.dash }),
			});
			return;
		case "pointer": {
			const { x, y } = mark.tip;
			const { corners } = arrowhead([mark.tip, { x, y: y + 1 }], pointerHead);
			surface.lines([toStroke(corners)], { fill: palette.ink }, true);
			return;
		}
		case "badge": {
			const { box, isRound, isBad } = mark;
			const colours = isBad
				? { fill: palette.bad, stroke: palette.bad }
				: { fill: palette.surface, stroke: palette.ink };
			surface.rect(areaOf(box, isRound ? (box.right - box.left) / 2 : 1), { ...colours, widthPx: 1 });
			return;
		}
	}
}

export function paintMarks(surface: Surface, marks: readonly Mark[], palette: DrawingPalette): void {
	for (const mark of marks) paintMark(surface, mark, palette);
}

/** On a background of `palette.surface`. */
export function paintStateTimeline(surface: Surface, layout: StateTimelineLayout, palette: DrawingPalette): void {
	paintMarks(surface, layout.marks, palette);
	paintArrows(surface, layout.arrows, palette);
	paintPins(surface, layout, palette);
}
