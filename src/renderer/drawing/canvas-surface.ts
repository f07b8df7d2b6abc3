/**
 * Canvas implementation of `Surface`. Unlike the SVG one, it measures text instead of estimating it. Only `path` needs
 * the DOM.
 */
import type { Area, FillStyle, PathPlacement, ShapeStyle, Stroke, Surface, TextStyle } from "../../drawing/surface.ts";
import { withoutOverrides } from "../../drawing/text/direction.ts";
import { monoFont, sansFont } from "./fonts.ts";

type FontStyle = Pick<TextStyle, "sizePx" | "weight" | "isMono">;

function toCssFont({ sizePx, weight = 400, isMono = false }: FontStyle): string {
	return `${weight} ${sizePx}px ${isMono ? monoFont : sansFont}`;
}

const alignments = { start: "left", middle: "center", end: "right" } as const;
const noDash: readonly number[] = [];
const parsedPaths = new Map<string, Path2D>();

/** The subset of `CanvasRenderingContext2D` that is used. */
export interface CanvasContext {
	fillStyle: unknown;
	strokeStyle: unknown;
	globalAlpha: number;
	globalCompositeOperation?: string;
	lineWidth: number;
	lineCap: string;
	lineJoin: string;
	font: string;
	textAlign: "left" | "center" | "right" | "start" | "end";
	textBaseline: string;
	beginPath(): void;
	closePath(): void;
	moveTo(x: number, y: number): void;
	lineTo(x: number, y: number): void;
	rect(x: number, y: number, width: number, height: number): void;
	fillRect(x: number, y: number, width: number, height: number): void;
	roundRect(x: number, y: number, width: number, height: number, radius: number): void;
	arc(x: number, y: number, radius: number, from: number, to: number): void;
	setLineDash(dash: number[]): void;
	fill(path?: Path2D): void;
	stroke(path?: Path2D): void;
	translate(x: number, y: number): void;
	scale(x: number, y: number): void;
	fillText(text: string, x: number, y: number): void;
	save(): void;
	restore(): void;
	clip(): void;
}

export class CanvasSurface implements Surface {
	readonly #context: CanvasContext;
	readonly #measureText: (text: string, font: string) => number;
	#opacity = 1;

	constructor(context: CanvasContext, measureText: (text: string, font: string) => number) {
		this.#context = context;
		this.#measureText = measureText;
		context.textBaseline = "alphabetic";
	}

	rect({ x, y, width, height, cornerRadiusPx }: Area, style: ShapeStyle): void {
		if (width <= 0 || height <= 0) return;
		this.#context.beginPath();
		if (cornerRadiusPx === undefined) this.#context.rect(x, y, width, height);
		else this.#context.roundRect(x, y, width, height, cornerRadiusPx);
		this.#paintPath(style);
	}

	/** One path of many rectangles takes four times as long to rasterise in software. */
	bars(areas: Stroke, { fill, fillOpacity = 1 }: FillStyle): void {
		const context = this.#context;
		context.fillStyle = fill;
		context.globalAlpha = fillOpacity * this.#opacity;
		for (let i = 0; i + 3 < areas.length; i += 4)
			context.fillRect(areas[i] as number, areas[i + 1] as number, areas[i + 2] as number, areas[i + 3] as number);
		context.globalAlpha = this.#opacity;
	}

	circle(x: number, y: number, radiusPx: number, style: ShapeStyle): void {
		this.#context.beginPath();
		this.#context.arc(x, y, radiusPx, 0, Math.PI * 2);
		this.#paintPath(style);
	}

	lines(strokes: readonly Stroke[], style: ShapeStyle, isClosed = false): void {
		const context = this.#context;
		context.beginPath();
		for (const stroke of strokes) {
			context.moveTo(stroke[0] as number, stroke[1] as number);
			for (let i = 2; i + 1 < stroke.length; i += 2) context.lineTo(stroke[i] as number, stroke[i + 1] as number);
			if (isClosed) context.closePath();
		}
		this.#paintPath(style);
	}

	path(data: string, { x, y, scale }: PathPlacement, style: ShapeStyle): void {
		const context = this.#context;
		const path = parsedPaths.get(data) ?? new Path2D(data);
		parsedPaths.set(data, path);
		context.save();
		context.translate(x, y);
		context.scale(scale, scale);
		context.lineJoin = "round";
		context.lineCap = style.dash === undefined ? "round" : "butt";
		this.#paintPath(
			{ ...style, widthPx: (style.widthPx ?? 1) / scale, dash: style.dash?.map((length) => length / scale) ?? noDash },
			path,
		);
		context.restore();
	}

	text(text: string, style: TextStyle): void {
		const context = this.#context;
		context.font = toCssFont(style);
		context.textAlign = alignments[style.anchor ?? "start"];
		context.fillStyle = style.fill;
		context.fillText(withoutOverrides(text), style.x, style.y);
	}

	widthOf(text: string, style: FontStyle): number {
		return this.#measureText(text, toCssFont(style));
	}

	clipped({ x, y, width, height }: Area, draw: () => void): void {
		const context = this.#context;
		context.save();
		context.beginPath();
		context.rect(x, y, width, height);
		context.clip();
		draw();
		context.restore();
	}

	faded(opacity: number, draw: () => void): void {
		const outerOpacity = this.#opacity;
		this.#context.globalAlpha = this.#opacity = outerOpacity * opacity;
		draw();
		this.#context.globalAlpha = this.#opacity = outerOpacity;
	}

	/** Clears whatever `draw` would cover. */
	erased(draw: () => void): void {
		this.#context.globalCompositeOperation = "destination-out";
		draw();
		this.#context.globalCompositeOperation = "source-over";
	}

	/** A canvas has no accessible names; the page provides the text separately. */
	withTitle(_label: string, draw: () => void): void {
		draw();
	}

	/** Fills and strokes `path`, or else the current path. */
	#paintPath(
		{ fill, fillOpacity = 1, stroke, strokeOpacity = 1, widthPx = 1, dash = noDash }: ShapeStyle,
		...path: [Path2D] | []
	): void {
		const context = this.#context;
		if (fill !== undefined) {
			context.fillStyle = fill;
			context.globalAlpha = fillOpacity * this.#opacity;
			context.fill(...path);
		}
		if (stroke !== undefined) {
			context.strokeStyle = stroke;
			context.globalAlpha = strokeOpacity * this.#opacity;
			context.lineWidth = widthPx;
			context.setLineDash(dash as number[]);
			context.stroke(...path);
		}
		context.globalAlpha = this.#opacity;
	}
}
