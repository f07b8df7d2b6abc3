/** The turning points and notes up to the displayed time and, in the past of a run, the later ones. */
import { type ReactElement, useMemo } from "react";
import { isSearchError } from "../../../../../shared/events/search-query.ts";
import { formatShortDuration } from "../../../../../shared/time-text.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { Scroll } from "../../../../parts/Scroll.tsx";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import { canAdvance } from "../../state/commands/run-commands.ts";
import { accountFeedOf, hasFaults, isAccountBehind } from "../../state/feeds/turning-point-feed.ts";
import { isPlaying, shownUs } from "../../state/run-state.ts";
import { useLeadingRun } from "../use-leading-run.ts";
import { useSearchQuery } from "./EventSearch.tsx";
import { TurningPointItem } from "./TurningPointItem.tsx";
import { listTurningPointRows, matchesRow, type TurningPointRow } from "./turning-point-rows.ts";
import { useFollowedRow } from "./use-followed-row.ts";

const labels = strings.overview.account;

/** Those that match the search. */
export function useTurningPointRows(): readonly TurningPointRow[] {
	const run = useRun();
	const points = useStore(accountFeedOf(run), (account) => account.points);
	const periods = useStore(accountFeedOf(run), ({ health }) => health.faults);
	const notes = useRunState((state) => state.pinnedNotes);
	const query = useSearchQuery();
	return useMemo(() => {
		const rows = listTurningPointRows({ plan: run.plan, points, periods, notes });
		return isSearchError(query) ? rows : rows.filter((row) => matchesRow(query, row));
	}, [run, points, periods, notes, query]);
}

export function TurningPoints(): ReactElement {
	const allRows = useTurningPointRows();
	const isPast = useRunState((state) => state.cursorUs !== null);
	const pastCount = useRunState((state) => allRows.filter(({ atUs }) => atUs <= shownUs(state)).length);
	// The log of a playing run can be slightly ahead of the picture.
	const rows = isPast ? allRows : allRows.slice(0, pastCount);
	// Of several rows with the displayed time, the clicked one is the present one.
	const clicked = useRunState((state) => {
		const { selection } = state;
		const isCurrent = selection?.kind === "step" && selection.atUs === shownUs(state);
		return isCurrent ? rows.findIndex(({ atUs, text }) => atUs === selection.atUs && text === selection.text) : -1;
	});
	const present = clicked < 0 ? pastCount - 1 : clicked;
	const scrollerRef = useFollowedRow(useRunState((state) => (isPlaying(state) ? null : state.cursorUs)));
	return (
		<Scroll label={strings.events.views.turningPoints} className="turning-points scroll" ref={scrollerRef}>
			<ol>
				{rows.map((row, position) => (
					<TurningPointItem
						key={row.key}
						row={row}
						place={position === present ? "present" : position < pastCount ? "past" : "later"}
					/>
				))}
			</ol>
			<Remark isEmpty={rows.length === 0} />
		</Scroll>
	);
}

/** Says why the list is empty or incomplete, and what to do. */
function Remark({ isEmpty }: { readonly isEmpty: boolean }): ReactElement | null {
	const feed = accountFeedOf(useRun());
	const { panels } = useLeadingRun();
	const account = useStore(feed, (state) => state);
	const { status, readUs, health } = account;
	const isBehind = useRunState((state) => isAccountBehind(state, readUs));
	const canCauseFaults = useRunState((state) => canAdvance(state.run) && state.mode === "working");
	const isSearching = useRunState((state) => state.search.trim() !== "");
	if (status === "failed")
		return (
			<p className="tone-bad" role="alert">
				{labels.failed}{" "}
				<button type="button" className="overview-link" onClick={() => feed.retry()}>
					{labels.retry}
				</button>
			</p>
		);
	if (isSearching && status === "ready")
		return (
			<p className="soft">
				{isEmpty ? labels.noMatches : labels.onlyMatches}{" "}
				<button type="button" className="overview-link" onClick={() => panels.setSearch("")}>
					{labels.showAll}
				</button>
			</p>
		);
	if (canCauseFaults && health.eventCount > 0 && !hasFaults(account)) return <p className="soft">{labels.noFaults}</p>;
	if (!isEmpty) return null;
	if (status === "ready" && !isBehind) return <p className="soft">{labels.none}</p>;
	const isKnownEmpty = readUs > 0 && account.points.length === 0;
	return <p className="soft">{isKnownEmpty ? labels.noneUntil(formatShortDuration(readUs)) : labels.loading}</p>;
}
