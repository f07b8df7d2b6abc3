/**
 * Event counts by node and time at any zoom level. The log is read once into a fixed number of base buckets, which
 * widen as it grows. Long ranges are answered from these buckets, short ones from the events. Memory depends only on
 * the node count.
 */

import type { CallReply } from "../../contract/calls.ts";
import { bandsMax } from "../../contract/timeline-views.ts";
import { BandFold } from "../../drawing/bands.ts";
import { type CommandOwner, ownerOf } from "../../shared/command/command-owners.ts";
import { ControlMarkFold, isSpeedUp } from "../../shared/command/control-marks.ts";
import { loggedCommandOf } from "../../shared/command/logged-command.ts";
import { type DecodedEvent, decodeRecord, offsetOf } from "../../shared/events/event-record.ts";
import { eventKindById, eventSchema } from "../../shared/events/event-schema.ts";
import { decodeOrNull } from "../../shared/events/preview.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { labVisitorRate, rateOfRequest } from "../../shared/plan/visitor-rate.ts";
import { eventText } from "../../shared/projection/event-text.ts";
import { atUsOf, idOf, kindOf, nodeOf, type OpenLog } from "../session-store/log-location.ts";
import type { StoredEvent } from "../session-store/reader.ts";

type Fault = CallReply<"log.density">["faults"][number];

const droppedToOffset = offsetOf("messageDropped", "to");
const baseBucketCount = 4_096;
const initialBaseBucketUs = 64;
/** The index retains between one and two times this many recent faults. */
const faultsRetained = 10_000;
const faultsReturnedMax = 1_000;

export interface DensityRange {
	readonly fromUs: number;
	readonly toUs: number;
	readonly buckets: number;
	readonly nodes: readonly number[] | null;
}

/** Incrementally updated event counts of one log. */
export class DensityIndex {
	readonly #nodeCount: number;
	/** One lane of buckets per node. */
	readonly #counts: Uint32Array;
	/** Buckets of lost messages, for each node that should have received one. */
	readonly #lostByReceiver = new Map<number, Uint32Array>();
	#baseBucketUs = initialBaseBucketUs;
	readonly #faults: Fault[] = [];
	#evictedFaultCount = 0;
	/** Time of the latest evicted fault. */
	#lastEvictedUs = -1;
	readonly #bands: BandFold;
	readonly #marks: ControlMarkFold;
	/** Of the latest command, whose events directly follow it. */
	#owner: CommandOwner | null = null;
	#nextIndex = 0;

	constructor(plan: Plan) {
		this.#nodeCount = plan.nodes.length;
		this.#bands = new BandFold(plan);
		this.#marks = new ControlMarkFold(plan);
		this.#counts = new Uint32Array(this.#nodeCount * baseBucketCount);
	}

	/** Number of events indexed so far. */
	get eventCount(): number {
		return this.#nextIndex;
	}

	get bands(): Pick<BandFold, "within" | "switchedOnUs"> {
		return this.#bands;
	}

