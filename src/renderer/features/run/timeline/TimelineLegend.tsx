/** The legends of the timeline's two pictures. They have only what is drawn. */

import { memo, type ReactElement, useEffect, useRef } from "react";
import {
	drawSample,
	legendEntries,
	sampleHeightPx,
	sampleWidthPx,
} from "../../../../drawing/event-timeline/timeline-legend.ts";
import type { TimelineSymbol } from "../../../../drawing/event-timeline/timeline-symbols.ts";
import { palettes } from "../../../../drawing/palette.ts";
import type { Look } from "../../../../drawing/state-timeline/marks.ts";
import { stateTimelineStrings } from "../../../../drawing/state-timeline/strings.ts";
import type { StateTimelineLayout } from "../../../../drawing/state-timeline/timeline-layout.ts";
import { paintMarks } from "../../../../drawing/state-timeline/timeline-painter.ts";
import { isOneComputer, nodeNounOf } from "../../../../shared/plan/node-noun.ts";
import { measureTextWidth, prepareCanvas } from "../../../drawing/canvas.ts";
import { CanvasSurface } from "../../../drawing/canvas-surface.ts";
import { useActiveTheme } from "../../../drawing/use-theme.ts";
import { useRunState } from "../../../parts/context.ts";

interface LegendProps {
	readonly symbols: ReadonlySet<TimelineSymbol>;
}

/** Samples are drawn at twice their size, so that they stay sharp with large text. */
const sampleSize = { width: sampleWidthPx, height: sampleHeightPx, scale: 2 };

const swatchBox = { left: 6, right: sampleWidthPx - 1, top: 3, bottom: sampleHeightPx - 3 };
/** In the order of the legend. The others mean what their programs say. */
const explainedLooks: readonly Look[] = [
	"plain",
	"command",
	"task",
	"takeover",
	"leading",
	"troubled",
	"leadingTroubled",
	"paused",
	"down",
];

function Sample({ symbol, look }: { readonly symbol?: TimelineSymbol; readonly look?: Look }): ReactElement {
	const canvas = useRef<HTMLCanvasElement>(null);
	const theme = useActiveTheme();
	useEffect(() => {
		const context = canvas.current === null ? null : prepareCanvas(canvas.current, sampleSize);
		if (context === null) return;
		const surface = new CanvasSurface(context, measureTextWidth);
		const palette = palettes[theme];
		if (symbol !== undefined) drawSample({ surface, palette }, symbol, 0, sampleHeightPx / 2);
		if (look !== undefined) paintMarks(surface, [{ kind: "swatch", look, box: swatchBox, isRounded: true }], palette);
	}, [symbol, look, theme]);
	return <canvas ref={canvas} className="timeline-sample" />;
}

/** Explains the looks that no band of the picture has words for, or else all of them. */
export function StateLegend({ layout }: { readonly layout: StateTimelineLayout }): ReactElement {
	const bands = layout.lanes.flatMap((lane) => lane.bands);
	const drawn = explainedLooks.filter((look) => bands.some((band) => band.look === look));
	const hasIdle = isOneComputer(layout.plan);
	const hasWords = (look: Look): boolean => bands.some((band) => band.look === look && band.isLabelled);
	const wordless = drawn.filter((look) => (look === "plain" && hasIdle) || !hasWords(look));
	const { looks, idle } = stateTimelineStrings;
	return (
		<div className="legend state-legend">
			{(wordless.length > 0 ? wordless : drawn).map((look) => (
				<span key={look}>
					<Sample look={look} />
					{look === "plain" && hasIdle ? idle : looks[look]}
				</span>
			))}
		</div>
	);
}

export const EventLegend = memo(function EventLegend({ symbols }: LegendProps): ReactElement {
	const timeBase = useRunState((state) => state.timeBase);
	const nodeNoun = useRunState((state) => nodeNounOf(state.plan));
	return (
		<div className="legend timeline-legend">
			{legendEntries(symbols, timeBase, nodeNoun).map(({ symbol, label }) => (
				<span key={symbol}>
					<Sample symbol={symbol} />
					{label}
				</span>
			))}
		</div>
	);
});
