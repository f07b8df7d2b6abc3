/**
 * Computes cluster snapshots at several times in one pass over the log: node states, in-flight messages with their
 * outcomes, node roles and clock skew. Memory is bounded by the messages in flight.
 */

import { ClockHistory } from "../../core/clock-history.ts";
import { roleResolver } from "../../os/role-facts.ts";
import type { TopologyMessage } from "../../shared/drawing/topology/topology-svg.ts";
import { readUs, recordAtWord } from "../../shared/events/event-record.ts";
import { eventKindById } from "../../shared/events/event-schema.ts";
import type { ProjectionSnapshot } from "../../shared/events/snapshot.ts";
import { LatestFacts, queryEntriesMax } from "../../shared/projection/latest-facts.ts";
import type { NodeRoles } from "../../shared/projection/node-roles.ts";
import { Projection } from "../../shared/projection/projection.ts";
import { InFlightMessages, type MessageEnd, type SentMessage } from "./in-flight-messages.ts";
import { decodeEvent, type ExportSource, type IndexedEvent } from "./source.ts";

const messagesInFlightMax = 400;

export interface ClusterSnapshot {
	readonly view: ProjectionSnapshot;
	readonly flights: readonly TopologyMessage[];
	readonly nodeRoles: NodeRoles;
	readonly skewsUs: readonly number[];
}

/** A snapshot whose in-flight messages are still being tracked to their delivery or loss. */
class PendingSnapshot {
	readonly flights: TopologyMessage[] = [];
	readonly view: ProjectionSnapshot;
	readonly nodeRoles: NodeRoles;
	/** Unresolved copy numbers of each message that was in flight at the snapshot time. */
	readonly #unresolved: Map<SentMessage, Set<number>>;

	constructor(view: ProjectionSnapshot, nodeRoles: NodeRoles, inFlight: Iterable<SentMessage>) {
		this.view = view;
		this.nodeRoles = nodeRoles;
		this.#unresolved = new Map([...inFlight].map((message) => [message, new Set(message.copies)]));
	}

	get isComplete(): boolean {
		return this.#unresolved.size === 0 || this.flights.length >= messagesInFlightMax;
	}

	/** Ignores duplicates that were created after the snapshot time. */
	end({ message, copy }: MessageEnd, event: IndexedEvent): void {
		const copies = this.#unresolved.get(message);
		if (copies?.delete(copy) !== true) return;
		if (copies.size === 0) this.#unresolved.delete(message);
		if (this.flights.length < messagesInFlightMax) this.flights.push(toTopologyMessage(message, copy, event));
	}

	/** Called at the end of the log: the outcome of the remaining messages is `unknown`. */
	close(): void {
		for (const [message, copies] of this.#unresolved)
			for (const copy of copies)
				if (this.flights.length < messagesInFlightMax) this.flights.push(toTopologyMessage(message, copy, undefined));
	}
}

/**
 * Yields periodically to allow cancellation.
 * @param timesUs ascending
 */
export function* snapshotsAt(
	source: ExportSource,
	{ branch = 0, timesUs }: { readonly branch?: number; readonly timesUs: readonly number[] },
): Generator<"", readonly ClusterSnapshot[]> {
	const { plan, header } = source;
	const projection = new Projection(plan);
	const tracker = new InFlightMessages();
	const facts = new LatestFacts();
	const roleFactNames = new Set(roleResolver.factNameIndexes(plan));
	const pending: PendingSnapshot[] = [];
	const takeSnapshot = (): void => {
		projection.advanceTo(timesUs[pending.length] as number);
		const snapshot = projection.snapshot();
		pending.push(
			new PendingSnapshot(
				snapshot,
				roleResolver.resolve(plan, facts.entries(roleFactNames, queryEntriesMax), snapshot.nodes),
				tracker.remaining,
			),
		);
	};
	let eventCount = 0;
	for (const stored of source.events({ branch })) {
		const { words, start, index } = stored;
		if (++eventCount % 1_024 === 0) yield "";
		const atUs = readUs(words, start + recordAtWord);
		while (pending.length < timesUs.length && atUs > (timesUs[pending.length] as number)) takeSnapshot();
		const hasAllSnapshots = pending.length === timesUs.length;
		if (hasAllSnapshots && pending.every(({ isComplete }) => isComplete)) break;
		const kind = eventKindById[words[start] as number];
		if (!hasAllSnapshots) projection.apply(words, start, index);
		if (kind === "factStated" && !hasAllSnapshots) facts.onEvent(words, start, index);
		if (kind === undefined || !isTracked(kind, hasAllSnapshots)) continue;
		const event = decodeEvent(stored);
		const ended = tracker.apply(event);
		if (ended === undefined) continue;
		for (const entry of pending) entry.end(ended, event);
	}
	while (pending.length < timesUs.length) takeSnapshot();
	for (const entry of pending) entry.close();
	return pending.map(({ view: snapshot, flights, nodeRoles }, i) => {
		const skewsUs = new ClockHistory(plan, header.seed, source.commands(branch))
			.at(timesUs[i] as number)
			.map(({ skewUs }) => skewUs);
		return { view: snapshot, flights, nodeRoles, skewsUs };
	});
}

export function* snapshotAt(
	source: ExportSource,
	{ branch = 0, atUs }: { readonly branch?: number; readonly atUs: number },
): Generator<"", ClusterSnapshot> {
	const [snapshot] = yield* snapshotsAt(source, { branch, timesUs: [atUs] });
	return snapshot as ClusterSnapshot;
}

/** After the last snapshot time, only the outcomes of in-flight messages matter. */
function isTracked(kind: string, hasAllSnapshots: boolean): boolean {
	return (
		kind === "messageDelivered" ||
		kind === "messageDropped" ||
		kind === "messageDuplicated" ||
		(!hasAllSnapshots && kind === "messageSent")
	);
}

function toTopologyMessage(
	{ from, to, name, sentUs, sent }: SentMessage,
	copy: number,
	end: IndexedEvent | undefined,
): TopologyMessage {
	const isReply = Number(sent.fields.inReplyTo) > 0;
	const fate = end === undefined ? "unknown" : end.kind === "messageDropped" ? "lost" : "delivered";
	const type = sent.messageType === undefined ? {} : { type: sent.messageType };
	return {
		from,
		to,
		name,
		...type,
		copy,
		isReply,
		link: -1,
		backward: false,
		enteredUs: sentUs,
		arrivesUs: end?.atUs ?? -1,
		fate,
	};
}
