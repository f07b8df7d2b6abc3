/** Draws the timeline's messages, and indirect links through hidden lanes. Pure. */
import type { Surface } from "../surface.ts";
import { arrowSentence, drawArrowLabels } from "./arrow-labels.ts";
import { type PlacedArrow, placeArrows, placeIndirectLinks } from "./arrow-placement.ts";
import { arrowHighlight, drawHighlightRing, type Highlight } from "./timeline-highlight.ts";
import type { TimelineLayout } from "./timeline-layout.ts";
import type { DrawnParts, EventMark, TimelineScene } from "./timeline-scene.ts";
import { drawArrow, isLossSymbol, type TimelineSymbol } from "./timeline-symbols.ts";

const arrowsWithHeadsMax = 900;
const labelledArrowsMax = 80;
const crossRadiusPxMax = 5;
/** Keeps a cross clear of the neighbouring lanes: a share of the lane height. */
const crossRadiusRatio = 0.18;

const isInCone = (highlight: Highlight): highlight is "past" | "future" =>
	highlight === "past" || highlight === "future";

/**
 * Draws the messages around the event marks: losses above them, so that no cross is hidden, and the others below.
 * @returns the crosses and the symbols of the arrows, together with the result of `drawEventMarks`
 */
export function drawArrows(
	surface: Surface,
	scene: TimelineScene,
	layout: TimelineLayout,
	drawEventMarks: () => DrawnParts,
): DrawnParts {
	const { palette, plan, lanes } = scene;
	const pen = { surface, palette };
	const arrows = placeArrows(scene, layout).map((placed) => ({
		placed,
		highlight: arrowHighlight(scene, placed.arrow),
	}));
	const isCrowded = arrows.length > arrowsWithHeadsMax;
	const crossRadiusPx = Math.min(isCrowded ? 3.5 : crossRadiusPxMax, lanes.laneHeightPx * crossRadiusRatio);
	const symbols = new Set<TimelineSymbol>();
	const draw = ({ placed, highlight }: { readonly placed: PlacedArrow; readonly highlight: Highlight }): void => {
		const emphasis = { highlight, isCrowded: isCrowded && !isInCone(highlight), crossRadiusPx };
		if (placed.symbol === "message") drawArrow(pen, placed, emphasis);
		else surface.withTitle(arrowSentence(placed.arrow, plan), () => drawArrow(pen, placed, emphasis));
		symbols.add(placed.symbol);
		if (placed.isDuplicate) symbols.add("duplicate");
		if (isInCone(highlight)) symbols.add(highlight);
	};
	for (const link of placeIndirectLinks(scene, layout)) {
		drawArrow(pen, link, { highlight: "plain", isCrowded: false, crossRadiusPx });
		symbols.add(link.symbol);
	}
	const coneOnTop = arrows.toSorted((a, b) => Number(isInCone(a.highlight)) - Number(isInCone(b.highlight)));
	const losses = coneOnTop.filter(({ placed }) => isLossSymbol(placed.symbol));
	coneOnTop.filter(({ placed }) => !isLossSymbol(placed.symbol)).forEach(draw);
	const events = drawEventMarks();
	losses.forEach(draw);
	const crosses = losses.flatMap(({ placed: { toX, toY, arrow, isEndClipped } }): readonly EventMark[] =>
		isEndClipped ? [] : [{ x: toX, y: toY, index: arrow.endIndex, count: 1 }],
	);
	for (const { x, y, index } of crosses)
		if (index === scene.selected) drawHighlightRing(surface, x, y, "self", palette);
	const labelled = arrows.flatMap(({ placed, highlight }) => (highlight === "dim" ? [] : [placed]));
	if (arrows.length <= labelledArrowsMax) drawArrowLabels(surface, scene, labelled, events.marks);
	return { marks: [...events.marks, ...crosses], symbols: new Set([...symbols, ...events.symbols]) };
}
