/**
 * Fetches the data for the timeline's visible range: individual events and messages if there are few, density buckets
 * otherwise. No canvas access.
 */
import type { LabClient } from "../../../../contract/client.ts";
import { type EventPage, type PagedEvent, readEventPage } from "../../../../contract/event-page.ts";
import type { Band } from "../../../../drawing/bands.ts";
import { LocalClocks } from "../../../../drawing/event-timeline/local-clocks.ts";
import { isLogicalTimeBase } from "../../../../drawing/event-timeline/timeline-scene.ts";
import type { DiagramFault } from "../../../../drawing/event-timeline/timeline-types.ts";
import type { TimeScale } from "../../../../drawing/time-scale.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import type { ArrowView } from "../../../state/contract-types.ts";
import type { TimeBase } from "../state/run-state.ts";
import {
	type WindowPosition,
	windowAround,
	windowCentreUs,
	windowPosition,
	windowSizeFor,
} from "./causal-order-window.ts";
import { bucketGrid, type DetailLevel, detailLevel, eventsDrawnMax } from "./detail-level.ts";

/** Event counts per node and time bucket, drawn when the range has too many events to show individually. */
export interface Density {
	readonly fromUs: number;
	readonly bucketUs: number;
	readonly buckets: number;
	readonly nodes: readonly number[];
	readonly counts: Uint32Array;
	readonly lost: Uint32Array;
}

/** The subset drawn on a logical time axis when the range has too many events to order. */
export interface EventSubset {
	readonly side: WindowPosition;
	readonly eventCount: number;
	/** Times of its first and last event. */
	readonly firstUs: number;
	readonly lastUs: number;
	/** The range in which no event is omitted. */
	readonly fromUs: number;
	readonly toUs: number;
}

export interface VisibleData {
	readonly fromUs: number;
	readonly toUs: number;
	/** The end of the run when the data was requested. */
	readonly headUs: number;
	readonly level: DetailLevel;
	/** The visible range when the data was requested. `eventCount` belongs to it. */
	readonly countedRange: Pick<TimeScale, "fromUs" | "toUs">;
	readonly eventCount: number;
	/** Null if all events in the range are drawn. */
	readonly part: EventSubset | null;
	readonly density: Density | null;
	readonly events: readonly PagedEvent[];
	readonly arrows: readonly ArrowView[];
	readonly faults: readonly DiagramFault[];
	/** Fault intervals that overlap the range. */
	readonly bands: readonly Band[];
	/** Number of intervals beyond the response's limit. */
	readonly bandsOmitted: number;
	readonly clocks: LocalClocks | null;
}

export interface TimelineRequest {
	readonly scale: TimeScale;
	readonly nodes: readonly number[];
	readonly timeBase: TimeBase;
	readonly headUs: number;
	/** The time to centre on if only a subset can be drawn. */
	readonly aroundUs: number;
	readonly isPlaying: boolean;
}

/** The part of `RunController` that the timeline's queries need. */
export interface LoadedRun {
	readonly client: LabClient;
	readonly id: string;
	readonly plan: Plan;
}

interface Range {
	readonly runId: string;
	readonly fromUs: number;
	readonly toUs: number;
}

const eventsPerPage = 2_000;
const arrowsMax = 4_000;
const clockSampleCount = 128;
/** Reload the run's clock data once the run has grown by this factor. */
const clocksReloadRatio = 1.02;
const marginRatio = 0.15;

function toUint32Array(bytes: Uint8Array): Uint32Array {
	const copy = bytes.slice();
	return new Uint32Array(copy.buffer, 0, copy.length >>> 2);
}

/** Leaves out the margins, which are loaded only so that panning shows no gaps. */
function countInView(
	{ fromUs, toUs }: TimeScale,
	data: readonly PagedEvent[] | Density,
	clocks: LocalClocks | null,
): number {
	const overlapsView = (node: number, atUs: number, durationUs: number): boolean => {
		const axisUs = clocks?.localUs(node, atUs) ?? atUs;
		return axisUs + durationUs > fromUs && axisUs <= toUs;
	};
	if (!("counts" in data)) return data.filter(({ node, atUs }) => node >= 0 && overlapsView(node, atUs, 1)).length;
	const { nodes, buckets, bucketUs } = data;
	const isInView = (cell: number): boolean =>
		overlapsView(nodes[Math.floor(cell / buckets)] ?? -1, data.fromUs + (cell % buckets) * bucketUs, bucketUs);
	return data.counts.reduce((sum, count, cell) => (count > 0 && isInView(cell) ? sum + count : sum), 0);
}

