/**
 * Raft view: one row per server with its log tail (cells labelled by term), commit index, replication progress, votes and election
 * countdown.
 */

import type { CSSProperties, ReactElement } from "react";
import { shortDuration } from "../../../shared/drawing/time-scale.ts";
import { raftStrings as labels } from "../../strings/views/raft.ts";
import { Badge, StatusBadge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { Legend, type LegendItem } from "../parts/Legend.tsx";
import { LogDrawing } from "./LogDrawing.tsx";
import "./raft.css";
import { FactLink, highlightClass, useHighlight } from "../parts/FactLink.tsx";
import { memoRow } from "../parts/memo-row.ts";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView, ViewProps } from "../view.ts";
import { leaderOf, raftFacts, type ServerRow, serverRows } from "./model.ts";

/** Number of log entries shown. */
const cellsMax = 14;
const hueCount = 6;
const votesMax = 9;

function RaftView(props: ViewProps): ReactElement {
	const rows = serverRows(props);
	if (rows.length === 0) return <EmptyView />;
	const leader = leaderOf(rows);
	const lastIndex = Math.max(1, ...rows.map((row) => row.last));
	const firstIndex = Math.max(1, lastIndex - cellsMax + 1);
	const logIndexes = Array.from({ length: Math.min(cellsMax, Math.max(lastIndex, 8)) }, (_, i) => firstIndex + i);
	return (
		<div className="view raft">
			<StatusLine>
				{leader === undefined ? (
					<Badge tone="warning" icon="question" text={labels.noLeader} />
				) : (
					<Badge tone="accent" icon="crown" text={labels.leads(leader.name, leader.term)} />
				)}
				<span className="soft">{labels.servers(rows.filter(({ status }) => status === "up").length, rows.length)}</span>
			</StatusLine>
			<ol className="raft-rows">
				{rows.map((row) => (
					<Server key={row.node} row={row} indexes={logIndexes} />
				))}
			</ol>
			<Legend items={legend} />
		</div>
	);
}

const Server = memoRow(function Server({ row, indexes }: { readonly row: ServerRow; readonly indexes: readonly number[] }): ReactElement {
	return (
		<li
			className={`raft-server ${row.role === "leader" ? "leads" : ""} ${row.status === "down" ? "is-down" : ""} ${highlightClass(useHighlight(row.index.role))}`}
		>
			<div className="raft-line">
				<FactLink by={row.index.role} className="view-link raft-name of-box">
					{row.name}
				</FactLink>
				<RoleBadge row={row} />
				{row.role !== "" && <span className={`raft-term hue-${row.term % hueCount}`}>{labels.term(row.term)}</span>}
				<span className="raft-doing">
					<Activity row={row} />
				</span>
			</div>
			<Log row={row} indexes={indexes} />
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
	if (row.electionInUs !== null) return <ElectionCountdown row={row} leftUs={row.electionInUs} />;
	const vote = row.vote === "" ? labels.noVote : row.vote === row.name ? labels.votedSelf : labels.votedFor(row.vote);
	if (row.role === "leader") return vote;
	return `${row.leader === "" ? labels.noKnownLeader : labels.follows(row.leader)} · ${vote}`;
}

/** One dot per required vote, filled once granted. */
function Votes({ row: { votes, quorum } }: { readonly row: ServerRow }): ReactElement {
	return (
		<span className="raft-votes">
			{Array.from({ length: Math.min(quorum, votesMax) }, (_, slot) => slot).map((slot) => (
				<span key={slot} className={`raft-vote ${slot < votes ? "is-given" : ""}`} aria-hidden="true" />
			))}
			{labels.votes(votes, quorum)}
		</span>
	);
}

/** Time until the election timeout, as a shrinking bar. */
function ElectionCountdown({ row: { electionTimeoutUs, index }, leftUs }: { readonly row: ServerRow; readonly leftUs: number }): ReactElement {
	return (
		<span className="raft-silence">
			<FactLink by={index.silence} className="view-link">
				<Badge tone="warning" icon="clock" text={leftUs > 0 ? labels.electionIn(shortDuration(leftUs)) : labels.electionNow} />
			</FactLink>
			<span
				className="raft-left"
				style={{ "--share": electionTimeoutUs === 0 ? 0 : Math.min(1, leftUs / electionTimeoutUs) } as CSSProperties}
				aria-hidden="true"
			/>
		</span>
	);
}

function Log({ row, indexes }: { readonly row: ServerRow; readonly indexes: readonly number[] }): ReactElement {
	const tailStartIndex = row.last - row.terms.length + 1;
	const isBeforeVisibleRange = row.last < (indexes[0] ?? 0);
	return (
		<div className="raft-log">
			{isBeforeVisibleRange ? (
				<p className="raft-behind">{row.behind === 0 ? labels.noLog : labels.behind(row.behind)}</p>
			) : (
				<ol aria-label={labels.logOf(row.name)} className="raft-cells">
					{indexes.map((logIndex) => (
						<Cell key={logIndex} index={logIndex} term={row.terms[logIndex - tailStartIndex]} row={row} />
					))}
				</ol>
			)}
			<span className="raft-counts number">
				<FactLink by={row.index.commit} className="view-link">
					{labels.commit(row.commit)}
				</FactLink>
				<FactLink by={row.index.log} className="view-link">
					{labels.last(row.last)}
				</FactLink>
			</span>
		</div>
	);
}

function Cell({ index, term, row }: { readonly index: number; readonly term: number | undefined; readonly row: ServerRow }): ReactElement {
	const isCommitted = index <= row.commit;
	const marks = [...(row.progress?.match === index ? [labels.match] : []), ...(row.progress?.next === index ? [labels.next] : [])];
	const modifiers = term === undefined ? "is-empty" : `hue-${term % hueCount} ${isCommitted ? "is-committed" : ""}`;
	return (
		<li
			className={`raft-cell ${modifiers} ${index === row.commit ? "ends-commit" : ""}`}
			title={term === undefined ? undefined : labels.entry(index, term, isCommitted)}
		>
			<span className="raft-box number">{term ?? ""}</span>
			{marks[0] === undefined ? <span className="raft-mark" /> : <ProgressMarker row={row} mark={marks[0]} />}
		</li>
	);
}

/** Marker for the leader's matchIndex or nextIndex. */
function ProgressMarker({ row: { name, progress }, mark }: { readonly row: ServerRow; readonly mark: string }): ReactElement {
	return (
		<FactLink by={progress?.index ?? -1} className={`raft-mark ${mark}`} label={labels.markOf(name, mark === labels.match)}>
			{mark === labels.match ? "▲" : "△"}
		</FactLink>
	);
}

const legend: readonly LegendItem[] = [
	{ id: "committed", sign: <LegendCell isCommitted />, text: labels.legend.committed },
	{ id: "waiting", sign: <LegendCell isCommitted={false} />, text: labels.legend.waiting },
	{ id: "match", sign: <span className="raft-mark match">▲</span>, text: labels.legend.match },
	{ id: "next", sign: <span className="raft-mark next">△</span>, text: labels.legend.next },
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
