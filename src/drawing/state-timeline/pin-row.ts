/** The row of a state timeline, just above its axis, that has the pins of the user's notes. Pure. */

import { type DiagramPin, drawPin, pinHeightPx, placePins } from "../note-pin.ts";
import type { DrawingPalette } from "../palette.ts";
import type { Surface } from "../surface.ts";
import type { TimeAxis } from "./time-axis.ts";

const stemPx = 3;
const pitchPx = 17;

export const pinRowPx = pinHeightPx + stemPx + 1;

export interface PinRow {
	/** Ascending, and within the range of the axis. */
	readonly pins: readonly DiagramPin[];
	readonly axis: TimeAxis;
	readonly axisTopPx: number;
}

export function paintPins(surface: Surface, { pins, axis, axisTopPx }: PinRow, palette: DrawingPalette): void {
	const tipY = axisTopPx - stemPx;
	for (const { x, notes } of placePins(pins, ({ atUs }) => axis.xOf(atUs), { pitchPx, rightPx: axis.rightPx })) {
		const [{ atUs, label }] = notes;
		surface.lines([[x, tipY, axis.xOf(atUs), axisTopPx]], { stroke: palette.accent, widthPx: 1.5 });
		drawPin({ surface, palette }, x, tipY, notes.length > 1 ? `${label}+` : label);
	}
}
