/** A virtualised list of the events that match the search. It highlights the causes and effects of the selected one. */

import { useVirtualizer } from "@tanstack/react-virtual";
import {
	type KeyboardEvent,
	type ReactElement,
	type ReactNode,
	useCallback,
	useEffect,
	useLayoutEffect,
	useMemo,
	useRef,
} from "react";
import { eventSchema } from "../../../../../shared/events/event-schema.ts";
import { isSearchError, parseSearch } from "../../../../../shared/events/search-query.ts";
import { formatTimestamp } from "../../../../../shared/time-text.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { Scroll } from "../../../../parts/Scroll.tsx";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import { EventFeed, type EventRow, type FeedTarget, lastAtOrBefore, lastUpTo } from "../../state/feeds/event-feed.ts";
import { isPlaying, shownUs } from "../../state/run-state.ts";
import { CrashError, crashErrorOf } from "../program/CrashError.tsx";
import { EventSearch, useSearchQuery } from "./EventSearch.tsx";

const labels = strings.events;
const rowHeightPx = 27;
const followIntervalMs = 400;
const commitDelayMs = 1_000;

let feedCount = 0;

/** For a screen without the tab Events. */
export function SearchableEvents(): ReactElement {
	const { selection } = useRun();
	return (
		<div className="tab-sheet">
			<div className="tab-sheet-bar">
				<EventSearch />
			</div>
			<EventList onSelect={(index) => void selection.select({ kind: "event", index })} />
		</div>
	);
}

interface EventListProps {
	onSelect(index: number): void;
	/** Stands above the rows during a search. */
	readonly note?: ReactNode;
}

export function EventList(props: EventListProps): ReactElement | null {
	const run = useRun();
	const query = useSearchQuery();
	const search = useMemo(() => {
		const validQuery = isSearchError(query) ? parseSearch("", run.plan) : query;
		return isSearchError(validQuery) ? null : { feed: new EventFeed(run, validQuery), key: ++feedCount };
	}, [query, run]);
	return search && <Rows key={search.key} feed={search.feed} {...props} />;
}

function rowClassName(
	{ event }: EventRow,
	{ shownAtUs, past, future }: { readonly shownAtUs: number; readonly past: boolean; readonly future: boolean },
): string {
	const isFault =
		eventSchema[event.kind].class === "control" && event.kind !== "commandApplied" && event.kind !== "nodeSwitchedOn";
	const parts = ["event-row"];
	if (isFault) parts.push("fault");
	if (event.kind === "messageDropped") parts.push("lost");
	if (past) parts.push("past");
	if (future) parts.push("future");
	if (event.atUs > shownAtUs) parts.push("later");
	return parts.join(" ");
}

