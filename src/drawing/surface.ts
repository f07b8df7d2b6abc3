/**
 * The drawing interface of the timeline and the topology, implemented for the window's canvas and for SVG so that one
 * renderer serves both. Also has composite shapes. Pure.
 */
import type { Point } from "./geometry/points.ts";
import type { Measure } from "./text/fonts.ts";

export interface ShapeStyle {
	readonly fill?: string;
	/** 0..1, like all opacities. */
	readonly fillOpacity?: number;
	readonly stroke?: string;
	readonly strokeOpacity?: number;
	readonly widthPx?: number;
	readonly dash?: readonly number[];
}

export interface Area {
	readonly x: number;
	readonly y: number;
	readonly width: number;
	readonly height: number;
	readonly cornerRadiusPx?: number;
}

/** A polyline as flat coordinates: x0, y0, x1, y1, ... */
export type Stroke = readonly number[];

export const toStroke = (points: readonly Point[]): Stroke => points.flatMap(({ x, y }) => [x, y]);

export interface TextStyle {
	readonly x: number;
	readonly y: number;
	readonly sizePx: number;
	readonly fill: string;
	readonly weight?: number;
	readonly anchor?: "start" | "middle" | "end";
	readonly isMono?: boolean;
}

/** Moves a path's origin to `x`, `y` and scales it. Stroke widths and dashes are not scaled. */
export interface PathPlacement {
	readonly x: number;
	readonly y: number;
	readonly scale: number;
}

export type FillStyle = Pick<ShapeStyle, "fillOpacity"> & { readonly fill: string };

export interface Surface {
	rect(area: Area, style: ShapeStyle): void;
	/** Draws many rectangles in one call. `areas` is flat: x, y, width and height of each. */
	bars(areas: Stroke, style: FillStyle): void;
	circle(x: number, y: number, radiusPx: number, style: ShapeStyle): void;
	lines(strokes: readonly Stroke[], style: ShapeStyle, isClosed?: boolean): void;
	/** Draws SVG path data with round joins. The data must be a constant, because surfaces may cache it. */
	path(data: string, placement: PathPlacement, style: ShapeStyle): void;
	text(text: string, style: TextStyle): void;
	widthOf(text: string, style: Pick<TextStyle, "sizePx" | "weight" | "isMono">): number;
	clipped(area: Area, draw: () => void): void;
	/** Multiplies the opacity of everything that `draw` draws. */
	faded(opacity: number, draw: () => void): void;
	/** Attaches a title (tooltip) to everything that `draw` draws, if the surface supports it. */
	withTitle(title: string, draw: () => void): void;
}

export function triangle(surface: Surface, x: number, y: number, style: ShapeStyle, direction: 1 | -1): void {
	surface.lines([[x, y - 7 * direction, x + 7, y + 6 * direction, x - 7, y + 6 * direction]], style, true);
}

export function diamond(surface: Surface, x: number, y: number, radiusPx: number, style: ShapeStyle): void {
	surface.lines([[x, y - radiusPx, x + radiusPx, y, x, y + radiusPx, x - radiusPx, y]], style, true);
}

export function crossStrokes(x: number, y: number, radiusPx: number): readonly Stroke[] {
	return [
		[x - radiusPx, y - radiusPx, x + radiusPx, y + radiusPx],
		[x - radiusPx, y + radiusPx, x + radiusPx, y - radiusPx],
	];
}

/** The head of a thin line: a message in a timeline, or a link. A line shorter than `linePxMin` has no room for it. */
export const smallHead = { lengthPx: 8.5, widthPx: 7.65, linePxMin: 6 };

/** Draws text on a background rectangle, so that it stays legible over lines. */
export function textWithBackground(
	surface: Surface,
	text: string,
	style: TextStyle,
	background: string,
	opacity = 1,
): void {
	const width = surface.widthOf(text, style);
	const left = style.x - (style.anchor === "middle" ? width / 2 : style.anchor === "end" ? width : 0);
	surface.rect(
		{ x: left - 2, y: style.y - style.sizePx * 0.88, width: width + 4, height: style.sizePx * 1.14 },
		{ fill: background, fillOpacity: opacity },
	);
	surface.text(text, style);
}

export function measureOn(surface: Pick<Surface, "widthOf">, style: Parameters<Surface["widthOf"]>[1]): Measure {
	return (text) => surface.widthOf(text, style);
}

const hatchPx = 8;

/**
 * Diagonal hatching clipped to the area. The lines are aligned to the surface, so they stay fixed while the area moves.
 */
export function hatchStrokes({ x, y, width, height }: Area): readonly Stroke[] {
	const strokes: Stroke[] = [];
	const right = x + width;
	for (
		let startX = Math.floor(x / hatchPx) * hatchPx - Math.ceil(height / hatchPx) * hatchPx;
		startX < right;
		startX += hatchPx
	) {
		const startOffset = Math.max(0, x - startX);
		const endOffset = Math.min(height, right - startX);
		if (endOffset > startOffset)
			strokes.push([startX + startOffset, y + height - startOffset, startX + endOffset, y + height - endOffset]);
	}
	return strokes;
}
