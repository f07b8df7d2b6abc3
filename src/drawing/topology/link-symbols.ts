/**
 * The symbols of links, for drawings and their legends. Each state has its own dash pattern, and a fault of the link
 * itself also has the icon of the action that causes it. Pure.
 */

import { arrowhead } from "../geometry/arrowhead.ts";
import { type Point, pointAlong } from "../geometry/points.ts";
import { linkTones } from "../node-state.ts";
import type { DrawingPalette } from "../palette.ts";
import { type Surface, smallHead, toStroke } from "../surface.ts";
import { paintIcon } from "./node-symbol.ts";
import type { SizedPoint } from "./small-symbols.ts";
import type { DirectionState } from "./topology-scene.ts";

const dashes: { readonly [state in DirectionState]: readonly number[] } = {
	up: [],
	changed: [12, 4, 3, 4],
	clogged: [2, 5],
	lossy: [9, 3, 2, 3, 2, 3],
	blocked: [3, 4],
	cut: [9, 6],
};

/** SVG path data, stroked on a 24 by 24 grid: scissors, a traffic cone and a rain cloud. */
export const linkIcons: { readonly [state in DirectionState]?: string } = {
	cut: "M3 6.5a3 3 0 1 0 6 0a3 3 0 1 0-6 0M3 17.5a3 3 0 1 0 6 0a3 3 0 1 0-6 0M8.6 8 21 16M8.6 16 21 8",
	clogged: "M11.2 3h1.6L15 10H9ZM8 13.5h8l1.8 5.5H6.2ZM3 19.5h18",
	lossy: "M6 14a4 4 0 0 1 1-7.8a5.5 5.5 0 0 1 10.5 1.3a3.3 3.3 0 0 1 .5 6.5ZM8 17.5v3M12 17.5v4M16 17.5v3",
};

/** A partition blocks many links at once. They recede, so that the links within the groups stand out. */
const blockedOpacity = 0.5;
const detourBand = { widthPx: 10, opacity: 0.28 };
const arrowLengthRatio = 0.02;

export const strandColour = (state: DirectionState, palette: DrawingPalette): string =>
	state === "up" ? palette.faint : palette[linkTones[state]];

export interface StrandStyle {
	readonly state: DirectionState;
	/** That of a link that is up. */
	readonly widthPx: number;
	readonly opacity: number;
}

export function paintStrand(
	surface: Surface,
	points: readonly Point[],
	{ state, widthPx, opacity }: StrandStyle,
	palette: DrawingPalette,
): void {
	surface.lines([toStroke(points)], {
		stroke: strandColour(state, palette),
		strokeOpacity: state === "blocked" ? Math.min(opacity, blockedOpacity) : opacity,
		widthPx: state === "up" || state === "blocked" ? widthPx : widthPx + 1,
		...(state !== "up" && { dash: dashes[state] }),
	});
}

/** An arrowhead on a line, pointing to its end. */
export function paintLinkArrowhead(surface: Surface, points: readonly Point[], ratio: number, colour: string): void {
	const { corners } = arrowhead([pointAlong(points, ratio - arrowLengthRatio), pointAlong(points, ratio)], smallHead);
	surface.lines([toStroke(corners)], { fill: colour, stroke: colour, widthPx: 1.5 }, true);
}

/** Paints nothing for a state without an icon. @param at its `sizePx` is the radius */
export function paintLinkMark(surface: Surface, state: DirectionState, at: SizedPoint, palette: DrawingPalette): void {
	const icon = linkIcons[state];
	if (icon === undefined) return;
	const stroke = strandColour(state, palette);
	surface.circle(at.x, at.y, at.sizePx, { fill: palette.raised, stroke, widthPx: 1 });
	const style = { stroke, widthPx: Math.max(1.2, at.sizePx * 0.15) };
	// In outline, the cone would look like the letter A.
	paintIcon(
		surface,
		icon,
		{ ...at, sizePx: at.sizePx * 1.55 },
		{ ...style, ...(state === "clogged" && { fill: stroke }) },
	);
}

/** A band under the links that messages take around a cut. */
export function paintDetourBand(surface: Surface, paths: readonly (readonly Point[])[], palette: DrawingPalette): void {
	const { widthPx, opacity } = detourBand;
	surface.lines(paths.map(toStroke), { stroke: palette.message, strokeOpacity: opacity, widthPx });
}
