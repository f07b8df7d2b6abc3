/**
 * Draws the whole timeline (space-time diagram) on any `Surface`, so that the window and SVG exports look the same.
 * Pure.
 */
import type { Surface } from "../surface.ts";
import { drawArrows, drawIndirectLinks } from "./timeline-arrows.ts";
import { drawFlags, drawLaneBands, drawStrip } from "./timeline-bands.ts";
import { cutLabel, drawCut, drawCutLabel } from "./timeline-cut.ts";
import { drawAxis, drawDivergence, drawLaneNames, drawLanes, drawPins } from "./timeline-frame.ts";
import type { TimelineLayout } from "./timeline-layout.ts";
import { drawDensity, drawEvents } from "./timeline-marks.ts";
import { type EventMark, nameColumnPx, type TimelineScene } from "./timeline-scene.ts";

/** @returns the positions of the event marks, for hit testing */
export function drawTimeline(surface: Surface, scene: TimelineScene, layout: TimelineLayout): readonly EventMark[] {
	const { topPx, bottomPx, widthPx, timeBase } = scene;
	let marks: readonly EventMark[] = [];
	drawLanes(surface, scene);
	surface.clipped({ x: nameColumnPx, y: topPx, width: widthPx - nameColumnPx, height: bottomPx - topPx }, () => {
		// In logical time, bands can only be positioned relative to events.
		if (scene.density === null || !layout.isLogicalTime) drawLaneBands(surface, scene, layout);
		if (scene.density === null) {
			drawIndirectLinks(surface, scene, layout);
			drawArrows(surface, scene, layout);
			marks = drawEvents(surface, scene, layout);
		} else if (!layout.isLogicalTime) drawDensity(surface, scene, layout);
		if (timeBase === "true") drawFlags(surface, scene, layout);
		if (timeBase === "true") drawDivergence(surface, scene, layout);
		drawCut(surface, scene, layout);
		drawPins(surface, scene, layout);
		drawStrip(surface, scene, layout);
	});
	const label = cutLabel(surface, scene, layout);
	drawAxis(surface, scene, layout, label === null ? [] : [label]);
	drawLaneNames(surface, scene);
	if (label !== null) drawCutLabel(surface, scene, label);
	return marks;
}
