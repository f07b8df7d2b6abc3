/**
 * Draws the whole timeline (space-time diagram) on any `Surface`, so that the window and SVG exports look the same.
 * Pure.
 */
import type { Surface } from "../surface.ts";
import { drawArrows } from "./timeline-arrows.ts";
import { drawLabelsBelowLanes, drawLaneBandLabels, drawLaneBands, drawStrip } from "./timeline-bands.ts";
import { cutLabel, drawCut, drawCutLabel } from "./timeline-cut.ts";
import { drawDensity } from "./timeline-density.ts";
import { drawAxis, drawDivergence, drawLaneNames, drawLanes, drawPins } from "./timeline-frame.ts";
import type { TimelineLayout } from "./timeline-layout.ts";
import { drawEvents } from "./timeline-marks.ts";
import { type DrawnParts, type EventMark, nameColumnPx, type TimelineScene } from "./timeline-scene.ts";
import type { TimelineSymbol } from "./timeline-symbols.ts";

export function drawTimeline(surface: Surface, scene: TimelineScene, layout: TimelineLayout): DrawnParts {
	const { topPx, bottomPx, widthPx, timeBase, density } = scene;
	let marks: readonly EventMark[] = [];
	const symbols: TimelineSymbol[] = [];
	drawLanes(surface, scene);
	surface.clipped({ x: nameColumnPx, y: topPx, width: widthPx - nameColumnPx, height: bottomPx - topPx }, () => {
		// In logical time, bands can only be positioned relative to events.
		const hasBands = density === null || !layout.isLogicalTime;
		if (hasBands) symbols.push(...drawLaneBands(surface, scene, layout));
		if (density === null) {
			const drawn = drawArrows(surface, scene, layout, () => drawEvents(surface, scene, layout));
			marks = drawn.marks;
			symbols.push(...drawn.symbols);
		} else if (!layout.isLogicalTime) symbols.push(...drawDensity(surface, scene, layout, density));
		if (hasBands) drawLaneBandLabels(surface, scene, layout, marks);
		if (!layout.isLogicalTime) drawLabelsBelowLanes(surface, scene, layout);
		if (timeBase === "true") drawDivergence(surface, scene, layout);
		drawCut(surface, scene, layout);
		symbols.push(...drawStrip(surface, scene, layout), ...drawPins(surface, scene, layout));
	});
	const label = cutLabel(surface, scene, layout);
	drawAxis(surface, scene, layout, label === null ? [] : [label]);
	drawLaneNames(surface, scene);
	if (label !== null) {
		drawCutLabel(surface, scene, label);
		symbols.push("selectedTime");
	}
	return { marks, symbols: new Set(symbols) };
}
