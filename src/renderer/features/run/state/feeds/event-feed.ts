/**
 * Data source of the event list for one search: a contiguous, bounded window of the log around a target. Extends by a
 * page in either direction on request, and reloads when the target is outside it. No rendering.
 */

import type { CallRequest } from "../../../../../contract/calls.ts";
import { type EventPage, type PagedEvent, readEventPage } from "../../../../../contract/event-page.ts";
import { countLeading } from "../../../../../shared/count-leading.ts";
import { matchesSearch, type SearchQuery } from "../../../../../shared/events/search-query.ts";
import type { Plan } from "../../../../../shared/plan/plan.ts";
import { eventText } from "../../../../../shared/projection/event-text.ts";
import { SerialQueue } from "../../../../../shared/serial-queue.ts";
import { reportRejection } from "../../../../state/ignore-rejection.ts";
import { LatestRequest } from "../../../../state/latest-request.ts";
import { Store } from "../../../../state/store.ts";

export interface EventRow {
	readonly event: PagedEvent;
	readonly text: string;
}

/** The time or event that the list should show. */
export type FeedTarget = { readonly atUs: number } | { readonly index: number };

interface FeedState {
	readonly rows: readonly EventRow[];
	readonly isLoading: boolean;
	/** There are no earlier (`isFirst`) or later (`isLast`) matches. */
	readonly isFirst: boolean;
	readonly isLast: boolean;
}

/** The part of `RunController` that the feed uses. */
export interface FeedRun {
	readonly plan: Plan;
	queryLog(name: "log.events", request: Omit<CallRequest<"log.events">, "runId">): Promise<EventPage | undefined>;
}

interface PageRange {
	readonly backwards: boolean;
	readonly fromIndex: number | null;
	readonly toIndex: number | null;
}

interface PageResult {
	readonly rows: readonly EventRow[];
	/** Index to continue from; null at the end of the log. */
	readonly next: number | null;
	/** Index of the last event read, matching or not; -1 if none. */
	readonly lastIndex: number;
}

const pageSize = 400;
const rowsMax = 20_000;
/** Maximum number of pages without a match to skip in one load. */
const emptyPagesMax = 25;
/** More than a window shows. A shorter list has no scroll bar with which to ask for the rest. */
const rowsMin = 100;
const fillLoadsMax = 40;

function toRow(event: PagedEvent, plan: Plan): EventRow {
	return { event, text: eventText(event, plan) };
}

export function peerOf({ fields }: PagedEvent): number {
	return Number(fields.to ?? fields.from ?? -1);
}

/** Row of the last event at or before `atUs`; -1 if none. */
export function lastAtOrBefore(rows: readonly EventRow[], atUs: number): number {
	return countLeading(rows, ({ event }) => event.atUs <= atUs) - 1;
}

/** Row of the last event with an index up to `index`; -1 if none. */
export function lastUpTo(rows: readonly EventRow[], index: number): number {
	return countLeading(rows, ({ event }) => event.index <= index) - 1;
}

export class EventFeed {
	readonly store = new Store<FeedState>({ rows: [], isLoading: false, isFirst: false, isLast: false });
	readonly isUnfiltered: boolean;
	readonly #run: FeedRun;
	readonly #query: SearchQuery;
	/** Event index from which to load earlier rows. */
	#earlierIndex: number | null = null;
	/** Event index from which to load later rows; -1 before the first load. */
	#laterIndex = -1;
	readonly #seeks = new LatestRequest<FeedTarget>({ run: (target) => this.#enqueue(() => this.#ensureLoaded(target)) });
	readonly #queue = new SerialQueue();
	#isClosed = false;

	constructor(run: FeedRun, query: SearchQuery) {
		this.#run = run;
		this.#query = query;
		this.isUnfiltered = query.isEmpty;
	}

	close(): void {
		this.#isClosed = true;
	}

	/** Loads the rows around `target`. Of the calls made during a load, only the last takes effect. */
	show(target: FeedTarget): Promise<void> {
		this.#seeks.request(target);
		return this.#seeks.whenIdle();
	}

	async loadEarlier(): Promise<void> {
		if (this.store.get().isLoading) return;
		await this.#enqueue(() => this.#addEarlier());
	}

	async loadLater(): Promise<void> {
		if (this.store.get().isLoading) return;
		await this.#enqueue(() => this.#addLater());
	}

