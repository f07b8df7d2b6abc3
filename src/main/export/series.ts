/**
 * Time series of load and latency for charts, aggregated from the events in a range. A point is one time bucket of
 * `stepUs`; a lane is a node's row in the result. A request is a root span, as in the list of requests.
 */
import type { CallReply } from "../../contract/calls.ts";
import { offsetOf, readUs } from "../../shared/events/event-record.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { atUsOf, idOf, kindOf, nodeOf } from "../session-store/log-location.ts";
import type { EventQuery, StoredEvent } from "../session-store/reader.ts";

export interface SeriesLog {
	readonly session: {
		readonly plan: Plan;
		events(query: EventQuery): Iterable<StoredEvent>;
		head(branch?: number): { readonly untilUs: number };
	};
	readonly branch: number;
	readonly eventCount: number;
}

export interface SeriesRange {
	readonly fromUs: number;
	readonly toUs: number;
	readonly points: number;
	readonly nodes: readonly number[] | null;
}

const computeStartedOffset = offsetOf("computeFinished", "startedUs");
const startedSequenceOffset = offsetOf("spanStarted", "spanSequence");
const parentSequenceOffset = offsetOf("spanStarted", "parentSequence");
const finishedSequenceOffset = offsetOf("spanFinished", "spanSequence");
const spanStartedOffset = offsetOf("spanFinished", "startedUs");
/** Sample limit per point. On reaching it, every second sample is dropped. */
const latenciesMax = 4_096;

/** A bounded latency sample of one point. When full, it drops half its values and halves the sampling rate. */
class LatencySample {
	#values: number[] = [];
	#stride = 1;
	#seenCount = 0;

