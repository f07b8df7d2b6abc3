/**
 * Builds SVG markup, with escaped attributes and text, and numbers rounded to two decimals. For any node names, the
 * result is a well-formed document without scripts, styles or links. Pure.
 */
import type { Plan } from "../shared/plan/plan.ts";
import type { Point } from "./geometry/points.ts";
import { withoutOverrides } from "./text/direction.ts";
import { truncate } from "./text/fit.ts";
import { fonts, measureIn } from "./text/fonts.ts";

export type Attributes = { readonly [name: string]: string | number | undefined };

/** Characters that XML forbids even when escaped, including lone surrogates. */
const forbiddenCharacters = /[^\t\n\r\P{Cc}]|[\p{Cs}\ufffe\uffff]/gu;
const escapes: { readonly [character: string]: string } = {
	"&": "&amp;",
	"<": "&lt;",
	">": "&gt;",
	'"': "&quot;",
	"'": "&#39;",
};

/** Replaces characters that XML forbids. */
export function sanitiseXmlText(text: string): string {
	return text.replace(forbiddenCharacters, "□");
}

export function escapeXml(text: string): string {
	return sanitiseXmlText(text).replace(/[&<>"']/g, (character) => escapes[character] ?? character);
}

export function svgNumber(value: number): string {
	return String(Math.round(value * 100) / 100 + 0);
}

/** @param children markup that is already escaped */
export function element(name: string, attributes: Attributes, ...children: readonly string[]): string {
	let text = `<${name}`;
	for (const [key, value] of Object.entries(attributes)) {
		if (value !== undefined) text += ` ${key}="${typeof value === "number" ? svgNumber(value) : escapeXml(value)}"`;
	}
	return children.length === 0 ? `${text}/>` : `${text}>${children.join("")}</${name}>`;
}

export interface SvgTextOptions {
	readonly x: number;
	readonly y: number;
	readonly size: number;
	readonly fill: string;
	readonly weight?: number;
	readonly anchor?: "start" | "middle" | "end";
	readonly isMono?: boolean;
}

export function svgText(text: string, { x, y, size, fill, weight, anchor, isMono }: SvgTextOptions): string {
	const family = isMono === true ? fonts.mono.family : undefined;
	// Without this, the columns of a terminal's table would collapse.
	const space = isMono === true && /^ | {2}/.test(text) ? "preserve" : undefined;
	const font = { "font-size": size, fill, "font-weight": weight, "text-anchor": anchor, "font-family": family };
	return element("text", { x, y, ...font, "xml:space": space }, escapeXml(withoutOverrides(text)));
}

/** Path data of a polyline. */
export function polylinePath(points: readonly Point[]): string {
	return `M${points.map(({ x, y }) => `${svgNumber(x)} ${svgNumber(y)}`).join("L")}`;
}

export interface SvgDocumentOptions {
	readonly widthPx: number;
	readonly heightPx: number;
	/** Accessible name. */
	readonly title: string;
	readonly description: string;
	readonly background: string;
	/** Prefix that keeps ids unique when a page has several drawings. */
	readonly id?: string;
}

/**
 * Wraps content in a standalone SVG document or, with `isInline`, in an element for an HTML page. Its font is
 * `fonts.print`: the widths of a system's own font are unknown, so no text could be fitted to them.
 */
export function svgDocument(
	{ widthPx, heightPx, title, description, background, id = "picture" }: SvgDocumentOptions,
	content: string,
	isInline = false,
): string {
	const titleId = `${id}-title`;
	const descriptionId = `${id}-text`;
	const svg = element(
		"svg",
		{
			...(isInline ? {} : { xmlns: "http://www.w3.org/2000/svg" }),
			viewBox: `0 0 ${svgNumber(widthPx)} ${svgNumber(heightPx)}`,
			width: widthPx,
			height: heightPx,
			role: "img",
			"aria-labelledby": `${titleId} ${descriptionId}`,
			"font-family": fonts.print.family,
		},
		element("title", { id: titleId }, escapeXml(withoutOverrides(title))),
		element("desc", { id: descriptionId }, escapeXml(withoutOverrides(description))),
		element("rect", { width: widthPx, height: heightPx, fill: background }),
		content,
	);
	return isInline ? svg : `<?xml version="1.0" encoding="UTF-8"?>\n${svg}\n`;
}

/** Inserts a `<metadata>` element after the description. */
export function withMetadata(svg: string, metadata: string): string {
	const descriptionEndTag = "</desc>"; // the first match is ours, because text is escaped
	const insertOffset = svg.indexOf(descriptionEndTag) + descriptionEndTag.length;
	return svg.slice(0, insertOffset) + element("metadata", {}, escapeXml(metadata)) + svg.slice(insertOffset);
}

/** The title and subtitle above a drawing. */
export interface Heading {
	readonly title: string;
	/** Parts of the subtitle: lab, seed, time and so on. */
	readonly details: readonly string[];
}

/** The details that tell a run from the lab's own scenario. */
export function runModeLabels({ variant, freePlay }: Pick<Plan, "variant" | "freePlay">): readonly string[] {
	return [...(freePlay === undefined ? [] : ["free play"]), ...(variant === "" ? [] : [`variant ${variant}`])];
}

export const headingPx = 58;
const headingMarginPx = 20;
const titlePx = 18;
const detailsPx = 12.5;

export function headingSvg(
	{ title, details }: Heading,
	colours: { readonly ink: string; readonly soft: string },
	widthPx: number,
): string {
	const roomPx = widthPx - 2 * headingMarginPx;
	const titleText = truncate(title, roomPx, measureIn(fonts.print.bold, titlePx));
	const detailsText = truncate(details.join("  ·  "), roomPx, measureIn(fonts.print.regular, detailsPx));
	return (
		svgText(titleText, { x: headingMarginPx, y: 28, size: titlePx, weight: 700, fill: colours.ink }) +
		svgText(detailsText, { x: headingMarginPx, y: 47, size: detailsPx, fill: colours.soft })
	);
}
