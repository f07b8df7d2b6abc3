/**
 * Pages through events, forwards or backwards, filtered by index, time, kind, node and text. The work per page is
 * bounded.
 */

import type { CallReply, CallRequest } from "../../contract/calls.ts";
import { kindId, offsetOf, recordLengthWord } from "../../shared/events/event-record.ts";
import { eventSchema } from "../../shared/events/event-schema.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { eventText } from "../../shared/projection/event-text.ts";
import { atUsOf, kindOf, nodeOf } from "../session-store/log-location.ts";
import type { StoredEvent } from "../session-store/reader.ts";
import { decodeStoredEvent } from "../session-store/stored-event.ts";
import { type ScanContext, scanInSlices } from "./sliced-scan.ts";

export type EventPage = CallReply<"log.events">;
export type PageRequest = Omit<CallRequest<"log.events">, "runId">;

/** Scan limit per page. A search with few matches continues from `nextIndex`. */
const scanEventsMax = 200_000;
const pageWordsMax = 1_048_576;

/** Collects records until the page is full. */
class PageBuilder {
	readonly indexes: number[] = [];
	readonly #records: Int32Array[] = [];
	readonly #messageTypes: (string | null)[] = [];
	#wordCount = 0;

	get isFull(): boolean {
		return this.#wordCount >= pageWordsMax;
	}

	add({ index, words, start, messageType }: StoredEvent): void {
		const length = words[start + recordLengthWord] as number;
		this.indexes.push(index);
		this.#records.push(words.slice(start, start + length));
		this.#messageTypes.push(messageType ?? null);
		this.#wordCount += length;
	}

	page({
		backwards,
		nextIndex,
		eventCount,
	}: {
		readonly backwards: boolean;
		readonly nextIndex: number | null;
		readonly eventCount: number;
	}): EventPage {
		if (backwards) {
			this.indexes.reverse();
			this.#records.reverse();
			this.#messageTypes.reverse();
		}
		const words = new Int32Array(this.#wordCount);
		let offset = 0;
		for (const record of this.#records) {
			words.set(record, offset);
			offset += record.length;
		}
		const page = { indexes: this.indexes, words: new Uint8Array(words.buffer), nextIndex, eventCount };
		return this.#messageTypes.some((type) => type !== null) ? { ...page, messageTypes: this.#messageTypes } : page;
	}
}

/** A page with the given event, or an empty page. */
export function singleEventPage(event: StoredEvent | undefined, eventCount: number): EventPage {
	const builder = new PageBuilder();
	if (event !== undefined) builder.add(event);
	return builder.page({ backwards: false, nextIndex: null, eventCount });
}

export function formatEventText(stored: StoredEvent, plan: Plan): string {
	const event = decodeStoredEvent(stored);
	return typeof event === "string" ? event : eventText(event, plan);
}

const sentId = kindId("messageSent");
const sentNameOffset = offsetOf("messageSent", "name");

function createMatcher(request: PageRequest, plan: Plan): (event: StoredEvent) => boolean {
	const { kinds, nodes, text, messageNames, fromUs, toUs } = request;
	const nameFilter = messageNames && new Set(messageNames.map((name) => plan.names.indexOf(name)));
	const kindIds = kinds === null ? null : new Set(kinds.map((kind) => eventSchema[kind].id));
	const nodeFilter = nodes === null ? null : new Set(nodes);
	const needle = text === null || text === "" ? null : text.toLowerCase();
	return (event) => {
		if (kindIds !== null && !kindIds.has(kindOf(event) as never)) return false;
		if (nodeFilter !== null && !nodeFilter.has(nodeOf(event))) return false;
		if (fromUs !== null && atUsOf(event) < fromUs) return false;
		if (toUs !== null && atUsOf(event) > toUs) return false;
		const { words, start } = event;
		if (kindOf(event) === sentId && nameFilter?.has(words[start + sentNameOffset] as number) === false) return false;
		return needle === null || formatEventText(event, plan).toLowerCase().includes(needle);
	};
}

/** Cost of formatting one event as text, in scanned events. */
const textCostEvents = 8;

export async function queryEventPage(context: ScanContext, request: PageRequest): Promise<EventPage> {
	const { session, eventCount } = context.log();
	const { backwards, limit, fromUs, toUs } = request;
	const matches = createMatcher(request, session.plan);
	const builder = new PageBuilder();
	let scannedCount = 0;
	let nextIndex: number | null = null;
	const visit = (event: StoredEvent): boolean => {
		// A backward scan ends at the start of the time range.
		if (backwards && fromUs !== null && atUsOf(event) < fromUs) return true;
		if (builder.indexes.length >= limit || builder.isFull || ++scannedCount > scanEventsMax) {
			nextIndex = event.index;
			return true;
		}
		if (matches(event)) builder.add(event);
		return false;
	};
	const range = {
		fromIndex: request.fromIndex ?? 0,
		toIndex: request.toIndex ?? eventCount - 1,
		isBackwards: backwards,
	};
	const timeRange = backwards ? {} : { fromUs: fromUs ?? 0, toUs: toUs ?? Number.MAX_SAFE_INTEGER };
	const sliceEvents =
		request.text === null ? context.sliceEvents : Math.max(1, Math.floor(context.sliceEvents / textCostEvents));
	await scanInSlices({ ...context, sliceEvents }, { ...range, ...timeRange }, visit);
	return builder.page({ backwards, nextIndex, eventCount });
}