	/** Indexes up to `eventsMax` new events. @returns whether the index has caught up */
	advance(log: OpenLog, eventsMax: number): boolean {
		const endIndex = Math.min(log.eventCount, this.#nextIndex + eventsMax);
		for (const event of log.session.events({ branch: log.branch, fromIndex: this.#nextIndex, toIndex: endIndex - 1 }))
			this.#apply(event, log);
		this.#nextIndex = Math.max(this.#nextIndex, endIndex);
		return this.#nextIndex >= log.eventCount;
	}

	#apply(event: StoredEvent, { session: { plan } }: OpenLog): void {
		const atUs = atUsOf(event);
		while (atUs >= this.#baseBucketUs * baseBucketCount) this.#widen();
		const bucket = Math.floor(atUs / this.#baseBucketUs);
		const node = nodeOf(event);
		const kind = kindOf(event);
		if (node >= 0 && node < this.#nodeCount) increment(this.#counts, node * baseBucketCount + bucket);
		if (kind === idOf.messageDropped) this.#countLoss(receiverOf(event), bucket);
		const kindName = eventKindById[kind];
		if (kindName === undefined || eventSchema[kindName].class !== "control") return;
		const decoded = decodeRecord(event.words, event.start);
		if (typeof decoded === "string") return;
		this.#bands.take(decoded, event.index);
		if (kindName === "commandApplied") this.#owner = ownerOf(loggedCommandOf(decoded), plan);
		this.#faults.push({
			index: event.index,
			atUs,
			kind: kindName,
			node,
			mark: this.#marks.take(decoded),
			...(kindName === "nodeSlowed" && { isSpeedUp: isSpeedUp(decoded.fields) }),
			...(kindName === "linkChanged" && { link: Number(decoded.fields.link) }),
			...(kindName === "asked" && this.#markLoad(decoded, plan)),
			text: eventText(decoded, plan).slice(0, 1_000),
		});
		if (this.#faults.length > 2 * faultsRetained) this.#evictOldFaults();
	}

	/** A crowd's new rate has no event of its own, so its request is marked. */
	#markLoad(asked: DecodedEvent, plan: Plan): Pick<Fault, "mark" | "load"> | null {
		const perSecond = rateOfRequest(asked.node, decodeOrNull(asked.body), plan);
		if (perSecond === null) return null;
		const mark = perSecond === labVisitorRate(plan, asked.node) ? "repair" : "fault";
		return { mark, load: { perSecond, owner: this.#owner } };
	}

	#countLoss(receiver: number, bucket: number): void {
		if (receiver < 0 || receiver >= this.#nodeCount) return;
		const lost = this.#lostByReceiver.get(receiver) ?? new Uint32Array(baseBucketCount);
		this.#lostByReceiver.set(receiver, lost);
		increment(lost, bucket);
	}

	#evictOldFaults(): void {
		const evicted = this.#faults.splice(0, this.#faults.length - faultsRetained);
		this.#evictedFaultCount += evicted.length;
		this.#lastEvictedUs = evicted.at(-1)?.atUs ?? this.#lastEvictedUs;
	}

	/** Doubles the bucket width. */
	#widen(): void {
		const lanes = Array.from({ length: this.#nodeCount }, (_, lane) =>
			this.#counts.subarray(lane * baseBucketCount, (lane + 1) * baseBucketCount),
		);
		for (const counts of [...lanes, ...this.#lostByReceiver.values()]) {
			for (let i = 0; i < baseBucketCount / 2; i++)
				counts[i] = (counts[2 * i] as number) + (counts[2 * i + 1] as number);
			counts.fill(0, baseBucketCount / 2);
		}
		this.#baseBucketUs *= 2;
	}

	query(log: OpenLog, { fromUs, toUs, buckets, nodes }: DensityRange): CallReply<"log.density"> {
		const lanes = (nodes ?? log.session.plan.nodes.map((_, node) => node)).filter((node) => node < this.#nodeCount);
		const bucketUs = Math.max(1, toUs - fromUs + 1) / buckets;
		const counts = new Uint32Array(lanes.length * buckets);
		const lost = new Uint32Array(lanes.length * buckets);
		if (bucketUs >= this.#baseBucketUs) this.#resample({ fromUs, bucketUs, buckets, lanes, counts, lost });
		else countEvents(log, { fromUs, toUs, bucketUs, buckets, lanes, counts, lost });
		const inRange = this.#faults.filter(({ atUs }) => atUs >= fromUs && atUs <= toUs);
		const faults = inRange.slice(-faultsReturnedMax);
		const faultsOmitted =
			inRange.length - faults.length + (fromUs <= this.#lastEvictedUs ? this.#evictedFaultCount : 0);
		const { bands, omitted: bandsOmitted } = this.#bands.within(fromUs, toUs, bandsMax);
		const faultFields = { faults, faultsOmitted, bands, bandsOmitted };
		return {
			fromUs,
			bucketUs,
			buckets,
			nodes: lanes,
			counts: new Uint8Array(counts.buffer),
			lost: new Uint8Array(lost.buffer),
			...faultFields,
		};
	}

	/** Adds each base bucket entirely to the result bucket in which it starts. */
	#resample({ fromUs, bucketUs, buckets, lanes, counts, lost }: ResultBuckets): void {
		const lostByLane = lanes.map((node) => this.#lostByReceiver.get(node));
		const first = Math.max(0, Math.floor(fromUs / this.#baseBucketUs));
		for (let base = first; base < baseBucketCount; base++) {
			const bucket = Math.floor(Math.max(0, base * this.#baseBucketUs - fromUs) / bucketUs);
			if (bucket >= buckets) break;
			for (const [lane, node] of lanes.entries()) {
				add(counts, lane * buckets + bucket, this.#counts[node * baseBucketCount + base] as number);
				add(lost, lane * buckets + bucket, lostByLane[lane]?.[base] ?? 0);
			}
		}
	}
}

interface ResultBuckets {
	readonly fromUs: number;
	readonly bucketUs: number;
	readonly buckets: number;
	readonly lanes: readonly number[];
	readonly counts: Uint32Array;
	readonly lost: Uint32Array;
}

/** The receiver of a `messageDropped` event. */
function receiverOf({ words, start }: StoredEvent): number {
	return words[start + droppedToOffset] as number;
}

function add(counts: Uint32Array, index: number, amount: number): void {
	counts[index] = (counts[index] as number) + amount;
}

function increment(counts: Uint32Array, index: number): void {
	add(counts, index, 1);
}

function countEvents(
	log: OpenLog,
	{ fromUs, toUs, bucketUs, buckets, lanes, counts, lost }: ResultBuckets & { readonly toUs: number },
): void {
	const laneByNode = new Map(lanes.map((node, lane) => [node, lane]));
	for (const event of log.session.events({ branch: log.branch, fromUs, toUs, toIndex: log.eventCount - 1 })) {
		const bucket = Math.min(buckets - 1, Math.floor((atUsOf(event) - fromUs) / bucketUs));
		const lane = laneByNode.get(nodeOf(event));
		if (lane !== undefined) increment(counts, lane * buckets + bucket);
		const receiverLane = kindOf(event) === idOf.messageDropped ? laneByNode.get(receiverOf(event)) : undefined;
		if (receiverLane !== undefined) increment(lost, receiverLane * buckets + bucket);
	}
}
