/** Locates a log in a session file, reads record headers and iterates backwards. Independent of live runs. */

import { blockEvents } from "../../core/log-sink.ts";
import { readUs, recordAtWord, recordKindWord, recordNodeWord } from "../../shared/events/event-record.ts";
import { type EventKind, eventSchema } from "../../shared/events/event-schema.ts";
import type { RecordedCommand, SessionHead, SessionHeader } from "../../shared/session/session.ts";
import type { EventQuery, Session, StoredEvent } from "./reader.ts";

/** A branch of a session, as the lab service knows it at the time of a query. */
export interface LogLocation {
	readonly path: string;
	readonly branch: number;
	/** Accept the intact prefix of a damaged file. */
	readonly salvage: boolean;
	/** Expected `fingerprintOf` the session, to detect a replaced file. Not checked if omitted. */
	readonly fingerprint?: string;
	/** Number of events that the recorder has reported as committed. */
	readonly committedEvents: number;
	/** Virtual time up to which a live run is committed. Until the run ends, the file knows only its last event's time. */
	readonly flushedUs?: number;
	/** The recorder has closed the branch as finished, possibly without adding an event. */
	readonly isFinished?: boolean;
}

/** Distinguishes a session from others that were created at the same path. */
export function fingerprintOf({ digestHeader, createdMs }: SessionHeader): string {
	return `${createdMs} ${digestHeader}`;
}

/** The logs of a session, which need not come from a file. */
export interface LogSource extends Pick<Session, "plan" | "header"> {
	events(query?: EventQuery): Iterable<StoredEvent>;
	head(branch?: number): SessionHead;
	commands(branch?: number): Iterable<RecordedCommand>;
}

/** A branch that is open for reading. */
export interface OpenLog {
	readonly session: Session;
	readonly branch: number;
	/** Number of readable events. */
	readonly eventCount: number;
}

/** A point in a log: after all events up to a time, or only those up to one event at that time. */
export interface LogPoint {
	readonly atUs: number;
	/** Infinity for all events at the time. */
	readonly index: number;
}

/** Numeric id of each event kind. */
export const idOf = Object.fromEntries(Object.entries(eventSchema).map(([kind, { id }]) => [kind, id])) as {
	readonly [Kind in EventKind]: number;
};

export const kindOf = ({ words, start }: StoredEvent): number => words[start + recordKindWord] as number;
export const nodeOf = ({ words, start }: StoredEvent): number => words[start + recordNodeWord] as number;
export const atUsOf = ({ words, start }: StoredEvent): number => readUs(words, start + recordAtWord);

/** Yields events from `fromIndex` down to `toIndex`, holding one block in memory at a time. */
export function* iterateBackwards(
	{ session, branch }: OpenLog,
	fromIndex: number,
	toIndex = 0,
): Generator<StoredEvent> {
	for (let block = Math.floor(fromIndex / blockEvents); block >= 0 && (block + 1) * blockEvents > toIndex; block--) {
		const events = [
			...session.events({
				branch,
				fromIndex: Math.max(toIndex, block * blockEvents),
				toIndex: Math.min(fromIndex, (block + 1) * blockEvents - 1),
			}),
		];
		for (let i = events.length - 1; i >= 0; i--) yield events[i] as StoredEvent;
	}
}
