/**
 * Clocks view: a face per node with simulation, wall and logical time; each synchronised clock's error against its
 * claimed bound; and the writes to a shared note, marking those that last-writer-wins wrongly discarded.
 */

import type { ReactElement, ReactNode } from "react";
import { clockStrings as labels } from "../../../os/logical-clocks/view/strings.ts";
import { formatShortDuration, formatTimeOfDay } from "../../../shared/time-text.ts";
import { ClocksDrawing } from "./ClocksDrawing.tsx";
import { listTimelineNotes } from "./timeline-notes.ts";
import "./clocks.css";
import {
	chooseDialPeriodUs,
	clockFacts,
	countClocks,
	findExcessiveGap,
	handDegrees,
	isWithinBound,
	type LogicalClock,
	type NoteWrite,
	readLogicalClocks,
	readNoteWrites,
	readSyncedClocks,
	type SyncedClock,
} from "../../../os/logical-clocks/view/model.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { Badge, StatusBadge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FactLink, highlightClass, useHighlight } from "../parts/FactLink.tsx";
import { Grid, type GridRow } from "../parts/Grid.tsx";
import type { SourceEvents } from "../parts/highlight.ts";
import { Legend, type LegendItem } from "../parts/Legend.tsx";
import { Section } from "../parts/Section.tsx";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView } from "../service-view.ts";

const writesMax = 6;
const facesMax = 8;

function ClocksView(props: ViewProps): ReactElement {
	const synced = readSyncedClocks(props);
	const notes = readNoteWrites(props);
	const logical = readLogicalClocks(props, notes);
	if (synced.every(({ errorUs }) => errorUs === null) && notes.length === 0) return <EmptyView />;
	return (
		<div className="view clocks">
			{synced.length > 0 && <SyncedClocks clocks={synced} atUs={props.atUs} />}
			{logical.length > 0 && <LogicalClocks clocks={logical} notes={notes} atUs={props.atUs} />}
		</div>
	);
}

// --- synchronised clocks

interface SyncedClocksProps {
	readonly clocks: readonly SyncedClock[];
	readonly atUs: number;
}

function SyncedClocks({ clocks, atUs }: SyncedClocksProps): ReactElement {
	const periodUs = chooseDialPeriodUs(clocks.flatMap(({ wallErrorUs, errorUs }) => [wallErrorUs ?? 0, errorUs ?? 0]));
	return (
		<>
			<StatusLine>
				<BoundsBadge clocks={clocks} />
			</StatusLine>
			<Section
				title={labels.facesTitle}
				aside={<span className="soft">{labels.dialPeriod(formatShortDuration(periodUs))}</span>}
			>
				<ul className="clocks-faces">
					{clocks.slice(0, facesMax).map((clock) => (
						<LabelledClock key={clock.node} name={clock.name} sourceEvents={clock.eventIndex}>
							<ClockFace
								atUs={atUs}
								periodUs={periodUs}
								wallErrorUs={clock.wallErrorUs}
								secondaryErrorUs={clock.isServer ? null : clock.errorUs}
							/>
							{clock.isAlive ? <Reading clock={clock} atUs={atUs} /> : <StatusBadge status={clock.status} />}
						</LabelledClock>
					))}
				</ul>
				<Legend items={buildLegend(labels.legend.set)} />
			</Section>
			<Section title={labels.boundsTitle} aside={<span className="soft">{labels.boundFormula}</span>}>
				<Grid
					label={labels.boundsTitle}
					rowHeaderTitle=""
					columns={[
						{ id: "result", title: labels.columns.result },
						{ id: "offset", title: labels.columns.error, isNumber: true },
						{ id: "bound", title: labels.columns.bound, isNumber: true },
						{ id: "calculation", title: labels.columns.calculation, isNumber: true },
					]}
					rows={clocks
						.filter(({ isServer }) => !isServer)
						.map(
							(clock): GridRow => ({
								id: clock.name,
								title: clock.name,
								cells: boundCells(clock),
								...(isWithinBound(clock) ? {} : { variant: "bad" as const }),
								sourceEvents: clock.eventIndex,
							}),
						)}
				/>
			</Section>
		</>
	);
}

function BoundsBadge({ clocks }: Pick<SyncedClocksProps, "clocks">): ReactElement {
	const gap = findExcessiveGap(clocks);
	if (gap !== null) return <Badge tone="bad" icon="cross" text={labels.tooFarApart(gap)} />;
	const outOfBound = clocks.filter((clock) => !isWithinBound(clock)).map(({ name }) => name);
	if (outOfBound.length > 0) return <Badge tone="bad" icon="cross" text={labels.outOfBoundNodes(outOfBound)} />;
	const { total, set, bounded } = countClocks(clocks);
	if (set === 0) return <Badge tone="quiet" icon="wait" text={labels.notSynchronised} />;
	if (bounded === 0) return <Badge tone="quiet" icon="question" text={labels.noBounds(set, total)} />;
	const text = bounded < total ? labels.someWithinBound(bounded, total) : labels.allWithinBound;
	return <Badge tone="good" icon="check" text={text} />;
}

