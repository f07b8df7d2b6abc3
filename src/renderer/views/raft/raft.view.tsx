/**
 * Raft view: one row per server with its log tail (cells labelled by term), commit index, replication progress, votes
 * and election countdown.
 */

import type { CSSProperties, ReactElement } from "react";
import { shortDuration } from "../../../shared/drawing/time-scale.ts";
import { Badge, StatusBadge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { Legend, type LegendItem } from "../parts/Legend.tsx";
import { LogDrawing } from "./LogDrawing.tsx";
import { raftStrings as labels } from "./strings.ts";
import "./raft.css";
import { FactLink, highlightClass, useHighlight } from "../parts/FactLink.tsx";
import { memoRow } from "../parts/memo-row.ts";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView, ViewProps } from "../view.ts";
import { findLeader, raftFacts, readServerRows, type ServerRow } from "./model.ts";

/** Number of log entries shown. */
const cellsMax = 14;
const hueCount = 6;
const votesMax = 9;

function RaftView(props: ViewProps): ReactElement {
	const rows = readServerRows(props);
	if (rows.length === 0) return <EmptyView />;
	const leader = findLeader(rows);
	const lastIndex = Math.max(1, ...rows.map((row) => row.lastIndex));
	const firstIndex = Math.max(1, lastIndex - cellsMax + 1);
	const logIndexes = Array.from({ length: Math.min(cellsMax, Math.max(lastIndex, 8)) }, (_, i) => firstIndex + i);
	return (
		<div className="view raft">
			<StatusLine>
				{leader === undefined ? (
					<Badge tone="warning" icon="question" text={labels.noLeader} />
				) : (
					<Badge tone="accent" icon="crown" text={labels.leaderSummary(leader.name, leader.term)} />
				)}
				<span className="soft">{labels.servers(rows.filter(({ status }) => status === "up").length, rows.length)}</span>
			</StatusLine>
			<ol className="raft-rows">
				{rows.map((row) => (
					<Server key={row.node} row={row} logIndexes={logIndexes} />
				))}
			</ol>
			<Legend items={legend} />
		</div>
	);
}

const Server = memoRow(function Server({
	row,
	logIndexes,
}: {
	readonly row: ServerRow;
	readonly logIndexes: readonly number[];
}): ReactElement {
	return (
		<li
			className={`raft-server ${row.role === "leader" ? "leads" : ""} ${row.status === "down" ? "is-down" : ""} ${highlightClass(useHighlight(row.eventIndexes.role))}`}
		>
			<div className="raft-line">
				<FactLink sourceEvents={row.eventIndexes.role} className="view-link raft-name of-box">
					{row.name}
				</FactLink>
				<RoleBadge row={row} />
				{row.role !== "" && <span className={`raft-term hue-${row.term % hueCount}`}>{labels.term(row.term)}</span>}
				<span className="raft-doing">
					<Activity row={row} />
				</span>
			</div>
			<Log row={row} logIndexes={logIndexes} />
		</li>
	);
});

function RoleBadge({ row }: { readonly row: ServerRow }): ReactElement {
	if (row.status !== "up") return <StatusBadge status={row.status} />;
	const text = labels.roles[row.role] ?? labels.roles.starting ?? "";
	switch (row.role) {
		case "leader":
			return <Badge tone="accent" icon="crown" text={text} />;
		case "candidate":
		case "preCandidate":
			return <Badge tone="warning" icon="vote" text={text} />;
		case "":
			return <Badge tone="quiet" icon="wait" text={text} />;
		default:
			return <Badge tone="good" icon="person" text={text} />;
	}
}

/** Votes received by a candidate, the election countdown, or else the known leader and own vote. */
function Activity({ row }: { readonly row: ServerRow }): ReactElement | string {
	if (row.role === "") return "";
	if (row.role === "candidate" || row.role === "preCandidate") return <Votes row={row} />;
	if (row.electionInUs !== null) return <ElectionCountdown row={row} remainingUs={row.electionInUs} />;
	const vote =
		row.votedFor === "" ? labels.noVote : row.votedFor === row.name ? labels.votedSelf : labels.votedFor(row.votedFor);
	if (row.role === "leader") return vote;
	return `${row.leader === "" ? labels.noKnownLeader : labels.follows(row.leader)} · ${vote}`;
}

/** One dot per required vote, filled once granted. */
function Votes({ row: { voteCount, quorum } }: { readonly row: ServerRow }): ReactElement {
	return (
		<span className="raft-votes">
			{Array.from({ length: Math.min(quorum, votesMax) }, (_, slot) => slot).map((slot) => (
				<span key={slot} className={`raft-vote ${slot < voteCount ? "is-given" : ""}`} aria-hidden="true" />
			))}
			{labels.votes(voteCount, quorum)}
		</span>
	);
}

