/** SVG shapes of the topology: node outlines, message icons and link state icons. Pure. */
import { duplicateSheetOutline, duplicateSheetStroke } from "../duplicate-icon.ts";
import type { MessageForm, MessageStyle } from "../flights.ts";
import type { Point } from "../message-path.ts";
import type { NodeShape } from "../node-state.ts";
import type { DrawingPalette } from "../palette.ts";
import { element, polylinePath, svgNumber } from "../svg.ts";

/** Points on the unit circle in steps of 30°. */
const dodecagon: readonly Point[] = [
	[1, 0],
	[0.866, 0.5],
	[0.5, 0.866],
	[0, 1],
	[-0.5, 0.866],
	[-0.866, 0.5],
	[-1, 0],
	[-0.866, -0.5],
	[-0.5, -0.866],
	[0, -1],
	[0.5, -0.866],
	[0.866, -0.5],
].map(([x = 0, y = 0]) => ({ x, y }));
const unitHexagon: readonly Point[] = dodecagon.filter((_, i) => i % 2 === 1);
const unitOctagon: readonly Point[] = [
	[0.924, 0.383],
	[0.383, 0.924],
	[-0.383, 0.924],
	[-0.924, 0.383],
	[-0.924, -0.383],
	[-0.383, -0.924],
	[0.383, -0.924],
	[0.924, -0.383],
].map(([x = 0, y = 0]) => ({ x, y }));

function placeCorners(unitCorners: readonly Point[], { x, y }: Point, radius: number): readonly Point[] {
	return unitCorners.map((corner) => ({ x: x + corner.x * radius, y: y + corner.y * radius }));
}

export function nodeOutlinePath(shape: NodeShape, { x, y }: Point, radius: number): string {
	switch (shape) {
		case "circle":
			return `M${svgNumber(x - radius)} ${svgNumber(y)}a${radius} ${radius} 0 1 1 ${2 * radius} 0a${radius} ${radius} 0 1 1 ${-2 * radius} 0Z`;
		case "diamond":
			return polylinePath(
				[
					{ x, y: y - radius * 1.18 },
					{ x: x + radius * 1.18, y },
					{ x, y: y + radius * 1.18 },
					{ x: x - radius * 1.18, y },
				],
				true,
			);
		case "hexagon":
			return polylinePath(placeCorners(unitHexagon, { x, y }, radius * 1.1), true);
		case "octagon":
			return polylinePath(placeCorners(unitOctagon, { x, y }, radius * 1.1), true);
		case "cylinder":
			return `M${svgNumber(x - radius)} ${svgNumber(y - radius * 0.75)}a${radius} ${svgNumber(radius * 0.3)} 0 0 1 ${2 * radius} 0v${svgNumber(radius * 1.5)}a${radius} ${svgNumber(radius * 0.3)} 0 0 1 ${-2 * radius} 0Z`;
		case "square":
			return `M${svgNumber(x - radius + 7)} ${svgNumber(y - radius)}h${2 * radius - 14}q7 0 7 7v${2 * radius - 14}q0 7 -7 7h${-(2 * radius - 14)}q-7 0 -7 -7v${-(2 * radius - 14)}q0 -7 7 -7Z`;
	}
}

export function octagonPath(centre: Point, radius: number): string {
	return polylinePath(placeCorners(unitOctagon, centre, radius), true);
}

export function crossIcon({ x, y }: Point, size: number, width: number, stroke: string): string {
	const d = `M${svgNumber(x - size)} ${svgNumber(y - size)}L${svgNumber(x + size)} ${svgNumber(y + size)}M${svgNumber(x + size)} ${svgNumber(y - size)}L${svgNumber(x - size)} ${svgNumber(y + size)}`;
	return element("path", { d, fill: "none", stroke, "stroke-width": width, "stroke-linecap": "round" });
}

export function pauseIcon({ x, y }: Point, fill: string): string {
	return element("rect", { x: x - 6, y: y - 6, width: 4.4, height: 12, fill }) + element("rect", { x: x + 1.6, y: y - 6, width: 4.4, height: 12, fill });
}

/** A pill-shaped badge with the queue length. @param right x of its right end */
export function queueBadge(count: number, right: number, y: number, palette: DrawingPalette): string {
	const text = count > 999 ? "999+" : String(count);
	const width = Math.max(17, text.length * 7.4 + 9);
	return (
		element("rect", { x: right - width, y: y - 8.5, width, height: 17, rx: 8.5, fill: palette.warning, stroke: palette.paper, "stroke-width": 1.5 }) +
		element("text", { x: right - width / 2, y: y + 4.4, "font-size": 12, "font-weight": 700, "text-anchor": "middle", fill: palette.paper }, text)
	);
}

/** Half the width of an envelope. */
const iconRadius = 8;

/** The icon of a message. Its shape shows the state, and a sheet behind it marks a duplicate. */
export function messageIcon({ form, isCopy }: MessageStyle, centre: Point, palette: DrawingPalette): string {
	return (isCopy ? duplicateSheet(centre, palette) : "") + formIcon(form, centre, palette);
}

function duplicateSheet({ x, y }: Point, palette: DrawingPalette): string {
	const corners = duplicateSheetOutline.map((corner) => ({ x: x + corner.x * iconRadius, y: y + corner.y * iconRadius }));
	const width = Math.max(duplicateSheetStroke.px, iconRadius * duplicateSheetStroke.ratio);
	return element("path", { d: polylinePath(corners, false), fill: palette.paper, stroke: palette.warning, "stroke-width": width, "stroke-linejoin": "round" });
}

function formIcon(form: MessageForm, centre: Point, palette: DrawingPalette): string {
	const { x, y } = centre;
	switch (form) {
		case "lost":
			return crossIcon(centre, 5.5, 3, palette.bad);
		case "held":
			return pauseIcon(centre, palette.warning);
		case "reply":
			return element("circle", { cx: x, cy: y, r: 5.6, fill: palette.raised, stroke: palette.reply, "stroke-width": 2.4 });
		case "message":
			return (
				element("rect", { x: x - 8, y: y - 5.8, width: 16, height: 11.6, rx: 2.4, fill: palette.message, stroke: palette.paper, "stroke-width": 1 }) +
				element("path", {
					d: `M${svgNumber(x - 5.6)} ${svgNumber(y - 2.8)}L${svgNumber(x)} ${svgNumber(y + 1.2)}L${svgNumber(x + 5.6)} ${svgNumber(y - 2.8)}`,
					fill: "none",
					stroke: palette.raised,
					"stroke-width": 2,
				})
			);
	}
}