function Rows({ feed, onSelect, note }: EventListProps & { readonly feed: EventFeed }): ReactElement {
	const run = useRun();
	const rows = useStore(feed.store, (state) => state.rows);
	const isLoading = useStore(feed.store, (state) => state.isLoading);
	const isFirst = useStore(feed.store, (state) => state.isFirst);
	const isLast = useStore(feed.store, (state) => state.isLast);
	const selection = useRunState((state) => state.selection);
	const causality = useRunState((state) => state.causality);
	const atUs = useRunState((state) => Math.floor(shownUs(state)));
	const detail = useRunState((state) => state.run.detail);
	const listRef = useRef<HTMLDivElement>(null);
	const virtualizer = useVirtualizer({
		count: rows.length,
		getScrollElement: () => listRef.current,
		estimateSize: () => rowHeightPx,
		overscan: 12,
		getItemKey: (index) => rows[index]?.event.index ?? index,
	});
	const currentRow = lastAtOrBefore(rows, atUs);
	const selectedIndex = selection?.kind === "event" ? selection.index : -1;
	const stopFollowing = useAutoScroll({
		feed,
		rows,
		listRef,
		selectedIndex,
		scrollToRow: (row, align) => virtualizer.scrollToIndex(row, { align }),
	});
	const selectedRow = selectedIndex < 0 ? -1 : rows.findIndex(({ event }) => event.index === selectedIndex);
	const isSelectedRendered = virtualizer.getVirtualItems().some(({ index }) => index === selectedRow);
	// A row is too short for a program's error.
	const selectedEvent = rows[selectedRow]?.event;
	const error = selectedEvent !== undefined && run.programNodes.length > 0 ? crashErrorOf(selectedEvent) : "";
	const select = (row: number): void => {
		const target = rows[row];
		if (target !== undefined) onSelect(target.event.index);
	};
	const onKeyDown = (event: KeyboardEvent): void => {
		const rowDeltaByKey: { readonly [key: string]: number } = { ArrowDown: 1, ArrowUp: -1, PageDown: 15, PageUp: -15 };
		const step = rowDeltaByKey[event.key];
		if (step !== undefined)
			select(Math.min(rows.length - 1, Math.max(0, (selectedRow < 0 ? currentRow : selectedRow) + step)));
		else if (event.key === "Enter" && selection !== null) run.selection.inspect(selection);
		else return;
		event.preventDefault();
		event.stopPropagation();
	};
	return (
		<div className="event-list">
			<p className="event-list-note">
				{detail !== "full" && <span>{labels.notShown(detail)}</span>}
				{!feed.isUnfiltered && note}
			</p>
			{rows.length === 0 && <p className="empty">{isLoading ? labels.loading : labels.empty}</p>}
			<div
				ref={listRef}
				className="scroll listbox"
				role="listbox"
				tabIndex={0}
				aria-label={labels.label}
				aria-activedescendant={isSelectedRendered ? `event-${selectedIndex}` : undefined}
				onKeyDown={onKeyDown}
				onWheel={stopFollowing}
				onTouchMove={stopFollowing}
				onPointerDown={(event) => event.target === listRef.current && stopFollowing()}
				onScroll={(event) => {
					const { scrollTop, scrollHeight, clientHeight } = event.currentTarget;
					if (scrollTop < 200 && !isFirst) void feed.loadEarlier();
					if (scrollHeight - scrollTop - clientHeight < 60 && !isLast) void feed.loadLater();
				}}
			>
				<div style={{ blockSize: virtualizer.getTotalSize(), position: "relative" }}>
					{virtualizer.getVirtualItems().map(({ index, start }) => {
						const row = rows[index];
						if (row === undefined) return null;
						const { event, text } = row;
						const highlight = {
							past: causality?.past.has(event.index) ?? false,
							future: causality?.future.has(event.index) ?? false,
						};
						return (
							// biome-ignore lint/a11y/useKeyWithClickEvents: the listbox handles the keyboard
							<div
								key={event.index}
								id={`event-${event.index}`}
								role="option"
								tabIndex={-1}
								aria-selected={index === selectedRow}
								className={rowClassName(row, { shownAtUs: atUs, ...highlight })}
								style={{ transform: `translateY(${start}px)`, blockSize: rowHeightPx }}
								onClick={() => select(index)}
								onDoubleClick={() => run.selection.inspect({ kind: "event", index: event.index })}
							>
								<time>{formatTimestamp(event.atUs)}</time>
								<span title={text}>{text}</span>
							</div>
						);
					})}
				</div>
			</div>
			{error !== "" && (
				<Scroll label={strings.programSteps.error} className="scroll events-error">
					<CrashError error={error} />
				</Scroll>
			)}
		</div>
	);
}

/** An adjacent row (arrow keys) is scrolled into view; a distant one is centred to show its context. */
function isFarOffScreen(list: HTMLDivElement | null, row: number): boolean {
	if (list === null) return false;
	const top = row * rowHeightPx;
	return top < list.scrollTop - 2 * rowHeightPx || top > list.scrollTop + list.clientHeight + rowHeightPx;
}

