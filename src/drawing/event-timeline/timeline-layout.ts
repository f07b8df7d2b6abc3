/**
 * Horizontal layout of the timeline for each time base (simulation time, local clocks, Lamport time, vector clocks):
 * the positions of events, the spans of bands, and the cut at the selected time. In logical time, events are ordered by
 * rank: their Lamport timestamp or the sum of their vector clock. Pure.
 */

import { countLeading } from "../../shared/count-leading.ts";
import type { Band } from "../bands.ts";
import { xOf } from "../time-scale.ts";
import { buildCausalOrder } from "./causal-order.ts";
import { isLogicalTimeBase, nameColumnPx, type TimelineScene } from "./timeline-scene.ts";
import type { DiagramEvent } from "./timeline-types.ts";
import { vectorClocks, vectorSum } from "./vector-order.ts";

const logicalAxisMarginPx = 26;
/** Gap between an event and the following cut. */
const cutGapPx = 9;
/** Spacing of control events after the last timestamped event of a lane. */
const controlEventStepPx = 26;

/** A horizontal range in pixels. */
export interface Span {
	readonly from: number;
	readonly to: number;
}

/** Where the selected time crosses a lane. */
export interface LaneCut {
	readonly node: number;
	readonly x: number;
	/**
	 * Rank of the lane's last event at or before the cut. Undefined if none is visible or the time base is not logical.
	 */
	readonly lastRank: number | undefined;
}

interface LanePosition {
	readonly index: number;
	readonly atUs: number;
	readonly x: number;
	/** The event has a logical timestamp; control events have none. */
	readonly isStamped: boolean;
}

export type TimelineLayoutInput = Pick<TimelineScene, "plan" | "scale" | "timeBase" | "clocks" | "events" | "arrows">;

/** The log files what the network does with a message under its sender, but it does not happen on that node. */
export function isLaneEvent({ kind }: Pick<DiagramEvent, "kind">): boolean {
	return !kind.startsWith("message") || kind === "messageSent" || kind === "messageDelivered";
}

export class TimelineLayout {
	/** The distinct ranks on the axis; null unless the time base is logical. */
	readonly stamps: readonly number[] | null;
	/** Vector clocks by event index; empty for other time bases. */
	readonly vectors: ReadonlyMap<number, Uint32Array>;
	readonly #input: TimelineLayoutInput;
	readonly #ranks = new Map<number, number>();
	readonly #ratioOf: (rank: number) => number;
	/** The positioned events of each lane; only in logical time. */
	readonly #lanes = new Map<number, readonly LanePosition[]>();
	readonly #xByEventIndex = new Map<number, number>();

