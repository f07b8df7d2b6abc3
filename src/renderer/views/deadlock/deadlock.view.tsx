/** Deadlock view: the wait-for graph with its cycles, held and requested resources, and the probes' detections. */

import type { ReactElement } from "react";
import { deadlockStrings as labels } from "../../../os/deadlock/view/strings.ts";
import { formatShortDuration } from "../../../shared/time-text.ts";
import { DeadlockDrawing } from "./DeadlockDrawing.tsx";
import "./deadlock.css";
import type { Point } from "../../../application/drawing/message-path.ts";
import {
	countStranded,
	type DeadlockMember,
	type DetectedCycle,
	deadlockFacts,
	findCycles,
	readDeadlockMembers,
	readDetectedCycles,
} from "../../../os/deadlock/view/model.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { Badge, StatusBadge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { SvgFactLink } from "../parts/FactLink.tsx";
import { Grid } from "../parts/Grid.tsx";
import { Section } from "../parts/Section.tsx";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView } from "../service-view.ts";

const detectionsMax = 4;
/** With more nodes, names would overlap. */
const graphNodesMax = 16;

function DeadlockView(props: ViewProps): ReactElement {
	const members = readDeadlockMembers(props);
	const detections = readDetectedCycles(props);
	if (members.every(({ eventIndexes }) => eventIndexes.length === 0)) return <EmptyView />;
	const cycles = findCycles(members.map(({ waitsFor }) => waitsFor));
	const strandedCount = countStranded(members);
	const nameOf = (memberIndex: number): string => members[memberIndex]?.name ?? "";
	return (
		<div className="view">
			<StatusLine isHeldUp={strandedCount > 0}>
				{cycles.length === 0 && <Badge tone="good" icon="check" text={labels.noCycle} />}
				{cycles.map((cycle) => (
					<Badge key={cycle[0]} tone="bad" icon="lock" text={labels.cycle(cycle.map(nameOf))} />
				))}
				{strandedCount > 0 && <Badge tone="warning" icon="wait" text={labels.stranded(strandedCount)} />}
				<span className="soft">
					{labels.waitingCount(members.filter(({ requestedResource }) => requestedResource !== null).length)}
				</span>
			</StatusLine>
			<div className="deadlock-locks">
				{members.length <= graphNodesMax && (
					<Section title={labels.graph}>
						<Graph members={members} />
					</Section>
				)}
				<Section title={labels.locksTitle}>
					<Members members={members} atUs={props.atUs} />
				</Section>
			</div>
			<Section
				title={labels.detectionsTitle}
				aside={<span className="soft">{labels.detectionCount(detections.count)}</span>}
			>
				{detections.cycles.length === 0 ? (
					<p className="soft">{labels.noDetections}</p>
				) : (
					<Detections cycles={detections.cycles.slice(0, detectionsMax)} />
				)}
			</Section>
		</div>
	);
}

/** Fits the side panel without scaling the names down. */
const graphWidthPx = 300;
const box = { widthPx: 82, heightPx: 30 } as const;
const marginPx = 8;
const origin: Point = { x: 0, y: 0 };

/** Grows with the number of nodes, so that the boxes on one side of the ring never overlap. */
const ringHeightPx = (count: number): number => Math.max(170, count * 24);

/** A point on an ellipse. The nodes are spaced evenly by height, not by angle, because their boxes are wide. */
function nodePosition(memberIndex: number, count: number): Point {
	const turn = memberIndex / count;
	const depth = 1 - Math.abs(1 - 2 * turn);
	const radiusPx = (graphWidthPx - box.widthPx) / 2 - marginPx;
	const offsetPx = radiusPx * Math.sqrt(1 - (2 * depth - 1) ** 2) * (turn < 0.5 ? 1 : -1);
	return { x: graphWidthPx / 2 + offsetPx, y: marginPx + box.heightPx / 2 + depth * ringHeightPx(count) };
}

function Graph({ members }: { readonly members: readonly DeadlockMember[] }): ReactElement {
	const positions = members.map((_, memberIndex) => nodePosition(memberIndex, members.length));
	const heightPx = Math.max(...positions.map(({ y }) => y)) + box.heightPx / 2 + marginPx;
	const edges = members.flatMap(({ name, waitsFor, isInCycle }, memberIndex) =>
		waitsFor === null ? [] : [{ name, memberIndex, waitsFor, isInCycle }],
	);
	const text = labels.graphText(edges.map(({ name, waitsFor }) => labels.edge(name, members[waitsFor]?.name ?? "")));
	return (
		// biome-ignore lint/a11y/useSemanticElements: fieldset is not available in SVG
		<svg className="deadlock-graph" viewBox={`0 0 ${graphWidthPx} ${heightPx}`} role="group" aria-label={text}>
			{edges.map(({ memberIndex, waitsFor, isInCycle }) => (
				<Arrow
					key={memberIndex}
					from={positions[memberIndex] ?? origin}
					to={positions[waitsFor] ?? origin}
					isInCycle={isInCycle}
				/>
			))}
			{members.map(({ node, name, isInCycle, isAlive, eventIndexes }, memberIndex) => (
				<SvgFactLink
					key={node}
					sourceEvents={eventIndexes}
					label={name}
					className={`deadlock-node ${isInCycle ? "is-ring" : ""} ${isAlive ? "" : "is-out"}`}
					markerAt={{ x: -box.widthPx / 2, y: 5 - box.heightPx / 2 }}
					transform={`translate(${positions[memberIndex]?.x ?? 0} ${positions[memberIndex]?.y ?? 0})`}
				>
					<rect x={-box.widthPx / 2} y={-box.heightPx / 2} width={box.widthPx} height={box.heightPx} rx="7" />
					<text y="5" textAnchor="middle">
						{name}
					</text>
				</SvgFactLink>
			))}
		</svg>
	);
}

