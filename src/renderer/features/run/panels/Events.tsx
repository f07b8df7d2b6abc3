/** The events panel: a virtualised, searchable list that highlights the causes and effects of the selected event. */

import { useVirtualizer } from "@tanstack/react-virtual";
import {
	type KeyboardEvent,
	type ReactElement,
	useCallback,
	useEffect,
	useLayoutEffect,
	useMemo,
	useRef,
	useState,
} from "react";
import { eventSchema } from "../../../../shared/events/event-schema.ts";
import { completeSearch, isSearchError, parseSearch } from "../../../../shared/events/search-query.ts";
import { formatTimestamp } from "../../../../shared/time-text.ts";
import { useRun, useRunState } from "../../../parts/context.ts";
import { Scroll } from "../../../parts/Scroll.tsx";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { EventFeed, type EventRow, type FeedTarget, lastAtOrBefore, lastUpTo } from "../state/feeds/event-feed.ts";
import { isPlaying, shownUs } from "../state/run-state.ts";
import { CrashError, crashErrorOf } from "./program/CrashError.tsx";

const labels = strings.events;
const rowHeightPx = 27;
const searchDelayMs = 200;
const followIntervalMs = 400;
const commitDelayMs = 1_000;

export function Events(): ReactElement {
	const run = useRun();
	const search = useRunState((state) => state.search);
	const [debouncedSearch, setDebouncedSearch] = useState(search);
	useEffect(() => {
		const timer = setTimeout(() => setDebouncedSearch(search), searchDelayMs);
		return () => clearTimeout(timer);
	}, [search]);
	const query = useMemo(() => parseSearch(debouncedSearch, run.plan), [debouncedSearch, run]);
	const searchError = isSearchError(query) ? query.message : "";
	const feed = useMemo(() => {
		const validQuery = isSearchError(query) ? parseSearch("", run.plan) : query;
		return isSearchError(validQuery) ? null : new EventFeed(run, validQuery);
	}, [query, run]);
	const options = completeSearch(search, run.plan);
	return (
		<div className="events panel">
			<search className="search">
				<input
					id="event-search"
					className="input mono"
					type="search"
					list="event-search-options"
					aria-label={labels.search}
					placeholder={labels.placeholder}
					spellCheck={false}
					value={search}
					onChange={(event) => run.panels.setSearch(event.target.value)}
				/>
				<datalist id="event-search-options">
					{options.map((option) => (
						<option key={option} value={option} />
					))}
				</datalist>
				{searchError !== "" && (
					<span className="search-said" role="status">
						{searchError}
					</span>
				)}
			</search>
			{feed !== null && <Rows key={debouncedSearch} feed={feed} />}
		</div>
	);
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

function Rows({ feed }: { readonly feed: EventFeed }): ReactElement {
	const run = useRun();
	const rows = useStore(feed.store, (state) => state.rows);
	const isLoading = useStore(feed.store, (state) => state.isLoading);
	const isFirst = useStore(feed.store, (state) => state.isFirst);
	const isLast = useStore(feed.store, (state) => state.isLast);
	const total = useStore(feed.store, (state) => state.total);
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
	// A row is too short for a program's error.
	const selectedEvent = rows[selectedRow]?.event;
	const error = selectedEvent !== undefined && run.programNodes.length > 0 ? crashErrorOf(selectedEvent) : "";
	const select = (row: number): void => {
		const target = rows[row];
		if (target === undefined) return;
		void run.selection.select({ kind: "event", index: target.event.index });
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
		<>
			<div className="events-bar">
				<span>
					{isLoading && rows.length === 0
						? labels.loading
						: labels.count({ listed: rows.length, total, isAll: isFirst && isLast, isSearch: !feed.isUnfiltered })}
				</span>
				{detail !== "full" && <span>{labels.notShown(detail)}</span>}
			</div>
			<div
				ref={listRef}
				className="scroll listbox"
				role="listbox"
				tabIndex={0}
				aria-label={labels.label}
				aria-activedescendant={selectedRow < 0 ? undefined : `event-${rows[selectedRow]?.event.index}`}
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
				{rows.length === 0 && !isLoading && <p className="empty">{labels.empty}</p>}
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
		</>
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