	constructor(input: TimelineLayoutInput) {
		this.#input = input;
		const { timeBase, events, arrows, scale, plan } = input;
		const isLogical = isLogicalTimeBase(timeBase);
		const visible = isLogical
			? events.filter(({ atUs, node }) => node >= 0 && atUs >= scale.fromUs && atUs <= scale.toUs)
			: [];
		const stamped = visible.filter(({ lamport }) => lamport > 0);
		this.vectors = timeBase === "vector" ? vectorClocks(stamped, arrows, plan.nodes.length) : new Map();
		for (const { index, lamport } of stamped) {
			const clock = this.vectors.get(index);
			this.#ranks.set(index, timeBase === "causal" ? lamport : clock === undefined ? 0 : vectorSum(clock));
		}
		const order = buildCausalOrder([...this.#ranks].map(([index, lamport]) => ({ index, lamport })));
		this.stamps = isLogical ? order.stamps : null;
		this.#ratioOf = order.ratioOf;
		this.#layOutLanes(visible);
	}

	/** Control events have no logical timestamp, so they are spread between their neighbours on the lane. */
	#layOutLanes(events: readonly DiagramEvent[]): void {
		const lanes = Map.groupBy(events.filter(isLaneEvent), ({ node }) => node);
		for (const [node, lane] of lanes) {
			const positions: LanePosition[] = [];
			let unstamped: DiagramEvent[] = [];
			const flushUnstamped = (nextX: number | undefined): void => {
				const previousX = positions.at(-1)?.x ?? nameColumnPx;
				const stepPx = nextX === undefined ? controlEventStepPx : (nextX - previousX) / (unstamped.length + 1);
				unstamped.forEach(({ index, atUs }, i) => {
					const x = Math.min(previousX + stepPx * (i + 1), nameColumnPx + this.#input.scale.widthPx - 4);
					positions.push({ index, atUs, x, isStamped: false });
				});
				unstamped = [];
			};
			for (const event of lane) {
				const rank = this.#ranks.get(event.index);
				if (rank === undefined) {
					unstamped.push(event);
					continue;
				}
				const x = this.xOfRank(rank);
				flushUnstamped(x);
				positions.push({ index: event.index, atUs: event.atUs, x, isStamped: true });
			}
			flushUnstamped(undefined);
			this.#lanes.set(node, positions);
			for (const { index, x } of positions) this.#xByEventIndex.set(index, x);
		}
	}

	get isLogicalTime(): boolean {
		return this.stamps !== null;
	}

	/** An event's Lamport timestamp or vector sum. Undefined if it has none or the time base is not logical. */
	rankOf(index: number): number | undefined {
		return this.#ranks.get(index);
	}

	xOfRank(rank: number): number {
		return (
			nameColumnPx + logicalAxisMarginPx + this.#ratioOf(rank) * (this.#input.scale.widthPx - 2 * logicalAxisMarginPx)
		);
	}

	/**
	 * The x of a simulation time on a node's lane (-1: no lane, at the median of the clocks). Not meaningful in logical
	 * time.
	 */
	xAt(node: number, atUs: number): number {
		const { clocks, timeBase, scale } = this.#input;
		if (timeBase !== "local" || clocks === null) return nameColumnPx + xOf(scale, atUs);
		return nameColumnPx + xOf(scale, node < 0 ? clocks.medianUs(atUs) : clocks.localUs(node, atUs));
	}

	/** In logical time: an x after the lane's events up to `atUs`, and after `causeX`. */
	xAfter(node: number, atUs: number, causeX: number): number {
		const lane = this.#lanes.get(node) ?? [];
		const precedingCount = countBefore(lane, atUs + 1);
		const fromX = Math.max(causeX, lane[precedingCount - 1]?.x ?? nameColumnPx);
		const toX = lane[precedingCount]?.x ?? nameColumnPx + this.#input.scale.widthPx;
		return toX > fromX ? Math.min(fromX + 2 * cutGapPx, (fromX + toX) / 2) : fromX;
	}

	/** In logical time, only events in the visible range have a position. */
	hasPosition({ index }: Pick<DiagramEvent, "index">): boolean {
		return this.stamps === null || this.#xByEventIndex.has(index);
	}

	xOfEvent({ node, atUs, index }: Pick<DiagramEvent, "node" | "atUs" | "index">): number {
		return this.stamps === null ? this.xAt(node, atUs) : (this.#xByEventIndex.get(index) ?? nameColumnPx);
	}

	/**
	 * The horizontal span of a band on a lane. In logical time only events have positions, so the span runs from the
	 * band's start event to its end event, or else between the neighbouring events of the lane.
	 */
	spanOn(
		node: number,
		{ fromUs, toUs, index }: Pick<Band, "fromUs" | "toUs" | "index">,
		headUs: number,
	): Span | undefined {
		const endUs = Math.min(toUs ?? Number.POSITIVE_INFINITY, headUs);
		if (this.stamps === null) return { from: this.xAt(node, fromUs), to: this.xAt(node, endUs) };
		const { scale } = this.#input;
		if (fromUs > scale.toUs || endUs < scale.fromUs) return undefined;
		const lane = this.#lanes.get(node) ?? [];
		const from = this.#xByEventIndex.get(index) ?? spanStartX(lane, countBefore(lane, fromUs));
		const endEvent = toUs === null ? undefined : lane.find((position) => !position.isStamped && position.atUs === toUs);
		const to =
			endEvent?.x ??
			spanEndX(
				lane,
				countBefore(lane, endUs),
				endUs < Math.min(scale.toUs, headUs) ? undefined : nameColumnPx + scale.widthPx,
			);
		return to > from ? { from, to } : undefined;
	}

	/**
	 * Where a simulation time crosses each lane: at the clock's reading or, in logical time, after the lane's last event
	 * at or before it. The cut is consistent, because no message arrives before it is sent, and is as straight as the
	 * order allows.
	 * @returns an empty list if the time is outside the visible range
	 * @source Chandy and Lamport, Distributed Snapshots (1985); Mattern, Virtual Time and Global States (1989)
	 */
	cutOf(nodes: readonly number[], atUs: number): readonly LaneCut[] {
		if (this.stamps === null) return nodes.map((node) => ({ node, x: this.xAt(node, atUs), lastRank: undefined }));
		const { scale } = this.#input;
		if (atUs < scale.fromUs || atUs > scale.toUs || this.stamps.length === 0) return [];
		const lanes = nodes.map((node) => {
			const lane = this.#lanes.get(node) ?? [];
			const precedingCount = countBefore(lane, atUs + 1);
			const last = lane.slice(0, precedingCount).findLast(({ isStamped }) => isStamped);
			return {
				node,
				before: lane[precedingCount - 1],
				after: lane[precedingCount],
				lastRank: last === undefined ? undefined : this.rankOf(last.index),
			};
		});
		const preferredX = lanes.reduce(
			(max, { before }) => Math.max(max, (before?.x ?? nameColumnPx) + cutGapPx),
			nameColumnPx + cutGapPx,
		);
		return lanes.map(({ node, before, after, lastRank }) => {
			const minX = (before?.x ?? nameColumnPx) + cutGapPx;
			const maxX = (after?.x ?? Number.POSITIVE_INFINITY) - cutGapPx;
			return { node, x: minX <= maxX ? Math.min(Math.max(preferredX, minX), maxX) : (minX + maxX) / 2, lastRank };
		});
	}
}

/** The x at which a span starts, given the number of lane events before it. */
function spanStartX(lane: readonly LanePosition[], precedingCount: number): number {
	const before = lane[precedingCount - 1]?.x;
	const after = lane[precedingCount]?.x;
	if (before === undefined) return nameColumnPx;
	return after === undefined ? before + cutGapPx : (before + after) / 2;
}

/** Like `spanStartX`, for the end. @param edgePx the right edge, if the span extends beyond the visible range */
function spanEndX(lane: readonly LanePosition[], precedingCount: number, edgePx: number | undefined): number {
	const before = lane[precedingCount - 1]?.x ?? nameColumnPx;
	const after = lane[precedingCount]?.x;
	return after === undefined ? (edgePx ?? before + 2 * cutGapPx) : (before + after) / 2;
}

/** Number of lane events before `atUs`. */
function countBefore(lane: readonly LanePosition[], atUs: number): number {
	return countLeading(lane, (position) => position.atUs < atUs);
}
