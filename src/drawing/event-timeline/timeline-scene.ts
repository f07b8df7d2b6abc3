/** The surface-independent description of a timeline to draw, and the dimensions that its parts share. */

import type { Plan } from "../../shared/plan/plan.ts";
import type { Band } from "../bands.ts";
import type { DiagramPin } from "../note-pin.ts";
import type { DrawingPalette } from "../palette.ts";
import type { TimeScale } from "../time-scale.ts";
import type { BandStrip } from "./band-strip.ts";
import type { LaneLayout } from "./lanes.ts";
import type { LocalClocks } from "./local-clocks.ts";
import type { TimelineSymbol } from "./timeline-symbols.ts";
import type {
	DiagramArrow,
	DiagramCausality,
	DiagramDensity,
	DiagramEvent,
	DiagramFault,
	TimelineTimeBase,
} from "./timeline-types.ts";

/** In logical time, positions show causal order instead of time. */
export function isLogicalTimeBase(timeBase: TimelineTimeBase): boolean {
	return timeBase === "causal" || timeBase === "vector";
}

export interface TimelineScene {
	readonly plan: Plan;
	readonly palette: DrawingPalette;
	readonly scale: TimeScale;
	readonly timeBase: TimelineTimeBase;
	/** Required for the `local` time base. */
	readonly clocks: LocalClocks | null;
	/** With the scroll offset already applied. */
	readonly lanes: LaneLayout;
	/** In log order, like the other lists. */
	readonly events: readonly DiagramEvent[];
	readonly arrows: readonly DiagramArrow[];
	/** If set, drawn instead of events and arrows. */
	readonly density: DiagramDensity | null;
	readonly bands: readonly Band[];
	/** Layout of the network faults above the lanes. */
	readonly strip: BandStrip;
	readonly faults: readonly DiagramFault[];
	readonly pins: readonly DiagramPin[];
	/** The end of the log. */
	readonly headUs: number;
	/** The time up to which a live run's events are loaded; by default `headUs`. */
	readonly loadedUntilUs?: number;
	/** The selected time, or null. */
	readonly shownUs: number | null;
	/** Index of the selected event. */
	readonly selected: number | null;
	readonly selectedNode: number | null;
	/** The causal past and future of the selected event. */
	readonly cone: DiagramCausality | null;
	/** Indices of the events that match the search; null without a search. */
	readonly matched: ReadonlySet<number> | null;
	/** The first event that differs from the compared run. Events from there on have a different shape. */
	readonly divergence: { readonly index: number; readonly atUs?: number } | null;
	/** Upper edge of the axis. */
	readonly topPx: number;
	readonly widthPx: number;
	/** Lower edge of the lane area. */
	readonly bottomPx: number;
}

/** Width of the lane name column. */
export const nameColumnPx = 112;
/** Height of the time axis. */
export const axisPx = 24;

/** Position of a drawn mark, for hit testing. `count` is the number of events that it represents. */
export interface EventMark {
	readonly x: number;
	readonly y: number;
	readonly index: number;
	readonly count: number;
}

/** What a part of the timeline drew: marks for hit testing, and symbols for the legend. */
export interface DrawnParts {
	readonly marks: readonly EventMark[];
	readonly symbols: ReadonlySet<TimelineSymbol>;
}

export function isXVisible({ widthPx }: Pick<TimelineScene, "widthPx">, x: number): boolean {
	return x >= nameColumnPx && x <= widthPx;
}

/** Whether the lane at `y` is at least partly in view. */
export function isLaneVisible(
	{ bottomPx, topPx, lanes }: Pick<TimelineScene, "bottomPx" | "topPx" | "lanes">,
	y: number,
): boolean {
	return y > topPx - lanes.laneHeightPx && y < bottomPx + lanes.laneHeightPx;
}
