/** Reads the data of a timeline drawing from a log. Above a limit, a density map replaces the individual events. */

import { type Band, BandFold } from "../../drawing/bands.ts";
import { isLaneEvent } from "../../drawing/event-timeline/timeline-layout.ts";
import type {
	DiagramArrow,
	DiagramDensity,
	DiagramEvent,
	DiagramFault,
} from "../../drawing/event-timeline/timeline-types.ts";
import type { StateTimelineData } from "../../drawing/state-timeline/timeline-data.ts";
import { registry } from "../../os/registry.ts";
import { ControlMarkFold } from "../../shared/command/control-marks.ts";
import { offsetOf, readUs, recordAtWord, recordNodeWord } from "../../shared/events/event-record.ts";
import { dropReasons, eventKindById, eventSchema } from "../../shared/events/event-schema.ts";
import { messageKey } from "../../shared/events/message-pairing.ts";
import { describeReplyFields, isReplyType, readMessageBody } from "../../shared/events/program-messages.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { spellingOf } from "../../shared/projection/program-nodes.ts";
import { RunAccount } from "../run/run-account.ts";
import { readOutcomes, readPoints } from "../timeline/timeline-account.ts";
import { type SentMessage, SentMessages } from "./sent-messages.ts";
import {
	decodeEvent,
	type ExportFilter,
	type ExportSource,
	type IndexedEvent,
	matchesFilter,
	toEventQuery,
} from "./source.ts";

export interface TimelineData {
	readonly fromUs: number;
	readonly toUs: number;
	/** The filter has no end time. */
	readonly isOpenEnded: boolean;
	readonly headUs: number;
	readonly events: readonly DiagramEvent[];
	readonly arrows: readonly DiagramArrow[];
	readonly density: DiagramDensity | null;
	readonly faults: readonly DiagramFault[];
	/** Fault intervals that overlap the range. */
	readonly bands: readonly Band[];
	readonly bandsOmitted: number;
	readonly account: Pick<StateTimelineData, "points" | "work" | "outages" | "failedChecks">;
}

export interface TimelineDataOptions {
	readonly filter: ExportFilter;
	readonly nodes: readonly number[];
	/** Above this count, a density map is drawn. */
	readonly eventsMax: number;
	readonly buckets: number;
}

const droppedToOffset = offsetOf("messageDropped", "to");
const faultsMax = 4_000;
const bandsMax = 1_000;

/** Yields periodically to allow cancellation. */
export function* readTimelineData(
	source: ExportSource,
	{ filter, nodes, eventsMax, buckets }: TimelineDataOptions,
): Generator<"", TimelineData> {
	const head = source.head(filter.branch ?? 0);
	const headUs = head.untilUs;
	const fromUs = filter.fromUs ?? 0;
	const toUs = Math.max(fromUs + 1, Math.min(filter.toUs ?? headUs, Math.max(headUs, fromUs + 1)));
	const densityMap = new DensityMap(nodes, { fromUs, toUs, buckets });
	const inFlight = new SentMessages();
	const events: DiagramEvent[] = [];
	const arrows: DiagramArrow[] = [];
	const faults: DiagramFault[] = [];
	const markFold = new ControlMarkFold(source.plan);
	const bandFold = new BandFold(source.plan);
	const account = new RunAccount(source.plan, registry);
	const shownNodes = new Set(nodes);
	const visibleSends = new Set<string>();
	// A filter of events selects messages by their ends, and a message that spans the range has neither in it.
	const showsSpanning = filter.kinds === undefined && filter.search?.isEmpty !== false;
	/** For a message whose end is not visible. `endUs` is infinite if it has none. */
	const isDrawn = ({ from, sequence, sentUs }: SentMessage, endUs: number): boolean =>
		visibleSends.has(messageKey(from, sequence)) ||
		(showsSpanning && sentUs < fromUs && endUs > toUs && shownNodes.has(from));
	let isOverLimit = false;
	let scannedCount = 0;
	const { fromUs: _, toUs: __, ...queryFromStart } = toEventQuery(filter); // includes faults and sends before the range
	// The log files a loss under its sender, but it is shown for its receiver.
	const { nodes: ___, ...filterForAnyNode } = filter;
	for (const stored of source.events(queryFromStart)) {
		if (++scannedCount % 1_024 === 0) yield "";
		const atUs = readUs(stored.words, stored.start + recordAtWord);
		account.onEvent(stored.words, stored.start, stored.index);
		if (atUs > toUs && (isOverLimit || inFlight.size === 0)) continue;
		const kind = eventKindById[stored.words[stored.start] as number];
		if (kind === undefined) continue;
		const node = stored.words[stored.start + recordNodeWord] as number;
		if (eventSchema[kind].class === "control" && atUs <= toUs) {
			const event = decodeEvent(stored);
			const mark = markFold.take(event);
			bandFold.take(event, stored.index);
			if (mark !== null && atUs >= fromUs && faults.length < faultsMax)
				faults.push({ index: stored.index, atUs, kind, node, mark });
		}
		const isMessage = kind.startsWith("message");
		const isInRange = atUs >= fromUs && atUs <= toUs;
		const isVisible = shownNodes.has(node) && isInRange && matchesFilter(stored, filter, source.plan);
		if (isVisible) densityMap.add("counts", node, atUs);
		if (kind === "messageDropped" && isInRange && matchesFilter(stored, filterForAnyNode, source.plan))
			densityMap.add("lost", stored.words[stored.start + droppedToOffset] as number, atUs);
		if (isOverLimit || (!isVisible && !isMessage)) continue;
		const event = decodeEvent(stored);
		if (isVisible && isLaneEvent(event))
			events.push({ index: event.index, atUs, node, kind, lamport: event.lamport, fields: event.fields });
		if (isMessage) {
			if (kind === "messageSent" && isVisible) visibleSends.add(messageKey(node, Number(event.fields.sequence)));
			const ended = atUs <= toUs || kind !== "messageSent" ? inFlight.apply(event) : undefined;
			if (ended !== undefined && (isVisible || isDrawn(ended.message, atUs)))
				arrows.push(toArrow(source.plan, ended.message, ended.copy, event));
		}
		if (events.length > eventsMax) isOverLimit = true;
	}
	if (!isOverLimit)
		for (const { message, copies } of inFlight.remaining)
			if (isDrawn(message, Number.POSITIVE_INFINITY))
				for (const copy of copies) arrows.push(toArrow(source.plan, message, copy, undefined));
	const { bands, omitted: bandsOmitted } = bandFold.within(fromUs, toUs, bandsMax);
	const isOpenEnded = filter.toUs === undefined;
	const log = { source, branch: filter.branch ?? 0 };
	const range = { fromUs, toUs };
	const common = {
		fromUs,
		toUs,
		isOpenEnded,
		headUs: Math.max(headUs, 1),
		faults,
		bands,
		bandsOmitted,
		account: { ...readOutcomes(log, account, range), points: readPoints(log, account, range) },
	};
	if (isOverLimit) return { ...common, events: [], arrows: [], density: densityMap.density };
	return { ...common, events, arrows: arrows.sort((a, b) => a.sentIndex - b.sentIndex), density: null };
}

