/** The time axis of a state timeline. Pure. */
import { formatSeconds, longTimeUsMin } from "../../shared/time-text.ts";
import { computeTicks, type Tick } from "../time-scale.ts";
import type { TimeSpan } from "./timeline-data.ts";

export interface PlotEdges {
	readonly leftPx: number;
	readonly rightPx: number;
}

export interface TimeAxis extends PlotEdges {
	/** Never decreases, and stays between the edges. */
	xOf(atUs: number): number;
	/** The layout leaves out a label that would touch the one before it. */
	readonly ticks: readonly Tick[];
	readonly isToScale: boolean;
	/** The shortened times without messages, each with its true length. */
	readonly silences: readonly (PlotEdges & { readonly label: string })[];
}

const tickGapPxMin = 56;

export function linearAxis({ fromUs, toUs }: TimeSpan, { leftPx, rightPx }: PlotEdges): TimeAxis {
	const widthPx = rightPx - leftPx;
	const spanUs = Math.max(1, toUs - fromUs);
	const ticks = computeTicks({ fromUs, toUs: fromUs + spanUs, widthPx }, tickGapPxMin);
	// In seconds for as long as the turning points are.
	const labelOf = ({ atUs, label }: Tick): string => (toUs < longTimeUsMin ? formatSeconds(atUs) : label);
	return {
		leftPx,
		rightPx,
		xOf: (atUs) => leftPx + widthPx * Math.min(1, Math.max(0, (atUs - fromUs) / spanUs)),
		ticks: ticks
			.filter(({ atUs }) => atUs >= 0)
			.map((tick) => ({ ...tick, label: labelOf(tick), xPx: leftPx + tick.xPx })),
		isToScale: true,
		silences: [],
	};
}
