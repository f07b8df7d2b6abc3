/**
 * Computes cluster snapshots at several times in one pass over the log: node states, in-flight messages with their outcomes, node
 * roles and clock skew. Memory is bounded by the messages in flight.
 */

import { ClockHistory } from "../../core/clock-history.ts";
import { serviceStanding } from "../../os/standing.ts";
import type { PictureMessage } from "../../shared/drawing/topology/topology-svg.ts";
import { readUs, recordAtWord } from "../../shared/event-record.ts";
import { eventKindById } from "../../shared/event-schema.ts";
import { LatestFacts, toldEntriesMax } from "../../shared/projection/latest-facts.ts";
import { Projection } from "../../shared/projection/projection.ts";
import type { ReportedStatus } from "../../shared/projection/reported-status.ts";
import type { ProjectionSnapshot } from "../../shared/projection/snapshot.ts";
import { type MessageEnd, MessagesUnderWay, type SentMessage } from "./messages-under-way.ts";
import { decodeEvent, type ExportSource, type IndexedEvent } from "./source.ts";

const flightsMax = 400;

export interface Instant {
	readonly view: ProjectionSnapshot;
	readonly flights: readonly PictureMessage[];
	readonly standing: ReportedStatus;
	readonly skewsUs: readonly number[];
}

/** A snapshot whose in-flight messages are still being tracked to their delivery or loss. */
class PendingSnapshot {
	readonly flights: PictureMessage[] = [];
	readonly view: ProjectionSnapshot;
	readonly standing: ReportedStatus;
	/** Unresolved copy numbers of each message that was in flight at the snapshot time. */
	readonly #unresolved: Map<SentMessage, Set<number>>;

	constructor(view: ProjectionSnapshot, standing: ReportedStatus, inFlight: Iterable<SentMessage>) {
		this.view = view;
		this.standing = standing;
		this.#unresolved = new Map([...inFlight].map((message) => [message, new Set(message.copies)]));
	}

	get isComplete(): boolean {
		return this.#unresolved.size === 0 || this.flights.length >= flightsMax;
	}

	/** Ignores duplicates that were created after the snapshot time. */
	end({ message, copy }: MessageEnd, event: IndexedEvent): void {
		const copies = this.#unresolved.get(message);
		if (copies?.delete(copy) !== true) return;
		if (copies.size === 0) this.#unresolved.delete(message);
		if (this.flights.length < flightsMax) this.flights.push(flightOf(message, copy, event));
	}

	/** Called at the end of the log: the remaining messages get the fate `unknown`. */
	close(): void {
		for (const [message, copies] of this.#unresolved)
			for (const copy of copies) if (this.flights.length < flightsMax) this.flights.push(flightOf(message, copy, undefined));
	}
}

/**
 * Yields periodically to allow cancellation.
 * @param timesUs ascending
 */
export function* instantsOf(
	source: ExportSource,
	{ branch = 0, instantsUs }: { readonly branch?: number; readonly instantsUs: readonly number[] },
): Generator<"", readonly Instant[]> {
	const { plan, header } = source;
	const view = new Projection(plan);
	const tracker = new MessagesUnderWay();
	const facts = new LatestFacts();
	const names = new Set(serviceStanding.namesIn(plan));
	const pending: PendingSnapshot[] = [];
	const takeSnapshot = (): void => {
		view.advanceTo(instantsUs[pending.length] as number);
		const snapshot = view.snapshot();
		pending.push(new PendingSnapshot(snapshot, serviceStanding.of(plan, facts.entries(names, toldEntriesMax), snapshot.nodes), tracker.left));
	};
	let count = 0;
	for (const { words, start, index } of source.events({ branch })) {
		if (++count % 1_024 === 0) yield "";
		const atUs = readUs(words, start + recordAtWord);
		while (pending.length < instantsUs.length && atUs > (instantsUs[pending.length] as number)) takeSnapshot();
		const areAllTaken = pending.length === instantsUs.length;
		if (areAllTaken && pending.every(({ isComplete }) => isComplete)) break;
		const kind = eventKindById[words[start] as number];
		if (!areAllTaken) view.apply(words, start, index);
		if (kind === "factStated" && !areAllTaken) facts.onEvent(words, start, index);
		if (kind === undefined || !isTracked(kind, areAllTaken)) continue;
		const event = decodeEvent({ words, start, index });
		const ended = tracker.take(event);
		if (ended === undefined) continue;
		for (const entry of pending) entry.end(ended, event);
	}
	while (pending.length < instantsUs.length) takeSnapshot();
	for (const entry of pending) entry.close();
	return pending.map(({ view: snapshot, flights, standing }, i) => {
		const skewsUs = new ClockHistory(plan, header.seed, source.commands(branch)).at(instantsUs[i] as number).map(({ skewUs }) => skewUs);
		return { view: snapshot, flights, standing, skewsUs };
	});
}

export function* instantOf(source: ExportSource, { branch = 0, atUs }: { readonly branch?: number; readonly atUs: number }): Generator<"", Instant> {
	const [snapshot] = yield* instantsOf(source, { branch, instantsUs: [atUs] });
	return snapshot as Instant;
}

/** After the last snapshot time, only the outcomes of in-flight messages matter. */
function isTracked(kind: string, areAllTaken: boolean): boolean {
	return kind === "messageDelivered" || kind === "messageDropped" || kind === "messageDuplicated" || (!areAllTaken && kind === "messageSent");
}

function flightOf({ from, to, name, sentUs, sent }: SentMessage, copy: number, end: IndexedEvent | undefined): PictureMessage {
	const isReply = Number(sent.fields.inReplyTo) > 0;
	const fate = end === undefined ? "unknown" : end.kind === "messageDropped" ? "lost" : "delivered";
	return { from, to, name, copy, isReply, link: -1, backward: false, enteredUs: sentUs, arrivesUs: end?.atUs ?? -1, fate };
}
