/** Reads SVG and HTML as a user sees them: texts, lines and table rows. */
import { DOMParser, type Element } from "@xmldom/xmldom";
import type { Point } from "../../../src/drawing/geometry/points.ts";
import { required } from "../../../src/shared/errors.ts";

export function parseMarkup(text: string, mimeType: "image/svg+xml" | "text/html"): Element {
	return required(new DOMParser().parseFromString(text, mimeType).documentElement ?? undefined, "the root element");
}

export const descendants = (parent: Element, tag: string): readonly Element[] => [...parent.getElementsByTagName(tag)];

export const textOf = (element: Element | undefined): string => (element?.textContent ?? "").trim();

export interface Label extends Point {
	readonly text: string;
	readonly anchor: string;
}

export function labelsOf(parent: Element): readonly Label[] {
	return descendants(parent, "text").map((element) => ({
		text: textOf(element),
		x: Number(element.getAttribute("x")),
		y: Number(element.getAttribute("y")),
		anchor: element.getAttribute("text-anchor") ?? "start",
	}));
}

/** An unfilled path of straight lines. */
export interface Outline {
	readonly polylines: readonly (readonly Point[])[];
	readonly colour: string;
	/** Empty for a solid line. */
	readonly dash: string;
	readonly widthPx: number;
}

function parsePolyline(data: string): readonly Point[] {
	return data.split("L").map((pair) => {
		const [x = Number.NaN, y = Number.NaN] = pair.split(" ").map(Number);
		return { x, y };
	});
}

export function outlinesOf(parent: Element): readonly Outline[] {
	return descendants(parent, "path").flatMap((path) => {
		const data = path.getAttribute("d") ?? "";
		if (path.getAttribute("fill") !== "none" || path.hasAttribute("transform") || !/^[ML\d .-]+$/.test(data)) return [];
		return {
			polylines: data.split("M").slice(1).map(parsePolyline),
			colour: path.getAttribute("stroke") ?? "",
			dash: path.getAttribute("stroke-dasharray") ?? "",
			widthPx: Number(path.getAttribute("stroke-width")),
		};
	});
}

export const distancePx = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

/** The cells of each row of the first table that has this column. */
export function rowsOf(parent: Element, column: string): readonly (readonly Element[])[] {
	const table = descendants(parent, "table").find((candidate) =>
		descendants(candidate, "th").some((heading) => textOf(heading) === column),
	);
	const rows = table === undefined ? [] : descendants(table, "tbody").flatMap((body) => descendants(body, "tr"));
	return rows.map((row) => [...row.childNodes].filter((cell): cell is Element => /^t[dh]$/.test(cell.nodeName)));
}
