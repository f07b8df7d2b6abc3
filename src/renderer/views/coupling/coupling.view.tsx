/**
 * Coupling view: durations of the same workloads with shared memory ("box") and message passing ("many") on one log
 * scale, followed by measurements on the user's computer.
 */

import type { ReactElement } from "react";
import { couplingStrings as labels } from "../../../os/coupling/view/strings.ts";
import { CouplingDrawing } from "./CouplingDrawing.tsx";
import "./coupling.css";
import {
	couplingFacts,
	readWorkloadRuns,
	type WorkloadRun,
	workloads,
	worlds,
} from "../../../os/coupling/view/model.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { Badge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FactLink } from "../parts/FactLink.tsx";
import { LogBars, type LogGroup, type LogRow } from "../parts/LogBars.tsx";
import { Section } from "../parts/Section.tsx";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView } from "../service-view.ts";
import { CouplingBenchmark } from "./CouplingBenchmark.tsx";

/** Simulation time has microsecond resolution. */
const scale = { fromNs: 1e3, toNs: 2e10 };

type Cells = readonly (readonly [world: string, cell: WorkloadRun])[];

function CouplingView(props: ViewProps): ReactElement {
	const cells = worlds.flatMap((world) => readWorkloadRuns(props, world).map((cell) => [world, cell] as const));
	return (
		<div className="view">
			{props.facts.length === 0 ? (
				<EmptyView />
			) : (
				<>
					<StatusSummary cells={cells.map(([, cell]) => cell)} />
					<Section title={labels.simulatedTitle}>
						<LogBars
							label={labels.simulatedTitle}
							scale={scale}
							axisLabel={labels.axis}
							groups={workloads.map((workload) => buildGroup(workload, cells))}
						/>
					</Section>
				</>
			)}
			<CouplingBenchmark />
		</div>
	);
}

function StatusSummary({ cells }: { readonly cells: readonly WorkloadRun[] }): ReactElement {
	const wrongCount = cells.filter(({ state }) => state === "wrong").length;
	const correctCount = cells.filter(({ state }) => state === "right").length;
	return (
		<StatusLine>
			{wrongCount > 0 && <Badge tone="bad" icon="cross" text={labels.someWrong(wrongCount)} />}
			{wrongCount === 0 && correctCount > 0 && (
				<Badge tone="good" icon="check" text={labels.allCorrect(correctCount, cells.length)} />
			)}
			{wrongCount + correctCount === 0 && <Badge tone="quiet" icon="wait" text={labels.noneYet} />}
		</StatusLine>
	);
}

const isDone = ({ state }: WorkloadRun): boolean => state === "right" || state === "wrong";

function buildGroup(workload: string, cells: Cells): LogGroup {
	const workloadCells = cells.filter(([, cell]) => cell.workload === workload);
	const [sharedMemoryUs, messagePassingUs] = workloadCells.map(([, cell]) => (isDone(cell) ? cell.durationUs : 0));
	return {
		id: workload,
		heading: (
			<>
				{labels.workloadNames[workload] ?? workload}
				{sharedMemoryUs !== undefined &&
					messagePassingUs !== undefined &&
					sharedMemoryUs > 0 &&
					messagePassingUs > 0 && (
						<span className="soft">
							{messagePassingUs >= sharedMemoryUs
								? labels.slower(messagePassingUs / sharedMemoryUs)
								: labels.faster(sharedMemoryUs / messagePassingUs)}
						</span>
					)}
			</>
		),
		rows: workloadCells.map(([world, cell]) => buildRow(world, cell)),
	};
}

function buildRow(world: string, cell: WorkloadRun): LogRow {
	return {
		id: world,
		name: labels.architectureNames[world] ?? world,
		durationNs: isDone(cell) ? cell.durationUs * 1_000 : null,
		tone: cell.state === "wrong" ? "bad" : world === "box" ? "accent" : "good",
		isHatched: world !== "box",
		sourceEvents: cell.eventIndex,
		note: (
			<>
				{cell.state === "right" && <span className="soft">{labels.accessCounts[world]?.(cell.accessCount)}</span>}
				<FactLink sourceEvents={cell.eventIndex} className="view-link">
					<WorkloadBadge cell={cell} />
				</FactLink>
			</>
		),
	};
}

function WorkloadBadge({ cell: { state, actual, expected } }: { readonly cell: WorkloadRun }): ReactElement {
	switch (state) {
		case "notBegun":
			return <Badge tone="quiet" icon="empty" text={labels.notStarted} />;
		case "working":
			return <Badge tone="accent" icon="working" text={labels.running} />;
		case "crashed":
			return <Badge tone="bad" icon="down" text={labels.crashed} />;
		case "right":
			return <Badge tone="good" icon="check" text={labels.correct} />;
		case "wrong":
			return <Badge tone="bad" icon="cross" text={labels.wrong(actual, expected)} />;
	}
}

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	factNames: couplingFacts,
	Component: CouplingView,
	LessonDrawing: CouplingDrawing,
};