/** Time until the election timeout, as a shrinking bar. */
function ElectionCountdown({
	row: { electionTimeoutUs, eventIndexes },
	remainingUs,
}: {
	readonly row: ServerRow;
	readonly remainingUs: number;
}): ReactElement {
	return (
		<span className="raft-silence">
			<FactLink sourceEvents={eventIndexes.silence} className="view-link">
				<Badge
					tone="warning"
					icon="clock"
					text={remainingUs > 0 ? labels.electionIn(shortDuration(remainingUs)) : labels.electionDue}
				/>
			</FactLink>
			<span
				className="raft-left"
				style={
					{ "--share": electionTimeoutUs === 0 ? 0 : Math.min(1, remainingUs / electionTimeoutUs) } as CSSProperties
				}
				aria-hidden="true"
			/>
		</span>
	);
}

function Log({ row, logIndexes }: { readonly row: ServerRow; readonly logIndexes: readonly number[] }): ReactElement {
	const tailStartIndex = row.lastIndex - row.terms.length + 1;
	const isBeforeVisibleRange = row.lastIndex < (logIndexes[0] ?? 0);
	return (
		<div className="raft-log">
			{isBeforeVisibleRange ? (
				<p className="raft-behind">{row.entriesBehind === 0 ? labels.noLog : labels.behind(row.entriesBehind)}</p>
			) : (
				<ol aria-label={labels.logLabel(row.name)} className="raft-cells">
					{logIndexes.map((logIndex) => (
						<Cell key={logIndex} logIndex={logIndex} term={row.terms[logIndex - tailStartIndex]} row={row} />
					))}
				</ol>
			)}
			<span className="raft-counts number">
				<FactLink sourceEvents={row.eventIndexes.commit} className="view-link">
					{labels.commitIndex(row.commitIndex)}
				</FactLink>
				<FactLink sourceEvents={row.eventIndexes.log} className="view-link">
					{labels.lastIndex(row.lastIndex)}
				</FactLink>
			</span>
		</div>
	);
}

function Cell({
	logIndex,
	term,
	row,
}: {
	readonly logIndex: number;
	readonly term: number | undefined;
	readonly row: ServerRow;
}): ReactElement {
	const isCommitted = logIndex <= row.commitIndex;
	const marks = [
		...(row.progress?.match === logIndex ? [labels.match] : []),
		...(row.progress?.next === logIndex ? [labels.next] : []),
	];
	const modifiers = term === undefined ? "is-empty" : `hue-${term % hueCount} ${isCommitted ? "is-committed" : ""}`;
	return (
		<li
			className={`raft-cell ${modifiers} ${logIndex === row.commitIndex ? "ends-commit" : ""}`}
			title={term === undefined ? undefined : labels.entry(logIndex, term, isCommitted)}
		>
			<span className="raft-box number">{term ?? ""}</span>
			{marks[0] === undefined ? <span className="raft-mark" /> : <ProgressMarker row={row} mark={marks[0]} />}
		</li>
	);
}

/** Marker for the leader's matchIndex or nextIndex. */
function ProgressMarker({
	row: { name, progress },
	mark,
}: {
	readonly row: ServerRow;
	readonly mark: string;
}): ReactElement {
	return (
		<FactLink
			sourceEvents={progress?.eventIndex ?? -1}
			className={`raft-mark ${mark}`}
			label={labels.markerLabel(name, mark === labels.match)}
		>
			{mark === labels.match ? "▲" : "△"}
		</FactLink>
	);
}

const legend: readonly LegendItem[] = [
	{ id: "committed", symbol: <LegendCell isCommitted />, text: labels.legend.committed },
	{ id: "waiting", symbol: <LegendCell isCommitted={false} />, text: labels.legend.uncommitted },
	{ id: "match", symbol: <span className="raft-mark match">▲</span>, text: labels.legend.match },
	{ id: "next", symbol: <span className="raft-mark next">△</span>, text: labels.legend.next },
];

function LegendCell({ isCommitted }: { readonly isCommitted: boolean }): ReactElement {
	return (
		<span className={`raft-cell hue-1 ${isCommitted ? "is-committed" : ""}`}>
			<span className="raft-box">1</span>
		</span>
	);
}

export const view: ServiceView = {
	services: ["store"],
	title: labels.title,
	description: labels.description,
	factNames: raftFacts,
	Component: RaftView,
	LessonDrawing: LogDrawing,
};
