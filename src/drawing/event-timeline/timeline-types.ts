/** The input types of the timeline: events, messages, faults and event density. */

import type { ControlMark } from "../../shared/events/control-mark.ts";
import type { DecodedEvent } from "../../shared/events/event-record.ts";
import type { DropReason, EventKind } from "../../shared/events/event-schema.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { Band } from "../bands.ts";
import type { DiagramPin } from "../note-pin.ts";
import type { DrawingPalette } from "../palette.ts";
import type { StateTimelineData } from "../state-timeline/timeline-data.ts";
import type { Heading } from "../svg.ts";
import type { LocalClocks } from "./local-clocks.ts";

/** The horizontal axis: simulation time (`true`), node clocks, Lamport time (`causal`) or vector clocks. */
export type TimelineTimeBase = "true" | "local" | "causal" | "vector";

export interface DiagramEvent {
	readonly index: number;
	readonly atUs: number;
	readonly node: number;
	readonly kind: EventKind;
	readonly lamport: number;
	/** Of a control event, whose values tell a fault from a repair. */
	readonly fields?: DecodedEvent["fields"];
}

/** A message, from its send to its delivery or loss. */
export interface DiagramArrow {
	readonly from: number;
	readonly to: number;
	/** Index into the plan's names. */
	readonly name: number;
	/** The type of a program message. */
	readonly type?: string | undefined;
	readonly isReply?: boolean;
	/** Of a program's reply, the most telling one first. */
	readonly replyFields?: readonly string[] | undefined;
	/** Positive for a duplicate made by a link. */
	readonly copy?: number;
	readonly sentIndex: number;
	readonly sentUs: number;
	/** Index of the delivery or loss event; -1 while the message is in flight. */
	readonly endIndex: number;
	readonly endUs: number;
	/** The outcome; `underWay` means in flight. */
	readonly fate: "delivered" | "lost" | "underWay" | string;
	/** Why it was lost. */
	readonly reason?: DropReason | null;
	/** The link on which it was lost, if any. */
	readonly lostOnLink?: number | undefined;
}

/** A control event. */
export interface DiagramFault {
	/** Of its event. */
	readonly index?: number;
	readonly atUs: number;
	readonly kind: string;
	/** -1 unless it concerns a node. */
	readonly node: number;
	readonly mark: ControlMark | null;
}

/** Event counts per time bucket; `counts` and `lost` have one row per node. */
export interface DiagramDensity {
	readonly fromUs: number;
	readonly bucketUs: number;
	readonly buckets: number;
	readonly nodes: readonly number[];
	readonly counts: ArrayLike<number>;
	/** Lost messages, by their receiver. */
	readonly lost: ArrayLike<number>;
}

/** The causal past and future of the selected event, as event indices. */
export interface DiagramCausality {
	readonly index: number;
	readonly past: ReadonlySet<number>;
	readonly future: ReadonlySet<number>;
}

/** Everything needed to render a standalone timeline. */
export interface TimelineSvgInput {
	readonly plan: Plan;
	/** The lanes, top to bottom. */
	readonly nodes: readonly number[];
	readonly fromUs: number;
	readonly toUs: number;
	/** Nobody chose `toUs`, so the picture may end earlier if nothing happens for long. */
	readonly isOpenEnded?: boolean;
	/** The end of the log. */
	readonly headUs: number;
	readonly timeBase: TimelineTimeBase;
	/** Required for the `local` time base. */
	readonly clocks: LocalClocks | null;
	readonly events: readonly DiagramEvent[];
	readonly arrows: readonly DiagramArrow[];
	/** Index of the first event that differs from the compared run. Events from there on have a different shape. */
	readonly divergesAt?: number | null;
	/** If set, drawn instead of events and arrows. */
	readonly density: DiagramDensity | null;
	/** The control events of the time range, in log order. */
	readonly faults: readonly DiagramFault[];
	/** The bands that overlap the time range. */
	readonly bands: readonly Band[];
	/** Number of further bands, which exceeded a limit. */
	readonly bandsOmitted?: number;
	/** Of the time range. Drawn only in simulation time. */
	readonly account?: Pick<StateTimelineData, "points" | "work" | "outages" | "failedChecks">;
	readonly pins?: readonly DiagramPin[];
	/** The selected time, or null. */
	readonly shownUs: number | null;
	/** Index of the selected event. */
	readonly selected?: number | null;
	/** The causal past and future of the selected event. */
	readonly cone?: DiagramCausality | null;
	readonly heading: Heading;
	readonly palette: DrawingPalette;
	readonly widthPx?: number;
	readonly isInline?: boolean;
	readonly id?: string;
}