interface AutoScrollOptions {
	readonly feed: EventFeed;
	readonly rows: readonly EventRow[];
	readonly listRef: { readonly current: HTMLDivElement | null };
	/** -1 if no event is selected. */
	readonly selectedIndex: number;
	scrollToRow(row: number, align: "end" | "auto" | "center"): void;
}

/**
 * Scrolls the list to follow the time cursor or a newly selected event. After a manual scroll, the list stays put until
 * the user moves the cursor.
 * @returns a callback to call when the user scrolls
 */
function useAutoScroll({ feed, rows, listRef, selectedIndex, scrollToRow }: AutoScrollOptions): () => void {
	const run = useRun();
	const playing = useRunState(isPlaying);
	const atUs = useRunState((state) => Math.floor(shownUs(state)));
	// Ignored during play, when the timer below refreshes the list.
	const committedCount = useRunState((state) => (isPlaying(state) ? -1 : state.run.committedEvents));
	const targetRef = useRef<FeedTarget | null>(null);
	const previousRows = useRef<readonly EventRow[]>([]);
	const scroll = useRef(scrollToRow);
	scroll.current = scrollToRow;

	const scrollToTarget = useCallback(() => {
		const target = targetRef.current;
		const { rows: currentRows } = feed.store.get();
		if (target === null || currentRows.length === 0) return;
		if ("index" in target) {
			const row = Math.max(0, lastUpTo(currentRows, target.index));
			scroll.current(row, isFarOffScreen(listRef.current, row) ? "center" : "auto");
		} else scroll.current(Math.max(0, lastAtOrBefore(currentRows, target.atUs)), "end");
	}, [feed, listRef]);
	const goTo = useCallback(
		(target: FeedTarget) => {
			targetRef.current = target;
			scrollToTarget();
			void feed.show(target);
		},
		[feed, scrollToTarget],
	);
	useEffect(() => () => feed.close(), [feed]);

	// Resume following when the user seeks, steps or starts playback.
	const previousRef = useRef({ atUs: Number.NaN, playing: false });
	useEffect(() => {
		const isUserSeek = !playing || !previousRef.current.playing || !(atUs >= previousRef.current.atUs);
		previousRef.current = { atUs, playing };
		if (isUserSeek) goTo({ atUs });
	}, [atUs, playing, goTo]);

	useEffect(() => {
		if (!playing) return;
		const timer = setInterval(() => {
			if (targetRef.current !== null) goTo({ atUs: Math.floor(shownUs(run.state)) });
		}, followIntervalMs);
		return () => clearInterval(timer);
	}, [playing, run, goTo]);

	useEffect(() => {
		if (selectedIndex >= 0) goTo({ index: selectedIndex });
	}, [selectedIndex, goTo]);

	// Load the events that are committed while the run is paused.
	useEffect(() => {
		if (committedCount < 0) return;
		const refresh = (): void => void (targetRef.current === null ? feed.loadLater() : feed.show(targetRef.current));
		if (committedCount > 0) refresh();
		// Retry, in case a page was in flight during the commit.
		const timer = setTimeout(refresh, commitDelayMs);
		return () => clearTimeout(timer);
	}, [committedCount, feed]);

	// When the rows change, scroll to the target or, without one, keep the top row in place.
	useLayoutEffect(() => {
		const oldRows = previousRows.current;
		previousRows.current = rows;
		if (targetRef.current !== null) {
			scrollToTarget();
			return;
		}
		const list = listRef.current;
		if (list === null) return;
		const top = Math.floor(list.scrollTop / rowHeightPx);
		const topEventIndex = oldRows[top]?.event.index;
		if (topEventIndex === undefined) return;
		const newTop = lastUpTo(rows, topEventIndex);
		if (newTop >= 0 && newTop !== top) list.scrollTop += (newTop - top) * rowHeightPx;
	}, [rows, listRef, scrollToTarget]);

	return useCallback(() => {
		targetRef.current = null;
	}, []);
}
