/** The line of each message of a close-up, from the edge of one lane to that of another. Pure. */
import type { Box } from "../../geometry/boxes.ts";
import type { Point } from "../../geometry/points.ts";
import type { TimeAxis } from "../time-axis.ts";
import type { TimelineArrow } from "../timeline-data.ts";

export interface ArrowLine {
	readonly arrow: TimelineArrow;
	readonly from: Point;
	readonly to: Point;
	/** As of the end of the diagram. */
	readonly fate: TimelineArrow["fate"];
	/** It is already in transit at the start of the diagram. */
	readonly isSentEarlier: boolean;
}

export interface LineFrame {
	readonly axis: TimeAxis;
	/** A message that ends later is drawn in transit. */
	readonly toUs: number;
	laneOf(node: number): Box | undefined;
}

/** How far a line ends before its receiver's lane. */
const shortfallsPx = { delivered: 0, lostAtReceiver: 4, lostOnTheWay: 9, inTransit: 7 };
/** How far from its sender's lane a line begins that was sent before the axis does. */
const earlierStartPx = 2;
/** The slope of a message that is lost as it is sent. */
const instantLossPx = 18;

export const isLost = ({ fate }: ArrowLine): boolean => fate === "lostOnTheWay" || fate === "lostAtReceiver";

/** Undefined if it is wholly outside the axis, or does not join two lanes. */
export function lineOf(arrow: TimelineArrow, { axis, toUs, laneOf }: LineFrame): ArrowLine | undefined {
	const { sentUs, endUs } = arrow;
	const sender = laneOf(arrow.from);
	const receiver = laneOf(arrow.to);
	if (sender === undefined || receiver === undefined || sender.top === receiver.top) return undefined;
	// The axis clamps the times beyond it to its edges.
	const isAfterEnd = (atUs: number): boolean => atUs > toUs || axis.xOf(atUs - 1) >= axis.rightPx;
	const isSentEarlier = axis.xOf(sentUs + 1) <= axis.leftPx;
	if ((isSentEarlier && axis.xOf(endUs ?? toUs) <= axis.leftPx) || isAfterEnd(sentUs)) return undefined;

	const fate = endUs === null || isAfterEnd(endUs) ? "inTransit" : arrow.fate;
	const isDownward = sender.top < receiver.top;
	const headStartPx = isSentEarlier ? earlierStartPx : 0;
	const from = { x: axis.xOf(sentUs), y: isDownward ? sender.bottom + headStartPx : sender.top - headStartPx };
	const isLostAtOnce = fate === "lostOnTheWay" && endUs === sentUs;
	const endPx = isLostAtOnce ? from.x + instantLossPx : axis.xOf(endUs ?? toUs);
	const y = isDownward ? receiver.top - shortfallsPx[fate] : receiver.bottom + shortfallsPx[fate];
	return { arrow, from, to: { x: Math.min(endPx, axis.xOf(toUs)), y }, fate, isSentEarlier };
}