export class TimelineLoader {
	/** Clock data for the whole run; loaded when the axis first shows node clocks. */
	clocks: LocalClocks | null = null;
	#clocksUntilUs = -1;
	#level: DetailLevel | undefined;
	readonly #client: LabClient;
	readonly #runId: string;
	readonly #plan: Plan;
	readonly #callOptions: { readonly signal: AbortSignal };

	/** @param signal cancels the requests in flight */
	constructor({ client, id, plan }: LoadedRun, signal: AbortSignal) {
		this.#client = client;
		this.#runId = id;
		this.#plan = plan;
		this.#callOptions = { signal };
	}

	/** @throws QuorateError if the log cannot be read */
	async load(request: TimelineRequest): Promise<VisibleData> {
		const { scale, nodes, timeBase, headUs } = request;
		const marginUs = (scale.toUs - scale.fromUs) * marginRatio;
		const axisRange = { fromUs: scale.fromUs - marginUs, toUs: scale.toUs + marginUs };
		// A range of node clock readings maps to a different range of simulation time.
		const simulationRange =
			timeBase === "local"
				? (await this.#loadRunClocks(headUs)).simulationRange(axisRange.fromUs, axisRange.toUs)
				: axisRange;
		const fromUs = Math.min(Math.max(0, Math.floor(simulationRange.fromUs)), Math.max(0, headUs - 1));
		// A playing run moves on while the request travels, and the response should include that.
		const endUs = request.isPlaying && timeBase === "true" ? Number.POSITIVE_INFINITY : headUs;
		const toUs = Math.max(fromUs + 1, Math.min(Math.ceil(simulationRange.toUs), endUs));
		const range = { runId: this.#runId, fromUs, toUs };
		const grid = bucketGrid(range, { spanUs: simulationRange.toUs - simulationRange.fromUs, widthPx: scale.widthPx });
		const reply = await this.#client.call("log.density", { ...range, ...grid, nodes }, this.#callOptions);
		const counts = toUint32Array(reply.counts);
		const eventCount = counts.reduce((sum, count) => sum + count, 0);
		const density: Density = {
			...reply,
			counts,
			lost: toUint32Array(reply.lost),
		};
		const common = {
			fromUs,
			toUs,
			headUs,
			countedRange: scale,
			eventCount,
			density,
			faults: reply.faults,
			bands: reply.bands,
			bandsOmitted: reply.bandsOmitted,
		};
		if (isLogicalTimeBase(timeBase) && eventCount > windowSizeFor(scale.widthPx))
			return { ...common, ...(await this.#fetchSubset(range, request)), level: "events", clocks: null };
		const level = isLogicalTimeBase(timeBase) ? "events" : detailLevel(eventCount, this.#level, request.isPlaying);
		this.#level = level;
		const isExact = level === "events";
		const [events, arrows, clocks] = await Promise.all([
			isExact ? this.#fetchEvents(range, nodes) : [],
			isExact ? this.#fetchArrows(range, nodes) : [],
			timeBase === "local" ? this.#fetchClocks(range) : null,
		]);
		const shownCount = isLogicalTimeBase(timeBase)
			? eventCount
			: countInView(scale, isExact ? events : density, clocks);
		return { ...common, eventCount: shownCount, level, part: null, events, arrows, clocks };
	}

	/** Fetches the events nearest to `aroundUs`, for a logical time axis. */
	async #fetchSubset(
		range: Range,
		{ scale, nodes, aroundUs, isPlaying }: TimelineRequest,
	): Promise<Pick<VisibleData, "part" | "events" | "arrows">> {
		const atUs = windowCentreUs(Math.floor(aroundUs), range);
		const countMax = windowSizeFor(scale.widthPx);
		const [before, after] = await Promise.all([
			this.#fetchNearest({ ...range, toUs: atUs }, nodes, { limit: countMax, backwards: true }),
			atUs < range.toUs
				? this.#fetchNearest({ ...range, fromUs: atUs + 1 }, nodes, { limit: countMax, backwards: false })
				: { events: [], omitted: 0 },
		]);
		const available = { before: before.events.length, after: after.events.length };
		const taken = windowAround(available, { countMax, isPlaying });
		const events = [...before.events.slice(available.before - taken.before), ...after.events.slice(0, taken.after)];
		const side = windowPosition(taken, {
			before: available.before + before.omitted,
			after: available.after + after.omitted,
		});
		const firstUs = events[0]?.atUs ?? range.fromUs;
		const lastUs = events.at(-1)?.atUs ?? range.fromUs;
		const part: EventSubset = {
			side,
			eventCount: events.filter(({ node }) => node >= 0).length,
			firstUs,
			lastUs,
			fromUs: side === "first" ? Math.min(scale.fromUs, firstUs) : firstUs,
			// During play the cursor keeps advancing past the last drawn event.
			toUs: isPlaying || side === "last" ? Math.max(scale.toUs, lastUs) : lastUs,
		};
		return { part, events, arrows: await this.#fetchArrows({ ...range, fromUs: firstUs, toUs: lastUs }, nodes) };
	}

	/** Fetches one page from either end of a range, in log order. `omitted` is a lower bound. */
	async #fetchNearest(
		range: Range,
		nodes: readonly number[],
		page: { readonly limit: number; readonly backwards: boolean },
	): Promise<{ readonly events: readonly PagedEvent[]; readonly omitted: number }> {
		const bounds = {
			...range,
			fromIndex: null,
			toIndex: null,
			kinds: null,
			nodes: this.#nodeFilter(nodes),
			text: null,
		};
		const reply = await this.#client.call("log.events", { ...bounds, ...page }, this.#callOptions);
		return { events: readEventPage(reply), omitted: reply.nextIndex === null ? 0 : 1 };
	}

	/** The node filter; null if no lane is hidden. */
	#nodeFilter(nodes: readonly number[]): readonly number[] | null {
		return nodes.length === this.#plan.nodes.length ? null : nodes;
	}

	/** Includes the messages between hidden lanes, for the indirect links, unless they would displace visible ones. */
	async #fetchArrows(range: Range, nodes: readonly number[]): Promise<readonly ArrowView[]> {
		const request = { ...range, nodes: null, limit: arrowsMax };
		const all = await this.#client.call("log.messages", request, this.#callOptions);
		if (!all.truncated || this.#nodeFilter(nodes) === null) return all.messages;
		return (await this.#client.call("log.messages", { ...request, nodes }, this.#callOptions)).messages;
	}

	async #fetchEvents(range: Range, nodes: readonly number[]): Promise<readonly PagedEvent[]> {
		const events: PagedEvent[] = [];
		let fromIndex: number | null = null;
		const nodeFilter = this.#nodeFilter(nodes);
		do {
			const bounds = { ...range, fromIndex, toIndex: null, kinds: null, nodes: nodeFilter, text: null };
			const page: EventPage = await this.#client.call(
				"log.events",
				{ ...bounds, limit: eventsPerPage, backwards: false },
				this.#callOptions,
			);
			events.push(...readEventPage(page));
			fromIndex = page.nextIndex;
		} while (fromIndex !== null && events.length < eventsDrawnMax * 1.3 && !this.#callOptions.signal.aborted);
		return events;
	}

	async #loadRunClocks(headUs: number): Promise<LocalClocks> {
		if (this.clocks !== null && headUs <= this.#clocksUntilUs * clocksReloadRatio && headUs >= this.#clocksUntilUs)
			return this.clocks;
		this.clocks = await this.#fetchClocks({ runId: this.#runId, fromUs: 0, toUs: Math.max(1, headUs) });
		this.#clocksUntilUs = headUs;
		return this.clocks;
	}

	async #fetchClocks(range: Range): Promise<LocalClocks> {
		const reply = await this.#client.call(
			"log.clocks",
			{ ...range, points: clockSampleCount, nodes: null },
			this.#callOptions,
		);
		const copy = reply.wallUs.slice();
		return new LocalClocks({ ...reply, wallUs: new Float64Array(copy.buffer, 0, copy.length >>> 3) });
	}
}
