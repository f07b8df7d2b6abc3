/**
 * Renders the timeline as SVG with a title, an accessible description and a legend. The diagram itself is drawn by the
 * same code as in the window (`timeline/timeline-drawing.ts`). Pure.
 */

import { drawingLabels } from "../labels.ts";
import { headingPx, headingSvg, svgDocument } from "../svg.ts";
import { SvgSurface } from "../svg-surface.ts";
import { type BandStrip, layOutStrip, logicalTimeStrip, stripHeightPx } from "./band-strip.ts";
import { layOutLanes } from "./lanes.ts";
import { cutSentence } from "./timeline-cut.ts";
import { drawTimeline } from "./timeline-drawing.ts";
import { TimelineLayout } from "./timeline-layout.ts";
import { drawTimelineLegend, legendHeightPx } from "./timeline-legend.ts";
import { axisPx, isLogicalTimeBase, nameColumnPx, type TimelineScene } from "./timeline-scene.ts";
import type { TimelineSvgInput } from "./timeline-types.ts";

const laneHeightPx = 52;
const lanesHeightPxMin = 240;
const widthPxMin = 640;
const rightMarginPx = 24;
/** Further concurrent network faults are shown as a count. */
const stripRowsMax = 8;

function buildStrip({ timeBase, bands }: TimelineSvgInput): BandStrip {
	return isLogicalTimeBase(timeBase) ? logicalTimeStrip(bands) : layOutStrip(bands, stripRowsMax);
}

function buildScene(input: TimelineSvgInput): TimelineScene {
	const { nodes, fromUs, toUs, divergesAt = null, pins = [], selected = null, cone = null } = input;
	const widthPx = Math.max(widthPxMin, input.widthPx ?? 1_280);
	const strip = buildStrip(input);
	const topPx = headingPx + axisPx + stripHeightPx(strip);
	const lanes = layOutLanes(
		{ order: nodes, hidden: new Set() },
		{ heightPx: topPx + Math.max(lanesHeightPxMin, nodes.length * laneHeightPx), topPx },
	);
	return {
		...input,
		scale: { fromUs, toUs: Math.max(toUs, fromUs + 1), widthPx: widthPx - nameColumnPx - rightMarginPx },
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

function describeTimeline(
	{ heading, events, arrows, density, plan, nodes }: TimelineSvgInput,
	cutDescription: string,
): string {
	const lostCount = arrows.filter(({ fate }) => fate === "lost").length;
	const contents =
		density === null
			? `${events.length} events, ${arrows.length} messages, ${lostCount} ${drawingLabels.lost}`
			: drawingLabels.density;
	const summary = `${heading.details.join(", ")}. ${nodes.map((node) => plan.nodes[node]?.name ?? `#${node}`).join(", ")}. ${contents}.`;
	return cutDescription === "" ? summary : `${summary} ${cutDescription}`;
}

/** @returns a standalone document, or with `isInline` an element for an HTML page */
export function timelineSvg(input: TimelineSvgInput): string {
	const { palette, heading, isInline, id = "timeline" } = input;
	const scene = buildScene(input);
	const layout = new TimelineLayout(scene);
	const surface = new SvgSurface(id);
	drawTimeline(surface, scene, layout);
	drawTimelineLegend(surface, scene, layout);
	const heightPx = scene.bottomPx + 2 + legendHeightPx;
	return svgDocument(
		{
			widthPx: scene.widthPx,
			heightPx,
			title: heading.title,
			description: describeTimeline(input, cutSentence(scene, layout)),
			background: palette.surface,
			id,
		},
		`${headingSvg(heading, palette, scene.widthPx)}\n${surface.take()}`,
		isInline,
	);
}
