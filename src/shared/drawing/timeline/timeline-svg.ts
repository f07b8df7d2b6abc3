/**
 * Renders the timeline as SVG with a title, an accessible description and a legend. The diagram itself is drawn by the same code as
 * in the window (`timeline/timeline-drawing.ts`). Pure.
 */

import { drawingWords } from "../labels.ts";
import { headingOf, headingPx, picture } from "../svg.ts";
import { SvgSurface } from "../svg-surface.ts";
import { type BandStrip, stripByOrder, stripHeightPx, stripOf } from "./band-strip.ts";
import { layOutLanes } from "./lanes.ts";
import { cutSentence } from "./timeline-cut.ts";
import { drawTimeline } from "./timeline-drawing.ts";
import { drawTimelineLegend, legendPx } from "./timeline-legend.ts";
import type { TimelinePicture } from "./timeline-picture.ts";
import { TimelineLayout } from "./timeline-places.ts";
import { axisPx, isByOrder, namesPx, type TimelineScene } from "./timeline-scene.ts";

const laneHeightPx = 52;
const lanesHeightPxMin = 240;
const widthPxMin = 640;
const rightMarginPx = 24;
/** Further concurrent network faults are shown as a count. */
const stripRowsMax = 8;

function stripFor({ timeBase, bands }: TimelinePicture): BandStrip {
	return isByOrder(timeBase) ? stripByOrder(bands) : stripOf(bands, stripRowsMax);
}

function sceneOf(input: TimelinePicture): TimelineScene {
	const { nodes, fromUs, toUs, divergesAt = null, pins = [], selected = null, cone = null } = input;
	const widthPx = Math.max(widthPxMin, input.widthPx ?? 1_280);
	const strip = stripFor(input);
	const topPx = headingPx + axisPx + stripHeightPx(strip);
	const lanes = layOutLanes({ order: nodes, hidden: new Set() }, { heightPx: topPx + Math.max(lanesHeightPxMin, nodes.length * laneHeightPx), topPx });
	return {
		...input,
		scale: { fromUs, toUs: Math.max(toUs, fromUs + 1), widthPx: widthPx - namesPx - rightMarginPx },
		lanes,
		strip,
		pins,
		selected,
		selectedNode: null,
		cone,
		matched: null,
		divergence: divergesAt === null ? null : { index: divergesAt },
		topPx: headingPx,
		widthPx,
		bottomPx: lanes.heightPx + 6,
	};
}

function describeTimeline({ heading, events, arrows, density, plan, nodes }: TimelinePicture, cut: string): string {
	const lost = arrows.filter(({ fate }) => fate === "lost").length;
	const contents = density === null ? `${events.length} events, ${arrows.length} messages, ${lost} ${drawingWords.lost}` : drawingWords.density;
	const summary = `${heading.facts.join(", ")}. ${nodes.map((node) => plan.nodes[node]?.name ?? `#${node}`).join(", ")}. ${contents}.`;
	return cut === "" ? summary : `${summary} ${cut}`;
}

/** @returns a standalone document, or with `isInline` an element for an HTML page */
export function timelineSvg(input: TimelinePicture): string {
	const { palette, heading, isInline, id = "timeline" } = input;
	const scene = sceneOf(input);
	const layout = new TimelineLayout(scene);
	const surface = new SvgSurface(id);
	drawTimeline(surface, scene, layout);
	drawTimelineLegend(surface, scene, layout);
	const heightPx = scene.bottomPx + 2 + legendPx;
	return picture(
		{
			widthPx: scene.widthPx,
			heightPx,
			title: heading.title,
			description: describeTimeline(input, cutSentence(scene, layout)),
			background: palette.surface,
			id,
		},
		`${headingOf(heading, palette, scene.widthPx)}\n${surface.take()}`,
		isInline,
	);
}
