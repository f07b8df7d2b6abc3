/**
 * Raft view: one row per server with its log tail (cells labelled by term), commit index, replication progress, votes
 * and election countdown.
 */

import { type CSSProperties, Fragment, type ReactElement } from "react";
import { raftStrings as labels } from "../../../os/raft/view/strings.ts";
import { Partition } from "../../../shared/network/partition.ts";
import { formatShortDuration } from "../../../shared/time-text.ts";
import { Badge, type BadgeProps, StatusBadge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { Legend, type LegendItem } from "../parts/Legend.tsx";
import { LogDrawing } from "./LogDrawing.tsx";
import { termHueClass } from "./term-hue.ts";
import "./raft.css";
import { explainLeadership, type Leadership } from "../../../os/raft/view/leadership.ts";
import { raftFacts, readServerRows, type ServerRow } from "../../../os/raft/view/model.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { FactLink, highlightClass, useHighlight } from "../parts/FactLink.tsx";
import { memoRow } from "../parts/memo-row.ts";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView } from "../service-view.ts";

/** Number of log entries shown. */
const cellsMax = 11;
/** Number of entries shown of a log that ends before the others' visible range. */
const laggingCellsMax = 4;

const headlineBadges: { readonly [kind in Leadership["kind"]]: Pick<BadgeProps, "tone" | "icon"> } = {
	working: { tone: "accent", icon: "crown" },
	blocked: { tone: "warning", icon: "warning" },
	contested: { tone: "bad", icon: "warning" },
	electing: { tone: "warning", icon: "vote" },
	none: { tone: "bad", icon: "cross" },
};

function RaftView(props: ViewProps): ReactElement {
	const rows = readServerRows(props);
	if (rows.length === 0) return <EmptyView />;
	const { kind, headline, reasons, cutOff } = explainLeadership(rows);
	const explainsPreVote = (kind === "none" || kind === "electing") && rows.some(({ role }) => role === "preCandidate");
	const lastIndex = Math.max(1, ...rows.map((row) => row.lastIndex));
	const firstIndex = Math.max(1, lastIndex - cellsMax + 1);
	const logIndexes = Array.from({ length: Math.min(cellsMax, Math.max(lastIndex, 8)) }, (_, i) => firstIndex + i);
	const partition = new Partition(props.plan.nodes.length);
	partition.set(props.cluster?.partition ?? []);
	return (
		<div className="view raft">
			<StatusLine>
				<Badge {...headlineBadges[kind]} text={headline} />
				<span className="soft">{[...reasons, ...(explainsPreVote ? [labels.preVote] : [])].join(" ")}</span>
			</StatusLine>
			<ol className="raft-rows">
				{rows.map((row, position) => (
					<Fragment key={row.node}>
						{partition.separates(row.node, rows[position - 1]?.node ?? row.node) && (
							<li className="raft-wall">{labels.partition}</li>
						)}
						<Server row={row} logIndexes={logIndexes} isCutOff={cutOff.has(row.node)} />
					</Fragment>
				))}
			</ol>
			<Legend items={legend} />
		</div>
	);
}

interface ServerProps {
	readonly row: ServerRow;
	readonly logIndexes: readonly number[];
	/** From the leader. */
	readonly isCutOff: boolean;
}

const Server = memoRow(function Server({ row, logIndexes, isCutOff }: ServerProps): ReactElement {
	const classes = [
		"raft-server",
		row.role === "leader" && !row.isOldLeader ? "leads" : "",
		row.status === "down" || isCutOff ? "is-out" : "",
		highlightClass(useHighlight(row.eventIndexes.role)),
	];
	return (
		<li className={classes.join(" ")}>
			<p className="raft-head">
				<FactLink sourceEvents={row.eventIndexes.role} className="view-link raft-name of-box">
					{row.name}
				</FactLink>
				<RoleBadge row={row} />
				<span className={`raft-term ${termHueClass(row.term)}`}>{row.role !== "" && labels.term(row.term)}</span>
				<span className="raft-doing">
					<Activity row={row} isCutOff={isCutOff} />
				</span>
			</p>
			<Log row={row} logIndexes={logIndexes} />
		</li>
	);
});

