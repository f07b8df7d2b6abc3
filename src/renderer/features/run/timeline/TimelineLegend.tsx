/** The legend of the symbols that the timeline has drawn. */

import { memo, type ReactElement, useEffect, useRef } from "react";
import {
	drawSample,
	legendEntries,
	sampleHeightPx,
	sampleWidthPx,
} from "../../../../drawing/event-timeline/timeline-legend.ts";
import type { TimelineSymbol } from "../../../../drawing/event-timeline/timeline-symbols.ts";
import { palettes } from "../../../../drawing/palette.ts";
import { nodeNounOf } from "../../../../shared/plan/node-noun.ts";
import { measureTextWidth, prepareCanvas } from "../../../drawing/canvas.ts";
import { CanvasSurface } from "../../../drawing/canvas-surface.ts";
import { useActiveTheme } from "../../../drawing/use-theme.ts";
import { useRunState } from "../../../parts/context.ts";

interface LegendProps {
	readonly symbols: ReadonlySet<TimelineSymbol>;
}

/** Samples are drawn at twice their size, so that they stay sharp with large text. */
const sampleSize = { width: sampleWidthPx, height: sampleHeightPx, scale: 2 };

function Sample({ symbol }: { readonly symbol: TimelineSymbol }): ReactElement {
	const canvas = useRef<HTMLCanvasElement>(null);
	const theme = useActiveTheme();
	useEffect(() => {
		const context = canvas.current === null ? null : prepareCanvas(canvas.current, sampleSize);
		if (context === null) return;
		const surface = new CanvasSurface(context, measureTextWidth);
		drawSample({ surface, palette: palettes[theme] }, symbol, 0, sampleHeightPx / 2);
	}, [symbol, theme]);
	return <canvas ref={canvas} className="timeline-sample" />;
}

export const TimelineLegend = memo(function TimelineLegend({ symbols }: LegendProps): ReactElement {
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
