/** "So far": the turning points up to the displayed time and, in the past of a run, the later ones. */
import { CircleCheck, Dot, type LucideIcon, TriangleAlert, Wrench, Zap } from "lucide-react";
import { type ReactElement, useState } from "react";
import type { TurningPoint, TurningPointTone } from "../../../../../shared/narration/turning-point.ts";
import { formatAccountTime, formatShortDuration } from "../../../../../shared/time-text.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { Scroll } from "../../../../parts/Scroll.tsx";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import { canAdvance } from "../../state/commands/run-commands.ts";
import {
	accountFeedOf,
	hasFaults,
	isAccountBehind,
	type TurningPointFeed,
} from "../../state/feeds/turning-point-feed.ts";
import { isPlaying, shownUs } from "../../state/run-state.ts";
import { goTo } from "./go-to.ts";
import { OwnerBadge } from "./OwnerBadge.tsx";
import { Sentence } from "./Sentence.tsx";
import { followedClass, useFollowedRow } from "./use-followed-row.ts";

const labels = strings.overview.account;

const toneStyles: { readonly [tone in TurningPointTone]: readonly [Icon: LucideIcon, colour: string] } = {
	fault: [Zap, "tone-bad"],
	repair: [Wrench, "tone-good"],
	problem: [TriangleAlert, "tone-warning"],
	recovery: [CircleCheck, "tone-good"],
	progress: [Dot, "soft"],
};

/** One event can have several lines, and their texts change as repetitions are folded. */
function keyOf(point: TurningPoint, points: readonly TurningPoint[]): string {
	return `${point.index} ${points.filter(({ index }) => index === point.index).indexOf(point)}`;
}

/** @param onVisit the user has gone to one of them */
export function TurningPoints({ onVisit }: { onVisit(): void }): ReactElement {
	const run = useRun();
	const feed = accountFeedOf(run);
	const status = useStore(feed, (account) => account.status);
	const readPoints = useStore(feed, (account) => account.points);
	const isUntouched = useStore(feed, (account) => account.health.eventCount > 0 && !hasFaults(account));
	const isPast = useRunState((state) => state.cursorUs !== null);
	const isLive = useRunState((state) => canAdvance(state.run));
	const pastCount = useRunState((state) => readPoints.filter(({ atUs }) => atUs <= shownUs(state)).length);
	// The log of a playing run can be slightly ahead of the picture.
	const points = isPast ? readPoints : readPoints.slice(0, pastCount);
	const selectedIndex = useRunState(({ selection }) => (selection?.kind === "event" ? selection.index : -1));
	const [clickedKey, setClickedKey] = useState("");
	const selectedLines = points.filter(({ index }) => index === selectedIndex);
	const selected = selectedLines.find((point) => keyOf(point, points) === clickedKey) ?? selectedLines[0];
	const isAtSelected = useRunState(({ cursorUs, run: view }) => selected?.atUs === (cursorUs ?? view.virtualUs));
	const scrollerRef = useFollowedRow(useRunState((state) => (isPlaying(state) ? null : state.cursorUs)));
	const followed = isAtSelected ? selected : points[Math.max(0, pastCount - 1)];
	return (
		<div className="overview-part overview-account">
			<header>
				<h2>{labels.heading}</h2>
				{isPast && isLive && (
					<button type="button" className="overview-link" onClick={() => void run.toEnd()}>
						{labels.toLive}
					</button>
				)}
			</header>
			<Scroll label={labels.heading} ref={scrollerRef}>
				{points.length === 0 && !(isUntouched && isLive) && <EmptyAccount feed={feed} />}
				<ol>
					{points.map((point, position) => (
						<Entry
							key={keyOf(point, points)}
							point={point}
							place={position < pastCount ? "past" : position === pastCount ? "firstLater" : "later"}
							isSelected={point === selected}
							isFollowed={point === followed}
							onClick={() => {
								setClickedKey(keyOf(point, points));
								onVisit();
								goTo(run, point);
							}}
						/>
					))}
				</ol>
				{isUntouched && isLive && <p className="overview-text soft">{labels.noFaults}</p>}
			</Scroll>
			{status === "failed" && (
				<p className="overview-note tone-bad" role="alert">
					{labels.failed}{" "}
					<button type="button" className="overview-link" onClick={() => feed.retry()}>
						{labels.retry}
					</button>
				</p>
			)}
		</div>
	);
}

function EmptyAccount({ feed }: { readonly feed: TurningPointFeed }): ReactElement | null {
	const { status, points, readUs } = useStore(feed, (account) => account);
	const isBehind = useRunState((state) => isAccountBehind(state, readUs));
	if (status === "failed") return null;
	if (status === "ready" && !isBehind) return <p className="overview-text soft">{labels.none}</p>;
	const isKnownEmpty = readUs > 0 && points.length === 0;
	return (
		<p className="overview-text soft">
			{isKnownEmpty ? labels.noneUntil(formatShortDuration(readUs)) : labels.loading}
		</p>
	);
}

interface EntryProps {
	readonly point: TurningPoint;
	/** Relative to the displayed time. */
	readonly place: "past" | "firstLater" | "later";
	readonly isSelected: boolean;
	readonly isFollowed: boolean;
	onClick(): void;
}

function Entry({ point, place, isSelected, isFollowed, onClick }: EntryProps): ReactElement {
	const run = useRun();
	const { index, tone } = point;
	const [Icon, colour] = toneStyles[tone];
	return (
		<li className={isFollowed ? followedClass : undefined}>
			{place === "firstLater" && <p className="account-divider">{labels.later}</p>}
			<button
				type="button"
				className={place === "past" ? "turning-point" : "turning-point is-later"}
				aria-current={isSelected}
				title={labels.goTo}
				onClick={onClick}
			>
				<span className="overview-time">{formatAccountTime(point.atUs)}</span>{" "}
				<Icon className={colour} role="img" aria-label={labels.tones[tone]} />{" "}
				<span>
					<Sentence text={point.text} /> <OwnerBadge owner={point.owner} />
				</span>
			</button>
			{isSelected && (
				<button
					type="button"
					className="overview-link turning-point-link"
					onClick={() => run.selection.inspect({ kind: "event", index })}
				>
					{labels.inspect}
				</button>
			)}
		</li>
	);
}
