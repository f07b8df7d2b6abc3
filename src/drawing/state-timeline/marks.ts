/** The marks that a laid-out timeline consists of. They name their colours, so one layout serves both themes. Pure. */
import type { Plan } from "../../shared/plan/plan.ts";
import type { Activity } from "../../shared/view/view.ts";
import type { Box } from "../geometry/boxes.ts";
import type { Point } from "../geometry/points.ts";
import type { DrawingColour } from "../palette.ts";
import type { Stroke } from "../surface.ts";
import type { TimeAxis } from "./time-axis.ts";
import type { TimeSpan } from "./timeline-data.ts";
import { type MeasureText, textPx, windowTextPx } from "./timeline-style.ts";

/** For the words of programs, whose meaning is unknown. */
export const shades = ["shade1", "shade2", "shade3"] as const;

/** They differ in lightness, outline or texture, and so can be told apart in grey. */
export type Look =
	| "plain"
	| "leading"
	| "troubled"
	| "leadingTroubled"
	| "down"
	| "paused"
	| "off"
	| "network"
	| Activity["kind"]
	| (typeof shades)[number];

export interface TextMark {
	readonly kind: "text";
	readonly text: string;
	readonly box: Box;
	readonly anchor: "start" | "middle" | "end";
	readonly colour: DrawingColour;
	readonly sizePx: number;
	readonly isBold: boolean;
	/** Covers the lines and textures behind it. */
	readonly hasBackdrop: boolean;
}

export type Mark =
	| TextMark
	| { readonly kind: "swatch"; readonly look: Look; readonly box: Box; readonly isRounded?: boolean }
	| { readonly kind: "outline"; readonly box: Box }
	| { readonly kind: "bars"; readonly boxes: readonly Box[]; readonly colour: DrawingColour; readonly opacity: number }
	| {
			readonly kind: "lines";
			readonly strokes: readonly Stroke[];
			readonly colour: DrawingColour;
			readonly widthPx: number;
			readonly dash?: readonly number[];
	  }
	| { readonly kind: "pointer"; readonly tip: Point }
	| { readonly kind: "badge"; readonly box: Box; readonly isRound: boolean; readonly isBad: boolean };

export interface PlacedBand extends TimeSpan {
	readonly box: Box;
	readonly look: Look;
	/** Its longest wording, whether or not that is drawn. */
	readonly text: string;
	readonly isLabelled: boolean;
	/** The nodes whose tasks it has taken over. */
	readonly takenFrom?: readonly number[];
}

export interface PlacedLane {
	readonly name: string;
	/** Empty for the rows of the network and the cluster. */
	readonly nodes: readonly number[];
	readonly box: Box;
	readonly bands: readonly PlacedBand[];
}

/** What all parts of a layout share. */
export interface Sheet {
	readonly plan: Plan;
	readonly axis: TimeAxis;
	readonly widthPx: number;
	/** For text of the sheet's size. */
	readonly measure: MeasureText;
	/** Only the window has them. Its text is also larger than that of print. */
	readonly columns?: NameColumns | undefined;
}

/** Left of the plot: the titles of the groups, the nodes' symbols, and their names. */
export interface NameColumns {
	readonly titleLeftPx: number;
	readonly symbolLeftPx: number;
	readonly nameLeftPx: number;
}

export const textPxOf = ({ columns }: Pick<Sheet, "columns">): number =>
	columns === undefined ? textPx : windowTextPx;

/** A part of the picture, across its whole width. */
export interface Section {
	readonly marks: readonly Mark[];
	readonly bottomPx: number;
}

/** `y` is the middle of the row. */
type TextOptions = Point & Partial<Pick<TextMark, "anchor" | "colour" | "isBold" | "hasBackdrop">>;

const anchorRatios = { start: 0, middle: 0.5, end: 1 } as const;

export function placeText(sheet: Pick<Sheet, "measure" | "columns">, text: string, options: TextOptions): TextMark {
	const { x, y, anchor = "start", colour = "soft", isBold = false, hasBackdrop = false } = options;
	const widthPx = sheet.measure(text, isBold);
	const sizePx = textPxOf(sheet);
	const left = x - widthPx * anchorRatios[anchor];
	const box = { left, right: left + widthPx, top: y - sizePx / 2, bottom: y + sizePx / 2 };
	return { kind: "text", text, box, anchor, colour, sizePx, isBold, hasBackdrop };
}

/** Between the names of the rows and the plot. */
export const nameGapPx = 8;
export const marginPx = 2;

export const nameRoomPx = ({ axis }: Sheet): number => axis.leftPx - nameGapPx - marginPx;

export function placeRowName(sheet: Sheet, text: string, options: Omit<TextOptions, "x">): TextMark {
	return placeText(sheet, text, { ...options, x: sheet.axis.leftPx - nameGapPx, anchor: "end" });
}

/** So that a state of a few milliseconds still shows. */
const bandPxMin = 3;

export function boxOfSpan(axis: TimeAxis, span: TimeSpan, { top, bottom }: Pick<Box, "top" | "bottom">): Box {
	const left = Math.min(axis.xOf(span.fromUs), axis.rightPx - bandPxMin);
	return { left, right: Math.max(axis.xOf(span.toUs), left + bandPxMin), top, bottom };
}

export const spanPx = (axis: TimeAxis, { fromUs, toUs }: TimeSpan): number => axis.xOf(toUs) - axis.xOf(fromUs);
