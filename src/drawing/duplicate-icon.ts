/**
 * Geometry that marks a duplicated message: the corner of a second sheet shows behind the message's icon. The unit is
 * half an envelope's width, as for all message icons. Pure.
 */
import type { Point } from "./geometry/points.ts";

/** The visible part of the second sheet, relative to the icon's centre; y points down. */
export const duplicateSheetOutline: readonly Point[] = [
	{ x: -0.42, y: -0.6 },
	{ x: -0.42, y: -1.3 },
	{ x: 1.6, y: -1.3 },
	{ x: 1.6, y: 0.28 },
	{ x: 0.8, y: 0.28 },
];

/** Stroke width in icon units, and its minimum in pixels. */
export const duplicateSheetStroke = { ratio: 0.26, px: 1.7 };

/** On the timeline a duplicate is a double arrow; this is each line's offset from the centre. */
export const doubleLineOffsetPx = 2;
