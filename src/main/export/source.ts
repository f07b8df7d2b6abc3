/** Input and filter of an export. Events are streamed, so memory does not grow with the log. */

import { QuorateError } from "../../shared/errors.ts";
import { type DecodedEvent, readUs, recordAtWord, recordNodeWord } from "../../shared/events/event-record.ts";
import { type EventKind, eventKindById } from "../../shared/events/event-schema.ts";
import { matchesSearch as matches, type SearchQuery } from "../../shared/events/search-query.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { eventText } from "../../shared/projection/event-text.ts";
import type { SessionBranch, SessionDamage, SessionNote } from "../../shared/session/session.ts";
import type { LogSource } from "../session-store/log-location.ts";
import type { EventQuery, StoredEvent } from "../session-store/reader.ts";
import { decodeStoredEvent } from "../session-store/stored-event.ts";

/** The part of a session that exports need. */
export interface ExportSource extends LogSource {
	readonly branches: readonly SessionBranch[];
	/** Exports show only its last part. Absent for an in-memory source. */
	readonly path?: string;
	/** The lab file stored in the session. */
	readonly labText?: string;
	/** The lab guide stored in the session. */
	guide?(): string | undefined;
	/** Null or absent for an intact file. */
	readonly damage?: SessionDamage | null;
	notes(): Iterable<SessionNote>;
}

export function withFileName(source: ExportSource, fileName: string | undefined): ExportSource {
	return fileName === undefined ? source : { ...plainSource(source), path: fileName };
}

/** A copy that can be spread, unlike a session with its methods. */
export function plainSource(source: ExportSource): ExportSource {
	return {
		plan: source.plan,
		header: source.header,
		branches: source.branches,
		...(source.path === undefined ? {} : { path: source.path }),
		...(source.labText === undefined ? {} : { labText: source.labText }),
		guide: () => source.guide?.(),
		...(source.damage === undefined ? {} : { damage: source.damage }),
		events: (query) => source.events(query),
		head: (branch) => source.head(branch),
		commands: (branch) => source.commands(branch),
		notes: () => source.notes(),
	};
}

/** Bounds are inclusive and optional. */
export interface ExportFilter {
	readonly branch?: number;
	readonly fromUs?: number;
	readonly toUs?: number;
	/** Node indices. Events of other nodes and events without a node are excluded. */
	readonly nodes?: ReadonlySet<number>;
	readonly kinds?: ReadonlySet<EventKind>;
	readonly search?: SearchQuery;
	/** Source text of `search`, for the export metadata. */
	readonly searchLine?: string;
}

/** Without a search, this reads only the record header. */
export function matchesFilter(stored: StoredEvent, filter: ExportFilter, plan: Plan): boolean {
	const { words, start } = stored;
	const kind = eventKindById[words[start] as number];
	if (filter.kinds !== undefined && (kind === undefined || !filter.kinds.has(kind))) return false;
	if (filter.nodes !== undefined && !filter.nodes.has(words[start + recordNodeWord] as number)) return false;
	const atUs = readUs(words, start + recordAtWord);
	if (atUs < (filter.fromUs ?? 0) || atUs > (filter.toUs ?? Number.POSITIVE_INFINITY)) return false;
	return (
		filter.search === undefined || filter.search.isEmpty || matchesSearch(decodeEvent(stored), filter.search, plan)
	);
}

function matchesSearch(event: IndexedEvent, search: SearchQuery, plan: Plan): boolean {
	const { kind, node, atUs, fields } = event;
	return matches(search, {
		kind,
		node,
		atUs,
		peer: Number(fields.to ?? fields.from ?? -1),
		text: search.texts.length > 0 ? eventText(event, plan) : "",
	});
}

/** Number of scanned events between two yields. */
const yieldIntervalEvents = 1_024;

/**
 * Yields the matching events in order, and null periodically even if nothing matches, so that the caller can report
 * progress or cancel.
 */
export function* filteredEvents(source: ExportSource, filter: ExportFilter): Generator<IndexedEvent | null> {
	let scannedCount = 0;
	for (const stored of source.events(toEventQuery(filter))) {
		if (++scannedCount % yieldIntervalEvents === 0) yield null;
		if (matchesFilter(stored, filter, source.plan)) yield decodeEvent(stored);
	}
}

/** A piece of export output. `""` only yields control. */
export type Piece = string | Uint8Array;

/** The part of a filter that the session reader applies. */
export function toEventQuery({ branch, fromUs, toUs }: ExportFilter): EventQuery {
	return {
		...(branch === undefined ? {} : { branch }),
		...(fromUs === undefined ? {} : { fromUs }),
		...(toUs === undefined ? {} : { toUs }),
	};
}

export interface IndexedEvent extends DecodedEvent {
	readonly index: number;
}

/** @throws QuorateError `session-damaged` if the words are not a valid event */
export function decodeEvent(stored: StoredEvent): IndexedEvent {
	const { index } = stored;
	const event = decodeStoredEvent(stored);
	if (typeof event === "string") throw new QuorateError("session-damaged", `event ${index} cannot be read: ${event}`);
	return { index, ...event };
}
