/** Where a viewer draws the texts of an SVG document. Shares no code and no table with the drawings' own estimate. */
import type { Element } from "@xmldom/xmldom";

type WidthGroups = Readonly<Record<number, string>>;

/** In thousandths of the size. @source the AFM files of Nimbus Sans, which has the widths of Helvetica and Arial */
const regularGroups: WidthGroups = {
	191: "'",
	222: "ijl",
	260: "|",
	278: " !,./:;I[\\]ft·",
	333: "()-r{}`“”",
	355: '"',
	389: "*",
	469: "^",
	500: "Jcksvxyz",
	584: "+<=>~×−",
	611: "FTZ",
	667: "&ABEKPSVXY",
	722: "CDHNRUw",
	778: "GOQ",
	833: "Mm",
	889: "%",
	944: "W",
	1000: "…→—",
	1015: "@",
};
const boldGroups: WidthGroups = {
	238: "'",
	278: " ,./I\\ijl|·",
	333: "!()-:;[]ft`",
	389: "*r{}",
	474: '"',
	500: "z“”",
	584: "+<=>^~×−",
	611: "?FLTZbdghnopqu",
	667: "EPSVXY",
	722: "&ABCDHKNRU",
	778: "GOQw",
	833: "M",
	889: "%m",
	944: "W",
	975: "@",
	1000: "…→—",
};
/** Digits, and most other letters. */
const usualWidth = 556;
const monoWidth = 600;

function graphemeWidth(grapheme: string, groups: WidthGroups | "mono"): number {
	if (/\p{Emoji_Presentation}|\ufe0f/u.test(grapheme)) return 1_250;
	if (/[\u3000-\u9fff\uac00-\ud7a3\uff00-\uff60]/.test(grapheme)) return 1_000;
	if (groups === "mono") return monoWidth;
	const base = grapheme.normalize("NFD").charAt(0);
	if ("ШЖЮ".includes(base)) return 1_000;
	if ("шщыЯ".includes(base)) return 800;
	return Number(Object.entries(groups).find(([, characters]) => characters.includes(base))?.[0] ?? usualWidth);
}

const segmenter = new Intl.Segmenter("en");

export const graphemesOf = (text: string): readonly string[] =>
	Array.from(segmenter.segment(text), ({ segment }) => segment);

export function trueWidthPx(text: string, sizePx: number, style: "regular" | "bold" | "mono" = "regular"): number {
	const groups = ({ regular: regularGroups, bold: boldGroups, mono: "mono" } as const)[style];
	const shown = graphemesOf(text.replaceAll(/\s+/g, " ").trim());
	return (shown.reduce((sum, grapheme) => sum + graphemeWidth(grapheme, groups), 0) * sizePx) / 1_000;
}

/** The element, and then its ancestors up to the `svg`. */
const chainOf = (element: Element): readonly Element[] =>
	element.tagName === "svg" ? [element] : [element, ...chainOf(element.parentNode as Element)];

function extentOf(text: Element): { left: number; right: number; top: number; bottom: number } {
	const chain = chainOf(text);
	const family = chain.map((element) => element.getAttribute("font-family")).find(Boolean) ?? "";
	if (!/Arial|monospace/.test(family) || family.startsWith("system-ui")) throw new Error(`Unknown widths: ${family}`);
	const number = (name: string): number => Number(text.getAttribute(name));
	const style = family.endsWith("monospace") ? "mono" : number("font-weight") >= 600 ? "bold" : "regular";
	const widthPx = trueWidthPx(text.textContent ?? "", number("font-size"), style);
	const anchor = text.getAttribute("text-anchor");
	const left = number("x") - (anchor === "end" ? widthPx : anchor === "middle" ? widthPx / 2 : 0);
	const own = { left, right: left + widthPx, top: number("y") - number("font-size") * 0.72, bottom: number("y") };
	return chain.reduce((box, element) => {
		const transform = element.getAttribute("transform") ?? "";
		const [, dx = 0, dy = 0] = /translate\((\S+) (\S+)\)/.exec(transform)?.map(Number) ?? [];
		const scale = Number(/scale\((\S+)\)/.exec(transform)?.[1] ?? 1);
		const [x, y] = [(value: number) => value * scale + dx, (value: number) => value * scale + dy];
		return { left: x(box.left), right: x(box.right), top: y(box.top), bottom: y(box.bottom) };
	}, own);
}

/** The texts that reach beyond the picture's edge. One inside a clip path cannot. */
export function findTextsOutside(svg: Element): readonly string[] {
	const [, , width = 0, height = 0] = (svg.getAttribute("viewBox") ?? "").split(" ").map(Number);
	return [...svg.getElementsByTagName("text")].flatMap((text) => {
		if (chainOf(text).some((element) => element.hasAttribute("clip-path"))) return [];
		const { left, right, top, bottom } = extentOf(text);
		const isInside = left >= 0 && right <= width && top >= 0 && bottom <= height;
		const place = [left, top, right, bottom].map(Math.round).join(" ");
		return isInside ? [] : [`${text.textContent} is at ${place} in ${width} by ${height}`];
	});
}