function boundCells(clock: SyncedClock): { readonly [column: string]: ReactElement | string } {
	const { serverOffsetUs, boundUs, roundTripUs, minDelayUs } = clock;
	return {
		offset: serverOffsetUs === null ? "" : formatShortDuration(Math.abs(serverOffsetUs)),
		bound: boundUs === null ? labels.unknown : `± ${formatShortDuration(boundUs)}`,
		calculation:
			boundUs === null ? "" : labels.calculation(formatShortDuration(roundTripUs), formatShortDuration(minDelayUs)),
		result:
			boundUs === null ? (
				""
			) : isWithinBound(clock) ? (
				<Badge tone="good" icon="check" text={labels.withinBound} />
			) : (
				<Badge tone="bad" icon="cross" text={labels.outOfBound} />
			),
	};
}

function errorText(errorUs: number): string {
	if (errorUs === 0) return labels.exact;
	return errorUs > 0 ? labels.ahead(formatShortDuration(errorUs)) : labels.behind(formatShortDuration(-errorUs));
}

function Reading({
	clock: { errorUs, isServer },
	atUs,
}: {
	readonly clock: SyncedClock;
	readonly atUs: number;
}): ReactElement {
	if (errorUs === null) return <span className="soft">{labels.noData}</span>;
	return (
		<>
			<span className="number">{formatTimeOfDay(atUs + errorUs)}</span>
			<span className="soft">{isServer ? labels.server : errorText(errorUs)}</span>
		</>
	);
}

// --- logical clocks

interface LogicalClocksProps {
	readonly clocks: readonly LogicalClock[];
	readonly notes: readonly NoteWrite[];
	readonly atUs: number;
}

function LogicalClocks({ clocks, notes, atUs }: LogicalClocksProps): ReactElement {
	const lostWrites = notes.filter(({ lostTo }) => lostTo.length > 0);
	const periodUs = chooseDialPeriodUs(
		clocks.flatMap(({ lastWrite, wallErrorUs }) => [
			wallErrorUs ?? 0,
			lastWrite === null ? 0 : lastWrite.hybridUs - lastWrite.atUs,
		]),
	);
	// The latest lost writes stay visible regardless of later writes.
	const visibleWrites =
		notes.length <= writesMax
			? notes
			: notes.filter((note, position) => position >= notes.length - writesMax || lostWrites.slice(-3).includes(note));
	return (
		<>
			<StatusLine>
				{lostWrites.length > 0 ? (
					<Badge tone="bad" icon="cross" text={labels.lostCount(lostWrites.length)} />
				) : (
					<Badge tone="good" icon="check" text={labels.nothingLost} />
				)}
			</StatusLine>
			<Section
				title={labels.facesTitle}
				aside={<span className="soft">{labels.dialPeriod(formatShortDuration(periodUs))}</span>}
			>
				<ul className="clocks-faces">
					{clocks.slice(0, facesMax).map(({ node, name, status, isAlive, lastWrite, wallErrorUs }) => (
						<LabelledClock key={node} name={name} sourceEvents={lastWrite?.eventIndex ?? -1}>
							<ClockFace
								atUs={atUs}
								periodUs={periodUs}
								wallErrorUs={wallErrorUs}
								secondaryErrorUs={lastWrite === null ? null : lastWrite.hybridUs - lastWrite.atUs}
								lamportCount={lastWrite?.lamport ?? 0}
							/>
							{!isAlive && <StatusBadge status={status} />}
							{isAlive && wallErrorUs === null && <span className="soft">{labels.noData}</span>}
							{isAlive && wallErrorUs !== null && (
								<>
									<span className="number">{formatTimeOfDay(atUs + wallErrorUs)}</span>
									<span className="soft">{errorText(wallErrorUs)}</span>
								</>
							)}
						</LabelledClock>
					))}
				</ul>
				<Legend
					items={[
						...buildLegend(labels.legend.hybrid),
						{ id: "count", symbol: counterIcon, text: labels.legend.lamport },
					]}
				/>
			</Section>
			<Section
				title={labels.writes}
				aside={
					<span className="soft">
						{notes.length > visibleWrites.length ? labels.earlier(notes.length - visibleWrites.length) : ""}
					</span>
				}
			>
				<Grid
					label={labels.writes}
					rowHeaderTitle={labels.write}
					columns={[
						{ id: "result", title: labels.writeColumns.result },
						{ id: "true", title: labels.writeColumns.true, isNumber: true },
						{ id: "wall", title: labels.writeColumns.wall, isNumber: true },
						{ id: "lamport", title: labels.writeColumns.lamport, isNumber: true },
						{ id: "hybrid", title: labels.writeColumns.hybrid, isNumber: true },
						{ id: "vector", title: labels.writeColumns.vector, isNumber: true },
					]}
					rows={visibleWrites.toReversed().map(
						(note): GridRow => ({
							id: note.id,
							title: note.text.startsWith(note.writer) ? note.text : labels.writeTitle(note.writer, note.text),
							cells: writeCells(note),
							sourceEvents: [note.eventIndex, ...note.discardEventIndexes],
							...(note.lostTo.length > 0 ? { variant: "bad" as const } : {}),
						}),
					)}
				/>
			</Section>
		</>
	);
}

