/**
 * Geometry of the load bar inside a node, with its limit line at 80%. The bar stays legible in small nodes, and load above the limit
 * protrudes from it. Shared by the window and exports. Pure.
 */
import type { Box } from "../boxes.ts";
import type { Point } from "../message-path.ts";
import { loadLimitRatio } from "../node-state.ts";

/** Smaller nodes have no room for a bar. */
export const loadBarNodeRadiusPxMin = 11;

/** Preferred width, clamped to `widthRatio` times the node radius. */
const widthPx = 40;
const widthRatio = { max: 1.76, min: 1.44 };
const heightPx = 8;
const heightRatio = 0.27;
const bottomMarginPx = 2.5;
const limitLineOverhangPx = 4;
const overloadOverhangPx = 3;
/** Minimum width of the overload part, so that it is always visible. */
const overloadWidthPxMin = 3.5;

export interface LoadBar {
	readonly frame: Box;
	/** The load up to the limit; zero width if idle. */
	readonly filled: Box;
	/** The load above the limit, taller than the bar; undefined if there is none. */
	readonly overload: Box | undefined;
	/** The limit line, which protrudes at both ends. */
	readonly limitLine: { readonly x: number; readonly top: number; readonly bottom: number };
}

/** @param utilisationRatio relative to one processor; clamped to 1 */
export function loadBar({ x, y }: Point, radius: number, utilisationRatio: number): LoadBar {
	const width = Math.max(radius * widthRatio.min, Math.min(radius * widthRatio.max, widthPx));
	const height = Math.max(heightPx, radius * heightRatio);
	// Stay inside the node's outline.
	const [left, top] = [x - width / 2, y + Math.min(radius * 0.42, radius - height - bottomMarginPx)];
	const bottom = top + height;
	const ratio = Math.min(1, Math.max(0, utilisationRatio));
	const lineX = left + width * loadLimitRatio;
	const isOverloaded = utilisationRatio > loadLimitRatio;
	const right = Math.min(left + width, Math.max(left + width * ratio, lineX + overloadWidthPxMin));
	return {
		frame: { left, top, right: left + width, bottom },
		filled: { left, top, right: isOverloaded ? lineX : left + width * ratio, bottom },
		overload: isOverloaded ? { left: lineX, top: top - overloadOverhangPx, right, bottom: bottom + overloadOverhangPx } : undefined,
		limitLine: { x: lineX, top: top - limitLineOverhangPx, bottom: bottom + limitLineOverhangPx },
	};
}
