/**
 * Failover pair view: the active server and its fencing token, and the database records, with conflicts and overwritten
 * content marked.
 */

import type { ReactElement } from "react";
import {
	findDatabaseStop,
	isConflict,
	type PairModel,
	type PairRecord,
	type PairServer,
	pairFacts,
	readPair,
} from "../../../os/pair/view/model.ts";
import { pairStrings as labels } from "../../../os/pair/view/strings.ts";
import { PairDrawing } from "./PairDrawing.tsx";
import "./pair.css";
import type { ViewProps } from "../../../shared/view/view.ts";
import { Badge, StatusBadge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FactLink, highlightClass, useHighlight } from "../parts/FactLink.tsx";
import { Grid, type GridRow } from "../parts/Grid.tsx";
import { memoRow } from "../parts/memo-row.ts";
import { Section } from "../parts/Section.tsx";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView } from "../service-view.ts";

/** Display limits for conflicting and for recent records. */
const conflictsMax = 12;
const newestMax = 7;

function PairView(props: ViewProps): ReactElement {
	const model = readPair(props);
	if (model.servers.every(({ role, status }) => role === "" && status === "booting")) return <EmptyView />;
	return (
		<div className="view pair">
			<StatusSummary model={model} databaseStop={findDatabaseStop(props, model)} />
			<Section title={labels.servers}>
				<ul className="pair-servers">
					{model.servers.map((server) => (
						<Server key={server.node} server={server} />
					))}
				</ul>
			</Section>
			<Records model={model} />
		</div>
	);
}

interface StatusSummaryProps {
	readonly model: PairModel;
	readonly databaseStop: ReturnType<typeof findDatabaseStop>;
}

function StatusSummary({ model: { servers, records, fenced }, databaseStop }: StatusSummaryProps): ReactElement {
	const active = servers.filter(({ role }) => role === "active");
	const paused = active.filter(({ status }) => status === "paused");
	const conflicts = records.filter(isConflict).length;
	return (
		<StatusLine isHeldUp={databaseStop !== null || active.length === paused.length}>
			{databaseStop !== null && <Badge tone="bad" icon="down" text={labels.databaseStopped(databaseStop)} />}
			{active.length > 1 && <Badge tone="bad" icon="warning" text={labels.bothActive} />}
			{active.length === 1 && paused.length === 0 && (
				<Badge tone="accent" icon="crown" text={labels.oneActive(active[0]?.name ?? "")} />
			)}
			{paused.map(({ name }) => (
				<Badge key={name} tone="warning" icon="pause" text={labels.activePaused(name)} />
			))}
			{active.length === 0 && <Badge tone="warning" icon="question" text={labels.noneActive} />}
			{conflicts > 0 && <Badge tone="bad" icon="cross" text={labels.overwrittenCount(conflicts)} />}
			{conflicts === 0 && records.length > 0 && <Badge tone="good" icon="check" text={labels.intact(records.length)} />}
			{fenced !== null && (
				<FactLink sourceEvents={fenced.eventIndex} className="view-link">
					<Badge tone="good" icon="guarded" text={labels.fenced(fenced)} />
				</FactLink>
			)}
		</StatusLine>
	);
}

const Server = memoRow(function Server({ server }: { readonly server: PairServer }): ReactElement {
	const { name, status, role, token, term, eventIndex } = server;
	return (
		<li
			className={`pair-server ${role === "active" ? "is-active" : ""} ${status === "down" ? "is-down" : ""} ${highlightClass(useHighlight(eventIndex))}`}
		>
			<p>
				<FactLink sourceEvents={eventIndex} className="view-link pair-name of-box">
					{name}
				</FactLink>
				{status === "up" ? <RoleBadge role={role} /> : <StatusBadge status={status} />}
				{status === "paused" && <RoleBadge role={role} />}
			</p>
			<p className="pair-token number">
				{token > 0 && <span>{labels.token(token)}</span>}
				{term > 0 && <span>{labels.term(term)}</span>}
				{token === 0 && <span>{labels.noToken}</span>}
			</p>
		</li>
	);
});

