/** Reads the SVG picture of an anomaly as a user does: boxes, their lines of text, and where each arrow ends. */
import type { Element } from "@xmldom/xmldom";
import type { Point } from "../../../src/drawing/geometry/points.ts";
import { trueWidthPx } from "../../support/drawing/text-extents.ts";
import { descendants, type Label, labelsOf, outlinesOf, textOf } from "./markup.ts";

export interface Bounds {
	readonly left: number;
	readonly top: number;
	readonly right: number;
	readonly bottom: number;
}

export interface SeenBox {
	readonly bounds: Bounds;
	readonly labels: readonly Label[];
	/** The heading, the period and each operation, with their wrapped lines joined. */
	readonly rows: readonly { readonly text: string; readonly top: number; readonly bottom: number }[];
}

export interface SeenArrow {
	/** Its tooltip. */
	readonly sentence: string;
	/** From the tail to the tip of the head. */
	readonly points: readonly Point[];
	readonly number: Label;
	readonly label: Label;
}

const sizePx = 14;
/** The window's IBM Plex Sans has wider digits than the Helvetica of a file. */
const plexDigitExtraPx = sizePx * 0.044;

export function boundsOf({ text, x, y, anchor }: Label, place: "window" | "file" = "window"): Bounds {
	const widerCount = place === "window" ? text.replaceAll(/\D/g, "").length : 0;
	const width = trueWidthPx(text, sizePx) + widerCount * plexDigitExtraPx;
	const left = x - (anchor === "end" ? width : anchor === "middle" ? width / 2 : 0);
	return { left, right: left + width, top: y - 12, bottom: y + 4 };
}

function readBox(group: Element): SeenBox {
	const [x = 0, y = 0, width = 0, height = 0] = ["x", "y", "width", "height"].map((name) =>
		Number(descendants(group, "rect")[0]?.getAttribute(name)),
	);
	const labels = labelsOf(group);
	const rows: SeenBox["rows"][number][] = [];
	for (const label of labels) {
		const { top, bottom } = boundsOf(label);
		const last = rows.at(-1);
		// The lines of one row are closer together than two rows are.
		if (last === undefined || top - last.bottom > 3) rows.push({ text: label.text, top, bottom });
		else rows[rows.length - 1] = { text: `${last.text} ${label.text}`, top: last.top, bottom };
	}
	return { bounds: { left: x, top: y, right: x + width, bottom: y + height }, labels, rows };
}

function readArrow(group: Element): SeenArrow {
	const head = descendants(group, "path").find((path) => path.getAttribute("fill") !== "none");
	// The tip is the second corner.
	const [, , x = Number.NaN, y = Number.NaN] = head!
		.getAttribute("d")!
		.match(/[\d.]+/g)!
		.map(Number);
	const [number, label] = labelsOf(group);
	const points = [...outlinesOf(group)[0]!.polylines[0]!.slice(0, -1), { x, y }];
	return { sentence: textOf(descendants(group, "title")[0]), points, number: number!, label: label! };
}

export function readAnomalyPicture(svg: Element): {
	readonly boxes: readonly SeenBox[];
	readonly arrows: readonly SeenArrow[];
} {
	const groups = descendants(svg, "g").filter((group) => group.firstChild?.nodeName === "title");
	const isArrow = (group: Element): boolean => descendants(group, "circle").length > 0;
	return {
		boxes: groups.filter((group) => !isArrow(group)).map(readBox),
		arrows: groups.filter(isArrow).map(readArrow),
	};
}

/** The name of the transaction at whose side the point lies, and the text of the row that is level with it. */
export function rowAt(boxes: readonly SeenBox[], { x, y }: Point): { readonly name: string; readonly text: string } {
	const box = boxes.find(
		({ bounds }) => [bounds.left, bounds.right].includes(x) && y > bounds.top && y < bounds.bottom,
	);
	const row = box?.rows.find(({ top, bottom }) => y >= top && y <= bottom);
	if (box === undefined || row === undefined) throw new Error(`no row at ${x}, ${y}`);
	return { name: box.rows[0]!.text.split(":")[0]!, text: row.text };
}
