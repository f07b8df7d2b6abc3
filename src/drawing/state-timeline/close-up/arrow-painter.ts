/** Paints the arrows of a close-up. Dashes, widths and tips say all that the colours say, for print in grey. Pure. */

import { required } from "../../../shared/errors.ts";
import { arrowhead } from "../../geometry/arrowhead.ts";
import { areaOf, centreOf } from "../../geometry/boxes.ts";
import { distance } from "../../geometry/points.ts";
import type { DrawingPalette } from "../../palette.ts";
import { crossStrokes, type Stroke, type Surface, smallHead, toStroke } from "../../surface.ts";
import { textPx } from "../timeline-style.ts";
import type { ArrowLabel, ArrowLayout } from "./arrow-layout.ts";
import { type ArrowLine, isLost } from "./arrow-lines.ts";
import { labelRowPx } from "./label-placement.ts";

const answerDash = [4, 2.5];
const widthsPx = { line: 1.1, secondStrand: 2.1, halo: 3.2, cross: 1.8 };
const radiiPx = { send: 1.8, inTransit: 2.5, cross: 3.5 };
const baselinePx = 9.5;

const strokeOf = ({ from, to }: ArrowLine): Stroke => [from.x, from.y, to.x, to.y];

function colourOf(line: ArrowLine, palette: DrawingPalette): string {
	const { kind, strand } = line.arrow;
	if (isLost(line) || kind === "refusal") return palette.bad;
	return strand === 1 ? palette.accent : palette[kind];
}

function paintLine(surface: Surface, line: ArrowLine, palette: DrawingPalette): void {
	const { arrow, from, to, fate } = line;
	const stroke = colourOf(line, palette);
	const widthPx = arrow.strand === 1 ? widthsPx.secondStrand : widthsPx.line;
	surface.lines([strokeOf(line)], { stroke, widthPx, ...(arrow.kind !== "message" && { dash: answerDash }) });
	const ring = { fill: palette.surface, stroke, widthPx: widthsPx.line };
	// The dot tells a line that starts at a lane from one that only crosses it.
	if (line.isSentEarlier) surface.circle(from.x, from.y, radiiPx.inTransit, ring);
	else surface.circle(from.x, from.y, radiiPx.send, { fill: stroke });
	if (isLost(line)) {
		surface.lines(crossStrokes(to.x, to.y, radiiPx.cross), { stroke, widthPx: widthsPx.cross });
	} else if (fate === "inTransit") {
		surface.circle(to.x, to.y, radiiPx.inTransit, ring);
	} else if (distance(from, to) >= smallHead.linePxMin) {
		surface.lines([toStroke(arrowhead([from, to], smallHead).corners)], { fill: stroke }, true);
	}
}

function paintLabel(surface: Surface, { box, rows, lines }: ArrowLabel, palette: DrawingPalette): void {
	const fill = colourOf(required(lines[0], "the line of a label"), palette);
	surface.rect(areaOf(box, 2), { fill: palette.surface, fillOpacity: 0.88 });
	for (const [position, row] of rows.entries()) {
		const y = box.top + baselinePx + position * labelRowPx;
		surface.text(row, { x: centreOf(box).x, y, sizePx: textPx, fill, anchor: "middle" });
	}
}

export function paintArrows(surface: Surface, { lines, labels }: ArrowLayout, palette: DrawingPalette): void {
	if (lines.length === 0) return;
	// Keeps a line visible where it crosses a dark band.
	surface.lines(lines.map(strokeOf), { stroke: palette.surface, strokeOpacity: 0.8, widthPx: widthsPx.halo });
	for (const line of lines) paintLine(surface, line, palette);
	for (const label of labels) paintLabel(surface, label, palette);
}