function RoleBadge({ role }: { readonly role: string }): ReactElement {
	const text = labels.roles[role] ?? labels.noData;
	if (role === "active") return <Badge tone="accent" icon="write" text={text} />;
	return <Badge tone="quiet" icon={role === "taking-over" ? "working" : "wait"} text={text} />;
}

function Records({ model }: { readonly model: PairModel }): ReactElement {
	const conflicts = model.records.filter(isConflict);
	const visibleConflicts = conflicts.slice(-conflictsMax);
	const newest = model.records.filter((record) => !isConflict(record)).slice(-newestMax);
	if (visibleConflicts.length + newest.length === 0) return <p className="soft">{labels.noRecords}</p>;
	const hiddenCount = model.records.length - conflicts.length - newest.length;
	return (
		<>
			{visibleConflicts.length > 0 && (
				<Section
					title={labels.conflicts}
					aside={
						<span className="soft">
							{labels.strikethroughHint}
							{conflicts.length > visibleConflicts.length && " · "}
							<HiddenCount count={conflicts.length - visibleConflicts.length} />
						</span>
					}
				>
					<RecordGrid label={labels.conflicts} records={visibleConflicts} servers={model.servers} />
				</Section>
			)}
			{newest.length > 0 && (
				<Section title={labels.records} aside={<HiddenCount count={hiddenCount} />}>
					<RecordGrid label={labels.records} records={newest} servers={model.servers} />
				</Section>
			)}
		</>
	);
}

function HiddenCount({ count }: { readonly count: number }): ReactElement | null {
	return count > 0 ? <span className="soft">{labels.earlier(count)}</span> : null;
}

interface RecordGridProps {
	readonly label: string;
	readonly records: readonly PairRecord[];
	readonly servers: readonly PairServer[];
}

/** One column per server, showing its write to each record. Newest record first. */
function RecordGrid({ label, records, servers }: RecordGridProps): ReactElement {
	const { columns } = labels;
	const names = new Set(servers.map(({ name }) => name));
	return (
		<Grid
			label={label}
			rowHeaderTitle={columns.record}
			columns={[
				...servers.map(({ name }) => ({ id: name, title: columns.writtenBy(name), isWide: true })),
				{ id: "outcome", title: columns.outcome, isWide: !records.some((record) => names.has(record.by)) },
			]}
			rows={[...records].reverse().map(
				(record): GridRow => ({
					id: record.name,
					title: record.name,
					...(isConflict(record) ? { variant: "bad" as const } : {}),
					sourceEvents: [record.eventIndex, ...record.ackEventIndexes],
					cells: {
						...Object.fromEntries(
							servers.map(({ name }) => [name, <ServerWrite key={name} record={record} server={name} />]),
						),
						outcome: <Outcome record={record} />,
					},
				}),
			)}
		/>
	);
}

/** One server's write to a record, crossed out if the other server overwrote it. */
function ServerWrite({
	record: { order, by: lastWriter, token, overwritten },
	server,
}: {
	readonly record: PairRecord;
	readonly server: string;
}): ReactElement | null {
	return (
		<>
			{overwritten?.by === server && (
				<span className="pair-was">
					{overwritten.order} <span className="pair-with number">{labels.token(overwritten.token)}</span>
				</span>
			)}
			{lastWriter === server && (
				<span className="pair-order">
					{order} <span className="pair-with number">{labels.token(token)}</span>
				</span>
			)}
		</>
	);
}

function Outcome({ record }: { readonly record: PairRecord }): ReactElement {
	const { overwritten, lostOrders } = record;
	if (!isConflict(record)) return <Badge tone="good" icon="check" text={labels.ok} />;
	const wasAcknowledged = overwritten !== null && lostOrders.includes(overwritten.order);
	return (
		<>
			{overwritten !== null && (
				<Badge tone="bad" icon="cross" text={wasAcknowledged ? labels.lostAcknowledged : labels.overwritten} />
			)}
			{lostOrders
				.filter((order) => order !== overwritten?.order)
				.map((order) => (
					<span key={order} className="pair-promised">
						{labels.acknowledged(order)}
					</span>
				))}
		</>
	);
}

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	factNames: pairFacts,
	Component: PairView,
	LessonDrawing: PairDrawing,
};