function toArrow(
	plan: Plan,
	{
		from,
		to,
		name,
		sentUs,
		sent,
	}: {
		readonly from: number;
		readonly to: number;
		readonly name: number;
		readonly sentUs: number;
		readonly sent: IndexedEvent;
	},
	copy: number,
	end: IndexedEvent | undefined,
): DiagramArrow {
	const fate = end === undefined ? "underWay" : end.kind === "messageDropped" ? "lost" : "delivered";
	const type = sent.messageType === undefined ? {} : { type: sent.messageType };
	const replyFields = isReplyType(sent.messageType)
		? describeReplyFields(readMessageBody(sent.body), spellingOf(plan.nodes[from]))
		: [];
	return {
		from,
		to,
		name,
		...type,
		...(replyFields.length > 0 && { replyFields }),
		isReply: sent.fields.inReplyTo !== 0,
		copy,
		sentIndex: sent.index,
		sentUs,
		endIndex: end?.index ?? -1,
		endUs: end?.atUs ?? -1,
		fate,
		...(end?.kind === "messageDropped" && lossOf(end)),
	};
}

function lossOf({ fields }: IndexedEvent): Pick<DiagramArrow, "reason" | "lostOnLink"> {
	const link = Number(fields.link);
	return {
		reason: dropReasons.find((reason) => reason === fields.reason) ?? null,
		...(link >= 0 && { lostOnLink: link }),
	};
}

class DensityMap {
	readonly #lanes: ReadonlyMap<number, number>;
	readonly #density: DiagramDensity & { readonly counts: Float64Array; readonly lost: Float64Array };

	constructor(
		nodes: readonly number[],
		{ fromUs, toUs, buckets }: { readonly fromUs: number; readonly toUs: number; readonly buckets: number },
	) {
		this.#lanes = new Map(nodes.map((node, lane) => [node, lane]));
		const bucketUs = (toUs - fromUs + 1) / buckets;
		this.#density = {
			fromUs,
			bucketUs,
			buckets,
			nodes,
			counts: new Float64Array(nodes.length * buckets),
			lost: new Float64Array(nodes.length * buckets),
		};
	}

	get density(): DiagramDensity {
		return this.#density;
	}

	add(table: "counts" | "lost", node: number, atUs: number): void {
		const { fromUs, bucketUs, buckets, [table]: cells } = this.#density;
		const lane = this.#lanes.get(node);
		if (lane === undefined) return;
		const cell = lane * buckets + Math.min(buckets - 1, Math.floor((atUs - fromUs) / bucketUs));
		cells[cell] = (cells[cell] as number) + 1;
	}
}