	add(us: number): void {
		if (this.#seenCount++ % this.#stride !== 0) return;
		this.#values.push(us);
		if (this.#values.length < latenciesMax) return;
		this.#values = this.#values.filter((_, i) => i % 2 === 0);
		this.#stride *= 2;
	}

	/** Nearest-rank percentiles; NaN for an empty sample. */
	percentiles(ranks: readonly number[]): number[] {
		const sorted = [...this.#values].sort((a, b) => a - b);
		return ranks.map((rank) =>
			sorted.length === 0 ? Number.NaN : (sorted[Math.max(0, Math.ceil(rank * sorted.length) - 1)] as number),
		);
	}
}

interface Sums {
	readonly busyUs: Float64Array;
	readonly latencies: (LatencySample | undefined)[];
	readonly delivered: Float32Array;
	readonly lost: Float32Array;
}

function addAt(sums: Float32Array | Float64Array, index: number, amount: number): void {
	if (index >= 0 && index < sums.length) sums[index] = (sums[index] as number) + amount;
}

/** Distributes an interval of CPU work over the points that it covers. */
function distributeBusyTime(
	busyUs: Float64Array,
	lane: number,
	work: { readonly startUs: number; readonly endUs: number },
	{ fromUs, stepUs, points }: Grid,
): void {
	const startUs = Math.max(fromUs, work.startUs);
	for (let point = Math.max(0, Math.floor((startUs - fromUs) / stepUs)); point < points; point++) {
		const pointStartUs = fromUs + point * stepUs;
		if (pointStartUs >= work.endUs) return;
		addAt(busyUs, lane * points + point, Math.min(work.endUs, pointStartUs + stepUs) - Math.max(startUs, pointStartUs));
	}
}

interface Grid {
	readonly fromUs: number;
	readonly stepUs: number;
	readonly points: number;
}

const bytesOf = (values: Float32Array): Uint8Array => new Uint8Array(values.buffer);

/** The last points may lie beyond the end of the log. Callers must not draw points after `reachUs`. */
export function computeSeries(log: SeriesLog, range: SeriesRange): CallReply<"log.series"> {
	const fold = new SeriesFold(log.session.plan, range);
	const { toUs } = range;
	for (const event of log.session.events({ branch: log.branch, toUs, toIndex: log.eventCount - 1 })) fold.add(event);
	return fold.result(log.session.head(log.branch).untilUs);
}

/** Accumulates the series one event at a time. Expects the events from the start of the log. */
export class SeriesFold {
	readonly #plan: Plan;
	readonly #lanes: readonly number[];
	readonly #laneByNode: ReadonlyMap<number, number>;
	readonly #grid: Grid;
	readonly #sums: Sums;
	/** Sequence numbers of the open root spans, by lane. A span's last event does not name its parent. */
	readonly #openRequests: readonly Set<number>[];

	constructor(plan: Plan, { fromUs, toUs, points, nodes }: SeriesRange) {
		this.#plan = plan;
		this.#lanes = (nodes ?? plan.nodes.map((_, node) => node)).filter((node) => node < plan.nodes.length);
		this.#laneByNode = new Map(this.#lanes.map((node, lane) => [node, lane]));
		this.#openRequests = this.#lanes.map(() => new Set());
		this.#grid = { fromUs, stepUs: Math.max(1, toUs - fromUs + 1) / points, points };
		this.#sums = {
			busyUs: new Float64Array(this.#lanes.length * points),
			latencies: new Array<LatencySample | undefined>(points).fill(undefined),
			delivered: new Float32Array(points),
			lost: new Float32Array(points),
		};
	}

	add(event: StoredEvent): void {
		const lane = this.#laneByNode.get(nodeOf(event));
		if (lane === undefined) return;
		const sums = this.#sums;
		const { fromUs, stepUs, points } = this.#grid;
		const atUs = atUsOf(event);
		const isRequestEnd = this.#trackRequests(event, lane);
		if (atUs < fromUs) return;
		const point = Math.min(points - 1, Math.floor((atUs - fromUs) / stepUs));
		switch (kindOf(event)) {
			case idOf.computeFinished:
				distributeBusyTime(
					sums.busyUs,
					lane,
					{ startUs: readUs(event.words, event.start + computeStartedOffset), endUs: atUs },
					this.#grid,
				);
				return;
			case idOf.messageDelivered:
				addAt(sums.delivered, point, 1);
				return;
			case idOf.messageDropped:
				addAt(sums.lost, point, 1);
				return;
			case idOf.spanFinished: {
				if (!isRequestEnd) return;
				const latencies = sums.latencies[point] ?? new LatencySample();
				latencies.add(atUs - readUs(event.words, event.start + spanStartedOffset));
				sums.latencies[point] = latencies;
				return;
			}
		}
	}

	/** @returns whether the event finishes a request */
	#trackRequests(event: StoredEvent, lane: number): boolean {
		const { words, start } = event;
		const open = this.#openRequests[lane] as Set<number>;
		const kind = kindOf(event);
		if (kind === idOf.nodeCrashed) open.clear();
		else if (kind === idOf.spanStarted && words[start + parentSequenceOffset] === 0)
			open.add(words[start + startedSequenceOffset] as number);
		return kind === idOf.spanFinished && open.delete(words[start + finishedSequenceOffset] as number);
	}

	/** @param reachUs end time of the log at the time of the query */
	result(reachUs: number): CallReply<"log.series"> {
		const lanes = this.#lanes;
		const sums = this.#sums;
		const { stepUs, points } = this.#grid;
		const utilisation = new Float32Array(lanes.length * points);
		for (const [lane, node] of lanes.entries()) {
			const cores = this.#plan.nodes[node]?.cores ?? 1;
			for (let point = 0; point < points; point++)
				utilisation[lane * points + point] = (sums.busyUs[lane * points + point] as number) / (stepUs * cores);
		}
		const p50 = new Float32Array(points).fill(Number.NaN);
		const p99 = new Float32Array(points).fill(Number.NaN);
		for (const [point, latencies] of sums.latencies.entries()) {
			const [median, percentile99] = latencies?.percentiles([0.5, 0.99]) ?? [];
			p50[point] = median ?? Number.NaN;
			p99[point] = percentile99 ?? Number.NaN;
		}
		return {
			...this.#grid,
			reachUs,
			nodes: [...lanes],
			utilisation: bytesOf(utilisation),
			p50Us: bytesOf(p50),
			p99Us: bytesOf(p99),
			delivered: bytesOf(sums.delivered),
			lost: bytesOf(sums.lost),
		};
	}
}
