/** A `Surface` that renders to SVG elements. Pure. */

import { required } from "../shared/errors.ts";
import type { Area, PathPlacement, ShapeStyle, Stroke, Surface, TextStyle } from "./surface.ts";
import { type Attributes, element, escapeXml, svgNumber, svgText } from "./svg.ts";
import { withoutOverrides } from "./text/direction.ts";
import { estimateWidth, type Font, fonts } from "./text/fonts.ts";

const numberAt = (stroke: Stroke, index: number): number => required(stroke[index], "a coordinate");

const regularWeight = 400;

function styleAttributes({ fill, fillOpacity, stroke, strokeOpacity, widthPx, dash }: ShapeStyle): Attributes {
	return {
		fill: fill ?? "none",
		"fill-opacity": fill === undefined || fillOpacity === 1 ? undefined : fillOpacity,
		stroke,
		"stroke-opacity": stroke === undefined || strokeOpacity === 1 ? undefined : strokeOpacity,
		"stroke-width": stroke === undefined ? undefined : widthPx,
		"stroke-dasharray": stroke === undefined ? undefined : dash?.join(" "),
	};
}

export class SvgSurface implements Surface {
	#parts: string[] = [];
	#clipCount = 0;
	readonly #id: string;
	readonly #font: Font;

	/**
	 * @param id prefix that keeps ids unique when a page has several drawings
	 * @param font the font of the element that will contain the markup
	 */
	constructor(id: string, font: Font = fonts.drawing) {
		this.#id = id;
		this.#font = font;
	}

	/** Returns the markup drawn so far and clears it. */
	take(): string {
		const text = this.#parts.join("");
		this.#parts = [];
		return text;
	}

	rect({ x, y, width, height, cornerRadiusPx }: Area, style: ShapeStyle): void {
		if (width > 0 && height > 0)
			this.#parts.push(element("rect", { x, y, width, height, rx: cornerRadiusPx, ...styleAttributes(style) }));
	}

	bars(areas: Stroke, style: ShapeStyle): void {
		let pathData = "";
		for (let i = 0; i + 3 < areas.length; i += 4) {
			const [x, y] = [numberAt(areas, i), numberAt(areas, i + 1)];
			const [width, height] = [numberAt(areas, i + 2), numberAt(areas, i + 3)];
			pathData += `M${svgNumber(x)} ${svgNumber(y)}h${svgNumber(width)}v${svgNumber(height)}h${svgNumber(-width)}Z`;
		}
		if (pathData !== "") this.#parts.push(element("path", { d: pathData, ...styleAttributes(style) }));
	}

	circle(x: number, y: number, radiusPx: number, style: ShapeStyle): void {
		this.#parts.push(element("circle", { cx: x, cy: y, r: radiusPx, ...styleAttributes(style) }));
	}

	lines(strokes: readonly Stroke[], style: ShapeStyle, isClosed = false): void {
		let pathData = "";
		for (const stroke of strokes) {
			for (let i = 0; i + 1 < stroke.length; i += 2)
				pathData += `${i === 0 ? "M" : "L"}${svgNumber(numberAt(stroke, i))} ${svgNumber(numberAt(stroke, i + 1))}`;
			if (isClosed) pathData += "Z";
		}
		if (pathData !== "") this.#parts.push(element("path", { d: pathData, ...styleAttributes(style) }));
	}

	path(data: string, { x, y, scale }: PathPlacement, style: ShapeStyle): void {
		const dash = style.dash?.map((length) => Number(svgNumber(length / scale)));
		this.#parts.push(
			element("path", {
				d: data,
				transform: `translate(${svgNumber(x)} ${svgNumber(y)}) scale(${svgNumber(scale)})`,
				...styleAttributes({ ...style, widthPx: (style.widthPx ?? 1) / scale, ...(dash && { dash }) }),
				"stroke-linejoin": "round",
				"stroke-linecap": dash === undefined ? "round" : undefined,
			}),
		);
	}

	text(text: string, { x, y, sizePx, fill, weight, anchor, isMono }: TextStyle): void {
		this.#parts.push(
			svgText(text, {
				x,
				y,
				size: sizePx,
				fill,
				...(weight === undefined ? {} : { weight }),
				...(anchor === undefined || anchor === "start" ? {} : { anchor }),
				...(isMono === undefined ? {} : { isMono }),
			}),
		);
	}

	widthOf(text: string, { sizePx, weight, isMono }: Pick<TextStyle, "sizePx" | "weight" | "isMono">): number {
		const { regular, bold } = isMono === true ? fonts.mono : this.#font;
		return estimateWidth(text, sizePx, weight !== undefined && weight > regularWeight ? bold : regular);
	}

	clipped({ x, y, width, height }: Area, draw: () => void): void {
		const id = `${this.#id}-clip-${++this.#clipCount}`;
		const inner = this.#capture(draw);
		this.#parts.push(
			element("defs", {}, element("clipPath", { id }, element("rect", { x, y, width, height }))),
			element("g", { "clip-path": `url(#${id})` }, inner),
		);
	}

	faded(opacity: number, draw: () => void): void {
		const inner = this.#capture(draw);
		this.#parts.push(opacity === 1 ? inner : element("g", { opacity }, inner));
	}

	withTitle(title: string, draw: () => void): void {
		const inner = this.#capture(draw);
		if (inner !== "")
			this.#parts.push(element("g", {}, element("title", {}, escapeXml(withoutOverrides(title))), inner));
	}

	/** Returns the markup of `draw` instead of appending it. */
	#capture(draw: () => void): string {
		const outerParts = this.#parts;
		this.#parts = [];
		draw();
		const inner = this.take();
		this.#parts = outerParts;
		return inner;
	}
}

/** What the surface has drawn, as a `data:` URL of an SVG image. */
export function squareImageUrl(surface: SvgSurface, side: number): string {
	// Larger than its view box, so that it stays sharp if it is rasterised before zooming.
	const size = { viewBox: `0 0 ${side} ${side}`, width: side * 4, height: side * 4 };
	const svg = element("svg", { xmlns: "http://www.w3.org/2000/svg", ...size }, surface.take());
	return `data:image/svg+xml,${encodeURIComponent(svg)}`;
}
