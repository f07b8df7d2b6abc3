/**
 * Highlighting on the timeline: the selected event, its causal cone (the events in its causal past and future), and
 * search matches. As on the topology, the past is dashed and the future solid, so that they differ by more than colour.
 * Pure.
 */
import type { DrawingPalette } from "../palette.ts";
import type { ShapeStyle, Surface } from "../surface.ts";
import type { DiagramCausality } from "./timeline-types.ts";

/** `self` is the selected event. `dim` events are concurrent with it or do not match the search. */
export type Highlight = "past" | "future" | "self" | "dim" | "plain";

export const pastDash: readonly number[] = [7, 4];
const pastRingDash: readonly number[] = [3, 2.6];
/** Opacity of marks that are not highlighted. */
const dimOpacity = 0.2;
const ringRadiusPx = 7.5;
const selectedRingRadiusPx = 10.5;

/** The fields of `TimelineScene` that decide the highlights. */
interface HighlightScene {
	readonly cone: DiagramCausality | null;
	readonly selected: number | null;
	readonly matched: ReadonlySet<number> | null;
}

function eventHighlight({ cone, selected, matched }: HighlightScene, index: number): Highlight {
	if (index === selected) return "self";
	if (cone !== null) return cone.past.has(index) ? "past" : cone.future.has(index) ? "future" : "dim";
	return matched !== null && !matched.has(index) ? "dim" : "plain";
}

/**
 * A message is in the causal past if its delivery is, and in the future if its send is. `endIndex` is the index of the
 * delivery or loss event, or -1 while the message is in flight.
 */
export function arrowHighlight(
	{ cone, selected, matched }: HighlightScene,
	{ sentIndex, endIndex }: { readonly sentIndex: number; readonly endIndex: number },
): Highlight {
	if (cone === null) return matched !== null && !matched.has(sentIndex) && !matched.has(endIndex) ? "dim" : "plain";
	const selectedIndex = selected ?? cone.index;
	if (cone.past.has(sentIndex) && (cone.past.has(endIndex) || endIndex === selectedIndex)) return "past";
	return (cone.future.has(sentIndex) || sentIndex === selectedIndex) && (endIndex < 0 || cone.future.has(endIndex))
		? "future"
		: "dim";
}

/** The strongest highlight among the events of a grouped mark. */
export function groupHighlight(scene: HighlightScene, indices: readonly number[]): Highlight {
	const highlights = indices.map((index) => eventHighlight(scene, index));
	return (
		(["self", "past", "future", "plain"] as const).find((highlight) => highlights.includes(highlight)) ??
		highlights[0] ??
		"plain"
	);
}

export function highlightColour(
	highlight: Highlight,
	baseColour: string,
	palette: DrawingPalette,
): { readonly colour: string; readonly opacity: number } {
	switch (highlight) {
		case "past":
			return { colour: palette.past, opacity: 1 };
		case "future":
			return { colour: palette.future, opacity: 1 };
		case "self":
			return { colour: palette.select, opacity: 1 };
		case "dim":
			return { colour: baseColour, opacity: dimOpacity };
		case "plain":
			return { colour: baseColour, opacity: 1 };
	}
}

/** Draws the ring around a highlighted mark: dashed for the past, solid for the future, thick for the selection. */
export function drawHighlightRing(
	surface: Surface,
	x: number,
	y: number,
	highlight: Highlight,
	palette: DrawingPalette,
	markRadiusPx = 0,
): void {
	const ringStyles: { readonly [kind in Highlight]?: ShapeStyle } = {
		past: { stroke: palette.past, widthPx: 1.8, dash: pastRingDash },
		future: { stroke: palette.future, widthPx: 1.8 },
		self: { stroke: palette.select, widthPx: 3 },
	};
	const style = ringStyles[highlight];
	if (style !== undefined)
		surface.circle(x, y, Math.max(markRadiusPx + 3, highlight === "self" ? selectedRingRadiusPx : ringRadiusPx), style);
}
