/** The row of a state timeline, just above its axis, that has the pins of the user's notes. Pure. */

import { required } from "../../shared/errors.ts";
import { type DiagramPin, drawPin, pinHeightPx } from "../note-pin.ts";
import type { DrawingPalette } from "../palette.ts";
import type { Surface } from "../surface.ts";
import { spread } from "./point-marks.ts";
import type { TimeAxis } from "./time-axis.ts";

const stemPx = 3;
/** More pins than this do not fit side by side. */
const spreadPinsMax = 30;

export const pinRowPx = pinHeightPx + stemPx + 1;

export interface PinRow {
	/** Ascending, and within the range of the axis. */
	readonly pins: readonly DiagramPin[];
	readonly axis: TimeAxis;
	readonly axisTopPx: number;
}

export function paintPins(surface: Surface, { pins, axis, axisTopPx }: PinRow, palette: DrawingPalette): void {
	const timeXs = pins.map(({ atUs }) => axis.xOf(atUs));
	const xs = pins.length > spreadPinsMax ? timeXs : spread(timeXs, axis.rightPx);
	const tipY = axisTopPx - stemPx;
	for (const [position, { atUs, label }] of pins.entries()) {
		const x = required(xs[position], "an x");
		surface.lines([[x, tipY, axis.xOf(atUs), axisTopPx]], { stroke: palette.accent, widthPx: 1.5 });
		drawPin({ surface, palette }, x, tipY, label);
	}
}