/** Omits the hour, which never changes, and the minutes while they are zero. */
const shortTime = (timeUs: number): string => formatTimeOfDay(timeUs).slice(3).replace(/^00:/, "");

function writeCells({ atUs, wallUs, lamport, hybridUs, hybridCount, vector, lostTo }: NoteWrite): {
	readonly [column: string]: ReactElement | string;
} {
	return {
		true: shortTime(atUs),
		wall: shortTime(wallUs),
		lamport: String(lamport),
		hybrid: labels.hybridTime(shortTime(hybridUs), hybridCount),
		vector: vector.join(" "),
		result:
			lostTo.length === 0 ? (
				<Badge tone="good" icon="check" text={labels.ok} />
			) : (
				<Badge tone="bad" icon="cross" text={labels.lost(lostTo)} />
			),
	};
}

// --- faces

/** A clock face (the first child) with the node's name and the remaining children below it. */
function LabelledClock({
	name,
	sourceEvents,
	children: [face, ...reading],
}: {
	readonly name: string;
	readonly sourceEvents: SourceEvents;
	readonly children: readonly ReactNode[];
}): ReactElement {
	return (
		<li className={highlightClass(useHighlight(sourceEvents))}>
			{face}
			<FactLink sourceEvents={sourceEvents} className="view-link of-box">
				<strong>{name}</strong>
			</FactLink>
			{reading}
		</li>
	);
}

interface ClockFaceProps {
	readonly atUs: number;
	readonly periodUs: number;
	readonly wallErrorUs: number | null;
	/** Error of the second clock: corrected or hybrid. */
	readonly secondaryErrorUs: number | null;
	/** Lamport counter, shown in the centre. */
	readonly lamportCount?: number;
}

const ticks = Array.from({ length: 12 }, (_, tick) => tick * 30);

function ClockFace({ atUs, periodUs, wallErrorUs, secondaryErrorUs, lamportCount }: ClockFaceProps): ReactElement {
	const rotation = (errorUs: number): string => `rotate(${handDegrees(atUs + errorUs, periodUs)} 60 60)`;
	return (
		<svg className="clocks-face" viewBox="0 0 120 120" aria-hidden="true">
			<circle className="clocks-rim" cx="60" cy="60" r="56" />
			{ticks.map((degrees) => (
				<path key={degrees} className="clocks-tick" d="M60 5v7" transform={`rotate(${degrees} 60 60)`} />
			))}
			<path className="clocks-true" d="M60 60V6" transform={rotation(0)} />
			{wallErrorUs !== null && <path className="clocks-wall" d="M60 60V20" transform={rotation(wallErrorUs)} />}
			{secondaryErrorUs !== null && (
				<path className="clocks-other" d="M60 60V14l-5 9h10l-5-9" transform={rotation(secondaryErrorUs)} />
			)}
			{lamportCount === undefined ? (
				<circle className="clocks-hub" cx="60" cy="60" r="5" />
			) : (
				<>
					<circle className="clocks-count" cx="60" cy="60" r="17" />
					<text className="clocks-number" x="60" y="67" textAnchor="middle">
						{lamportCount}
					</text>
				</>
			)}
		</svg>
	);
}

const hands = {
	true: <Hand className="clocks-true" path="M2 8h30" />,
	wall: <Hand className="clocks-wall" path="M2 8h30" />,
	other: <Hand className="clocks-other" path="M2 8h30l-9 -5v10l9-5" />,
} as const;

function Hand({ className, path }: { readonly className: string; readonly path: string }): ReactElement {
	return (
		<svg width="36" height="16" aria-hidden="true">
			<path className={className} d={path} />
		</svg>
	);
}

const counterIcon = (
	<svg width="24" height="24" viewBox="40 40 40 40" aria-hidden="true">
		<circle className="clocks-count" cx="60" cy="60" r="17" />
		<text className="clocks-number" x="60" y="67" textAnchor="middle">
			n
		</text>
	</svg>
);

function buildLegend(secondClockLabel: string): readonly LegendItem[] {
	return [
		{ id: "true", symbol: hands.true, text: labels.legend.true },
		{ id: "wall", symbol: hands.wall, text: labels.legend.wall },
		{ id: "other", symbol: hands.other, text: secondClockLabel },
	];
}

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	factNames: clockFacts,
	Component: ClocksView,
	LessonDrawing: ClocksDrawing,
	listTimelineNotes,
};