function RoleBadge({ row }: { readonly row: ServerRow }): ReactElement {
	if (row.status !== "up") return <StatusBadge status={row.status} />;
	if (row.isOldLeader) return <Badge tone="warning" icon="warning" text={labels.oldLeader} />;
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

/** The votes of a candidate or leader, the election countdown, or else the known leader and own vote. */
function Activity({ row, isCutOff }: Pick<ServerProps, "row" | "isCutOff">): ReactElement | string {
	if (row.role === "") return row.wasLeader ? labels.wasLeader : "";
	if (row.noVoteReason !== null) return labels.noVote[row.noVoteReason];
	const isCandidate = row.role === "candidate" || row.role === "preCandidate";
	const votes = (row.role === "preCandidate" ? labels.trialVotes : labels.votes)(row.voters.length, row.quorum);
	if (isCutOff) return <span className="tone-bad">{isCandidate ? `${labels.cutOff}, ${votes}` : labels.cutOff}</span>;
	if (isCandidate) return votes;
	if (row.role === "leader") return row.isOldLeader ? labels.replaced : labels.votesWon(row.voters.length);
	if (row.electionInUs !== null) return <ElectionCountdown row={row} remainingUs={row.electionInUs} />;
	if (row.votedFor !== "" && (row.leader === "" || row.leader === row.votedFor)) return labels.votedFor(row.votedFor);
	return row.leader === "" ? labels.noKnownLeader : labels.follows(row.leader);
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
				{remainingUs > 0 ? labels.electionIn(formatShortDuration(remainingUs)) : labels.electionDue}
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

function Log({ row, logIndexes }: Pick<ServerProps, "row" | "logIndexes">): ReactElement {
	const tailStartIndex = row.lastIndex - row.terms.length + 1;
	const isLagging = row.lastIndex < (logIndexes[0] ?? 0);
	const ownTail = row.terms.map((_, offset) => tailStartIndex + offset).slice(-laggingCellsMax);
	return (
		<>
			<div className="raft-log" style={{ "--cells": logIndexes.length } as CSSProperties}>
				<ol aria-label={labels.logLabel(row.name)} className="raft-cells">
					{(isLagging ? ownTail : logIndexes).map((logIndex) => (
						<Cell key={logIndex} logIndex={logIndex} term={row.terms[logIndex - tailStartIndex]} row={row} />
					))}
				</ol>
				{isLagging && (
					<p className="raft-behind">{row.entriesBehind === 0 ? labels.noLog : labels.behind(row.entriesBehind)}</p>
				)}
			</div>
			<span className="raft-count number">
				{row.role !== "" && (
					<FactLink sourceEvents={row.eventIndexes.commit} className="view-link">
						{labels.commitIndex(row.commitIndex)}
					</FactLink>
				)}
			</span>
			<span className="raft-count number">
				<FactLink sourceEvents={row.eventIndexes.log} className="view-link">
					{labels.lastIndex(row.lastIndex)}
				</FactLink>
			</span>
		</>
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
	const isCommitted = logIndex <= row.lastCommitted;
	const marks = [
		...(row.progress?.match === logIndex ? [labels.match] : []),
		...(row.progress?.next === logIndex ? [labels.next] : []),
	];
	const modifiers = term === undefined ? "is-empty" : `${termHueClass(term)} ${isCommitted ? "is-committed" : ""}`;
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
	{ id: "commit", symbol: <span className="raft-commit-sign" />, text: labels.legend.commitIndex },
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
	title: labels.title,
	description: labels.description,
	factNames: raftFacts,
	Component: RaftView,
	LessonDrawing: LogDrawing,
};
