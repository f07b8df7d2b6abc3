/**
 * Draws and describes the cut, where the selected time crosses the timeline's lanes: a vertical line in simulation
 * time, a mark per lane in local time, and a consistent cut in logical time. Pure.
 */

import { formatShortDuration, formatStopwatch } from "../../shared/time-text.ts";
import { drawingLabels } from "../labels.ts";
import { palettes } from "../palette.ts";
import type { Surface } from "../surface.ts";
import { rankText } from "./timeline-frame.ts";
import type { LaneCut, TimelineLayout } from "./timeline-layout.ts";
import { axisPx, nameColumnPx, type TimelineScene } from "./timeline-scene.ts";

const describedLanesMax = 12;
const lineStyle = { widthPx: 2.5 } as const;

/** Text and position of the selected time's label on the axis. */
export interface CutLabel {
	readonly text: string;
	readonly x: number;
	/** Left and right edge. */
	readonly from: number;
	readonly to: number;
}

function laneCuts({ lanes, shownUs }: TimelineScene, layout: TimelineLayout): readonly LaneCut[] {
	return shownUs === null ? [] : layout.cutOf(lanes.nodes, shownUs);
}

/** Places the label above the line, or above the first lane's mark. Null if it is out of view. */
export function cutLabel(surface: Surface, scene: TimelineScene, layout: TimelineLayout): CutLabel | null {
	const { shownUs, timeBase, widthPx } = scene;
	if (shownUs === null) return null;
	const x = timeBase === "true" ? layout.xAt(-1, shownUs) : laneCuts(scene, layout)[0]?.x;
	if (x === undefined || x < nameColumnPx || x > widthPx) return null;
	const { main } = formatStopwatch(shownUs);
	const text = timeBase === "true" ? main : drawingLabels.simulationTime(main);
	const width = surface.widthOf(text, { sizePx: 11.5, weight: 700, isMono: true }) + 12;
	const from = Math.min(Math.max(x - width / 2, nameColumnPx - 8), widthPx - width - 2);
	return { text, x, from, to: from + width };
}

export function drawCutLabel(
	surface: Surface,
	{ palette, topPx }: TimelineScene,
	{ text, x, from, to }: CutLabel,
): void {
	const axisBottom = topPx + axisPx;
	surface.rect(
		{ x: from, y: topPx + 2, width: to - from, height: axisPx - 7, cornerRadiusPx: 5 },
		{ fill: palette.select },
	);
	surface.lines([[x - 5, axisBottom - 5, x + 5, axisBottom - 5, x, axisBottom + 1]], { fill: palette.select }, true);
	// The label is yellow in both themes, so its text is always dark.
	surface.text(text, {
		x: (from + to) / 2,
		y: topPx + 15.5,
		sizePx: 11.5,
		weight: 700,
		anchor: "middle",
		isMono: true,
		fill: palettes.light.ink,
	});
}

export function drawCut(surface: Surface, scene: TimelineScene, layout: TimelineLayout): void {
	const { shownUs, timeBase, palette, lanes, topPx, bottomPx } = scene;
	if (shownUs === null) return;
	const style = { stroke: palette.select, ...lineStyle };
	if (timeBase === "true") {
		const x = layout.xAt(-1, shownUs);
		surface.lines([[x, topPx + axisPx - 8, x, bottomPx]], style);
		return;
	}
	const cuts = laneCuts(scene, layout);
	if (cuts.length === 0) return;
	const halfHeight = lanes.laneHeightPx * 0.36;
	const ticks = cuts.map(({ node, x }) => [
		x,
		(lanes.yOf(node) ?? 0) - halfHeight,
		x,
		(lanes.yOf(node) ?? 0) + halfHeight,
	]);
	const connector = [[ticks[0]?.[0] ?? 0, topPx + axisPx - 4, ...ticks.flat()]];
	surface.withTitle(cutSentence(scene, layout), () => {
		surface.lines(connector, { stroke: palette.surface, strokeOpacity: 0.8, widthPx: 5 });
		// In local time the readings differ, so the connecting line is only a dashed guide.
		surface.lines(connector, layout.isLogicalTime ? style : { ...style, widthPx: 1.4, dash: [3, 4] });
		if (!layout.isLogicalTime) surface.lines(ticks, { ...style, widthPx: 3.5 });
	});
}

/**
 * Accessible description of the cut. Empty if it is out of view, or in simulation time, where the clock already shows
 * it.
 */
export function cutSentence(scene: TimelineScene, layout: TimelineLayout): string {
	const { shownUs, timeBase, plan, clocks } = scene;
	if (shownUs === null || timeBase === "true") return "";
	const cuts = laneCuts(scene, layout);
	if (cuts.length === 0) return "";
	const parts = cuts.slice(0, describedLanesMax).map(({ node, lastRank }) => {
		const name = plan.nodes[node]?.name ?? `#${node}`;
		if (timeBase === "local")
			return drawingLabels.cutReading(name, formatShortDuration(clocks?.localUs(node, shownUs) ?? shownUs));
		return lastRank === undefined
			? drawingLabels.cutBefore(name)
			: drawingLabels.cutAfter(name, rankText(scene, lastRank));
	});
	if (cuts.length > describedLanesMax) parts.push(drawingLabels.cutMore(cuts.length - describedLanesMax));
	const { main } = formatStopwatch(shownUs);
	return timeBase === "local"
		? drawingLabels.clockReadings(main, parts.join(", "))
		: drawingLabels.consistentCut(main, parts.join(", "));
}