/** An arrow between the borders of two boxes. */
function Arrow({
	from,
	to,
	isInCycle,
}: {
	readonly from: Point;
	readonly to: Point;
	readonly isInCycle: boolean;
}): ReactElement {
	const dx = to.x - from.x;
	const dy = to.y - from.y;
	const length = Math.max(1, Math.hypot(dx, dy));
	const ux = dx / length;
	const uy = dy / length;
	// Distance from a box's centre to its border along the arrow.
	const inset = Math.min(
		(box.widthPx / 2 + 2) / Math.max(0.001, Math.abs(ux)),
		(box.heightPx / 2 + 2) / Math.max(0.001, Math.abs(uy)),
	);
	// Sideways offset, so that opposite arrows do not overlap.
	const offset = 5;
	const start = { x: from.x + ux * inset - uy * offset, y: from.y + uy * inset + ux * offset };
	const end = { x: to.x - ux * (inset + 2) - uy * offset, y: to.y - uy * (inset + 2) + ux * offset };
	const back = { x: end.x - ux * 10, y: end.y - uy * 10 };
	const head = `M${end.x} ${end.y}L${back.x - uy * 5.5} ${back.y + ux * 5.5}L${back.x + uy * 5.5} ${back.y - ux * 5.5}Z`;
	return (
		<g className={`deadlock-edge ${isInCycle ? "is-ring" : ""}`}>
			<path d={`M${start.x} ${start.y}L${back.x} ${back.y}`} />
			<path className="deadlock-head" d={head} />
		</g>
	);
}

function Detections({ cycles }: { readonly cycles: readonly DetectedCycle[] }): ReactElement {
	return (
		<Grid
			label={labels.detectionsTitle}
			rowHeaderTitle={labels.detectedBy}
			columns={[
				{ id: "at", title: labels.detectionColumns.at, isNumber: true },
				{ id: "length", title: labels.detectionColumns.length, isNumber: true },
				{ id: "probes", title: labels.detectionColumns.probes, isNumber: true },
				{ id: "expected", title: labels.detectionColumns.expected, isNumber: true },
			]}
			rows={cycles.map(({ detectedBy, length, probeCount, expectedProbes, atUs, eventIndex }) => ({
				id: detectedBy,
				title: detectedBy,
				cells: {
					at: formatShortDuration(atUs),
					length: length === 0 ? labels.timeoutOnly : length,
					probes: length === 0 ? "" : probeCount,
					expected: length === 0 ? "" : expectedProbes,
				},
				sourceEvents: eventIndex,
			}))}
		/>
	);
}

function Members({
	members,
	atUs,
}: {
	readonly members: readonly DeadlockMember[];
	readonly atUs: number;
}): ReactElement {
	const nameOf = (memberIndex: number | null): string =>
		memberIndex === null ? "" : (members[memberIndex]?.name ?? "");
	return (
		<Grid
			label={labels.locksTitle}
			rowHeaderTitle={labels.node}
			columns={[
				{ id: "state", title: labels.columns.state },
				{ id: "holds", title: labels.columns.heldLocks },
				{ id: "wants", title: labels.columns.requestedLock },
				{ id: "held", title: labels.columns.holder },
			]}
			rows={members.map((member) => ({
				id: member.name,
				title: member.name,
				cells: {
					holds: member.heldResources.map(nameOf).join(", "),
					wants: nameOf(member.requestedResource),
					held: describeHolder(member, members),
					state: (
						<StateBadge
							member={member}
							waitText={
								member.requestedResource === null ? "" : formatShortDuration(Math.max(0, atUs - member.sinceUs))
							}
						/>
					),
				},
				...(member.isInCycle ? { variant: "bad" as const } : member.isAlive ? {} : { variant: "dim" as const }),
				sourceEvents: member.eventIndexes,
			}))}
		/>
	);
}

function describeHolder(
	{ requestedResource, waitsFor, heldResources }: DeadlockMember,
	members: readonly DeadlockMember[],
): string {
	if (requestedResource === null) return "";
	if (waitsFor !== null) return members[waitsFor]?.name ?? "";
	if (heldResources.includes(requestedResource)) return labels.noHolder.granted;
	const owner = members[requestedResource];
	return owner === undefined || owner.status === "up" ? labels.noHolder.free : labels.noHolder.stopped(owner.name);
}

/** @param waitText preformatted, so that the row re-renders only when the text changes */
function StateBadge({
	member: { status, requestedResource, isInCycle },
	waitText,
}: {
	readonly member: DeadlockMember;
	readonly waitText: string;
}): ReactElement {
	if (status !== "up") return <StatusBadge status={status} />;
	if (isInCycle) return <Badge tone="bad" icon="lock" text={labels.deadlockedFor(waitText)} />;
	if (requestedResource !== null) return <Badge tone="warning" icon="wait" text={labels.waitingFor(waitText)} />;
	return <Badge tone="good" icon="check" text={labels.running} />;
}

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	factNames: deadlockFacts,
	Component: DeadlockView,
	LessonDrawing: DeadlockDrawing,
};
