/** Lesson drawing of Raft: the cluster with each server's role, above their terms, votes and latest log entries. */

import { type ReactElement, useMemo } from "react";
import { captionEach, good, plain, warning } from "../../../shared/view/captions.ts";
import type { Caption } from "../../../shared/view/view.ts";
import { ClusterWithTable } from "../drawing/ClusterWithTable.tsx";
import { useRunTotal } from "../drawing/use-run-total.ts";
import { useViewProps } from "../drawing/use-view-props.ts";
import { Badge } from "../parts/Badge.tsx";
import type { DrawingProps } from "../service-view.ts";
import { buildLogModel, type LogEntry, type LogModel, type LogRow, logFacts } from "./drawing-model.ts";
import { lessonLogStrings as labels } from "./lesson-strings.ts";
import { termHueClass } from "./term-hue.ts";
import "../parts/log-entry.css";
import "./log-drawing.css";

const entriesMax = 12;

function describeRole({ role, isOldLeader, status }: LogRow, { leaderObstacle }: LogModel): Caption | null {
	if (role === "") return null;
	if (role === "leader" && status === "paused") return { ...warning(labels.pausedLeader), outlastsCrash: true };
	if (role === "leader" && isOldLeader) return warning(labels.oldLeader);
	if (role === "leader") return leaderObstacle === null ? good(labels.leader) : warning(labels.leader);
	return role === "follower" ? plain(labels.follower) : warning(labels.candidate);
}

export function LogDrawing(props: DrawingProps): ReactElement {
	const viewProps = useViewProps(props.run, logFacts);
	const model = useMemo(() => buildLogModel(viewProps, entriesMax), [viewProps]);
	const { rows, logIndexes } = model;
	const failed = useRunTotal(props.run, "errors of store-load.request");
	const leaders = new Set(rows.flatMap(({ node, role }) => (role === "leader" ? [node] : [])));
	const columns = [...labels.columns, ...logIndexes.map(String)];
	const key = (
		<p className="log-key">
			<span>{labels.key}</span>
			<span className="log-entry is-committed" /> {labels.committed}
			<span className="log-entry" /> {labels.uncommitted}
		</p>
	);
	const summary = (
		<>
			<MajorityBadge model={model} />
			{failed > 0 && <Badge tone="bad" icon="cross" text={labels.failed(failed)} />}
		</>
	);
	return (
		<ClusterWithTable
			{...props}
			captions={{ byNode: captionEach(rows, (row) => describeRole(row, model)), leaders }}
			className="log-drawing"
			title={labels.label}
			columns={columns}
			summary={summary}
			footer={key}
		>
			{rows.map((row) => (
				<Server key={row.node} row={row} logIndexes={logIndexes} />
			))}
		</ClusterWithTable>
	);
}

function MajorityBadge({ model }: { readonly model: LogModel }): ReactElement {
	const { rows, runningCount, hasMajority, hasQuorum, leaderObstacle } = model;
	const running = labels.running(runningCount, rows.length);
	if (!hasMajority) return <Badge tone="bad" icon="warning" text={labels.noMajority(running)} />;
	if (!hasQuorum) return <Badge tone="bad" icon="warning" text={labels.noQuorum(running)} />;
	if (leaderObstacle !== null)
		return <Badge tone="warning" icon="warning" text={labels.leaderObstacles[leaderObstacle]} />;
	return <Badge tone="good" icon="check" text={labels.majority(running)} />;
}

function Server({ row, logIndexes }: { readonly row: LogRow; readonly logIndexes: readonly number[] }): ReactElement {
	const { name, status, term, votedFor, entries, lastIndex, lastTerm } = row;
	const isFarBehind = lastIndex > 0 && entries.every((entry) => entry === null);
	return (
		<tr>
			<th scope="row" className={status === "up" ? "" : "tone-bad"}>
				{name}
			</th>
			<td className={`log-term ${termHueClass(term)}`}>{term}</td>
			<td>{votedFor === name ? labels.itself : votedFor}</td>
			{isFarBehind ? (
				<td colSpan={entries.length} className="soft">
					{labels.endsEarlier(lastIndex, lastTerm)}
				</td>
			) : (
				entries.map((entry, position) => <td key={logIndexes[position]}>{entry && <Entry {...entry} />}</td>)
			)}
		</tr>
	);
}

function Entry({ term, isCommitted }: LogEntry): ReactElement {
	return (
		<span className={`log-entry ${termHueClass(term ?? 0)} ${isCommitted ? "is-committed" : ""}`}>
			{term}
			<span className="hidden-visually">, {isCommitted ? labels.committed : labels.uncommitted}</span>
		</span>
	);
}
