/** Canvas helpers: sizing for the device pixel ratio, and cached text measurement. */
import { textScale } from "../state/text-size.ts";

export interface CanvasSize {
	readonly width: number;
	readonly height: number;
	/** CSS pixels per drawing unit. */
	readonly scale?: number;
}

/** The canvas size in units that scale with the text size, for drawings with fixed dimensions. */
export function scaledCanvasSize({ clientWidth, clientHeight }: HTMLCanvasElement): Required<CanvasSize> {
	const scale = textScale();
	return { width: clientWidth / scale, height: clientHeight / scale, scale };
}

/**
 * Resizes and clears the canvas.
 * @param columns the only part to clear and to draw in, in drawing units; the size must not have changed
 * @returns its context, scaled to drawing units; null if unavailable
 */
export function prepareCanvas(
	canvas: HTMLCanvasElement,
	size: CanvasSize,
	columns?: { readonly fromX: number; readonly toX: number },
): CanvasRenderingContext2D | null {
	const ratio = window.devicePixelRatio * (size.scale ?? 1);
	const width = Math.round(size.width * ratio);
	const height = Math.round(size.height * ratio);
	if (canvas.width !== width || canvas.height !== height) {
		canvas.width = width;
		canvas.height = height;
	}
	const context = canvas.getContext("2d");
	if (context === null) return null;
	// Removes the previous frame's clip.
	context.restore();
	context.save();
	// In whole device pixels, or the edges would show.
	const left = columns === undefined ? 0 : Math.floor(columns.fromX * ratio);
	const right = columns === undefined ? width : Math.ceil(columns.toX * ratio);
	if (columns !== undefined) {
		context.beginPath();
		context.rect(left, 0, right - left, height);
		context.clip();
	}
	context.clearRect(left, 0, right - left, height);
	context.scale(ratio, ratio);
	return context;
}

export { sansFont } from "./fonts.ts";

const widthCache = new Map<string, number>();
const cacheSizeMax = 4_000;
let measureContext: CanvasRenderingContext2D | null = null;

/** Text width in pixels. Cached, because measuring is slow and labels repeat. */
export function measureTextWidth(text: string, font: string): number {
	const key = `${font}|${text}`;
	const cached = widthCache.get(key);
	if (cached !== undefined) return cached;
	measureContext ??= document.createElement("canvas").getContext("2d");
	if (measureContext === null) return text.length * 8;
	if (widthCache.size > cacheSizeMax) widthCache.clear();
	measureContext.font = font;
	const { width } = measureContext.measureText(text);
	widthCache.set(key, width);
	return width;
}

const descentCache = new Map<string, number>();

/** From the baseline of a text to its `bottom`, in pixels. Browsers differ in where they put that. */
export function measureDescent(font: string): number {
	const cached = descentCache.get(font);
	if (cached !== undefined) return cached;
	measureContext ??= document.createElement("canvas").getContext("2d");
	const context = measureContext;
	if (context === null) return 0;
	context.font = font;
	const ascentFrom = (baseline: CanvasTextBaseline): number => {
		context.textBaseline = baseline;
		return context.measureText("x").actualBoundingBoxAscent;
	};
	const descent = ascentFrom("bottom") - ascentFrom("alphabetic");
	descentCache.set(font, descent);
	return descent;
}