	#enqueue(task: () => Promise<void>): Promise<void> {
		return this.#queue.add(async () => {
			if (this.#isClosed) return;
			this.store.set({ isLoading: true });
			await task().catch(reportRejection);
			this.store.set({ isLoading: false });
		});
	}

	async #ensureLoaded(target: FeedTarget): Promise<void> {
		if (this.#laterIndex < 0) return this.#reload(target).then(() => this.#fill());
		// Try the next page first: the target may be just ahead, or the log may have grown.
		if (this.#isAfter(target)) await this.#addLater();
		if (!this.#isLoaded(target)) await this.#reload(target).then(() => this.#fill());
	}

	/** Reads on in both directions while a search has few matches. A load that fails or is cancelled ends it. */
	async #fill(): Promise<void> {
		for (let loads = 0; loads < fillLoadsMax && this.#laterIndex >= 0; loads++) {
			const { rows, isLast } = this.store.get();
			const [earlierIndex, laterIndex] = [this.#earlierIndex, this.#laterIndex];
			if (rows.length >= rowsMin) return;
			await this.#addEarlier();
			if (!isLast) await this.#addLater();
			if (earlierIndex === this.#earlierIndex && laterIndex === this.#laterIndex) return;
		}
	}

	#isLoaded(target: FeedTarget): boolean {
		const { rows, isFirst, isLast } = this.store.get();
		const first = rows[0];
		const last = rows.at(-1);
		if (first === undefined || last === undefined) return isFirst && isLast;
		if ("index" in target)
			return (isFirst || first.event.index <= target.index) && (isLast || target.index <= last.event.index);
		return (isFirst || first.event.atUs <= target.atUs) && (isLast || target.atUs < last.event.atUs);
	}

	#isAfter(target: FeedTarget): boolean {
		const last = this.store.get().rows.at(-1);
		return last === undefined || ("index" in target ? target.index > last.event.index : target.atUs >= last.event.atUs);
	}

	/** Replaces the rows with one page before and one after `target`. */
	async #reload(target: FeedTarget): Promise<void> {
		const toIndex = "index" in target ? target.index : await this.#lastIndexAt(target.atUs);
		const before = await this.#findMatches({ backwards: true, fromIndex: null, toIndex });
		if (before === undefined) return;
		const from = toIndex === null ? before.lastIndex + 1 : toIndex + 1;
		const after = await this.#findMatches({ backwards: false, fromIndex: Math.max(0, from), toIndex: null });
		if (after === undefined || this.#isClosed) return;
		this.#earlierIndex = before.next;
		this.#laterIndex = after.next ?? Math.max(from, after.lastIndex + 1);
		this.store.set({
			rows: [...before.rows, ...after.rows],
			isFirst: before.next === null,
			isLast: after.next === null,
		});
	}

	/** Index of the last event at or before `atUs`; null if no event is later. */
	async #lastIndexAt(atUs: number): Promise<number | null> {
		const noFilter = { fromIndex: null, toIndex: null, toUs: null, kinds: null, nodes: null, text: null };
		const page = await this.#run.queryLog("log.events", {
			...noFilter,
			fromUs: Math.max(0, Math.floor(atUs)) + 1,
			limit: 1,
			backwards: false,
		});
		const next = page?.indexes[0];
		return next === undefined ? null : Math.max(0, next - 1);
	}

	async #addEarlier(): Promise<void> {
		if (this.store.get().isFirst || this.#earlierIndex === null) return;
		const page = await this.#findMatches({ backwards: true, fromIndex: null, toIndex: this.#earlierIndex });
		if (page === undefined) return;
		this.#earlierIndex = page.next;
		const rows = [...page.rows, ...this.store.get().rows];
		const retained = rows.slice(0, rowsMax);
		// Evicted rows are reloaded on demand.
		if (retained.length < rows.length) {
			this.#laterIndex = (retained.at(-1)?.event.index ?? -1) + 1;
			this.store.set({ isLast: false });
		}
		this.store.set({ rows: retained, isFirst: page.next === null });
	}

	async #addLater(): Promise<void> {
		const page = await this.#findMatches({ backwards: false, fromIndex: Math.max(0, this.#laterIndex), toIndex: null });
		if (page === undefined) return;
		this.#laterIndex = page.next ?? Math.max(this.#laterIndex, page.lastIndex + 1);
		const rows = page.rows.length === 0 ? this.store.get().rows : [...this.store.get().rows, ...page.rows];
		const retained = rows.length > rowsMax ? rows.slice(-rowsMax) : rows;
		if (retained.length < rows.length) {
			this.#earlierIndex = (retained[0]?.event.index ?? 0) - 1;
			this.store.set({ isFirst: false });
		}
		this.store.set({ rows: retained, isLast: page.next === null });
	}

	/** Returns the next page in the given direction that has a match. */
	async #findMatches({ backwards, ...range }: PageRange): Promise<PageResult | undefined> {
		let { fromIndex, toIndex } = range;
		let lastIndex = -1;
		let next: number | null = null;
		for (let pages = 0; pages < emptyPagesMax && !this.#isClosed; pages++) {
			const page = await this.#fetchPage({ backwards, fromIndex, toIndex });
			if (page === undefined) return undefined;
			const events = [...readEventPage(page)].sort((a, b) => a.index - b.index);
			const rows = events
				.map((event) => toRow(event, this.#run.plan))
				.filter(({ event, text }) => matchesSearch(this.#query, { ...event, peer: peerOf(event), text }));
			lastIndex = Math.max(lastIndex, events.at(-1)?.index ?? -1);
			next = page.nextIndex;
			if (rows.length > 0 || next === null) return { rows, next, lastIndex };
			if (backwards) toIndex = next;
			else fromIndex = next;
		}
		return { rows: [], next, lastIndex };
	}

	#fetchPage({ backwards, fromIndex, toIndex }: PageRange): Promise<EventPage | undefined> {
		const { nodes, kinds, texts, words, fromUs, toUs } = this.#query;
		return this.#run.queryLog("log.events", {
			fromIndex,
			toIndex,
			fromUs: fromUs ?? null,
			toUs: toUs ?? null,
			kinds: kinds.length > 0 ? kinds : null,
			// A message matches at either end, but the service's node filter checks only one.
			nodes: nodes.length > 0 && kinds.length === 0 && texts.length === 0 ? nodes : null,
			text: words[0]?.slice(0, 200) ?? null,
			limit: pageSize,
			backwards,
		});
	}
}
