/** Lesson drawing of a job: one lane per node with its steps, and a line at the latest checkpoint. */
import { HardDrive } from "lucide-react";
import type { CSSProperties, ReactElement } from "react";
import type { JobRow } from "../../../os/jobs/view/model.ts";
import { stretchKinds } from "../../../os/jobs/view/model.ts";
import { jobDrawingStrings as labels } from "../../../os/jobs/view/strings.ts";
import { useStore } from "../../state/store.ts";
import { NodeButton } from "../drawing/NodeButton.tsx";
import { nodesRunning } from "../drawing/node-models.ts";
import { useFactHistory } from "../drawing/use-fact-history.ts";
import { Badge } from "../parts/Badge.tsx";
import { Legend } from "../parts/Legend.tsx";
import { viewStrings } from "../parts/strings.ts";
import type { DrawingProps } from "../service-view.ts";
import { findCheckpointHolders, type Lane, readJobLanes } from "./lanes.ts";
import "./job-drawing.css";

const legend = [
	...stretchKinds.map((kind) => ({
		id: kind,
		symbol: <span className={`job-stretch is-key is-${kind}`} />,
		text: labels.legend[kind],
	})),
	{ id: "checkpoint", symbol: <span className="job-checkpoint is-key" />, text: labels.legend.checkpoint },
];

export function JobDrawing({ run, isInteractive }: DrawingProps): ReactElement {
	const history = useFactHistory(run);
	const cluster = useStore(run.store, ({ shown }) => shown?.view);
	if (history === undefined) return <p aria-busy>{viewStrings.loading}</p>;
	const { job, lanes } = readJobLanes(history, nodesRunning("jobs", run.plan, cluster));
	const holders = job && findCheckpointHolders(history, job);
	// A symbol that is listed before it is drawn would tell what a crash does.
	const drawnIds = new Set<string>(lanes.flatMap(({ stretches }) => stretches.map(({ kind }) => kind)));
	if (typeof job?.checkpointStep === "number") drawnIds.add("checkpoint");
	return (
		<div className="job-drawing number">
			<p className="job-summary">{job === undefined ? labels.noJob : <JobSummary job={job} />}</p>
			<ul className="job-lanes">
				{lanes.map((lane) => (
					<li key={lane.model.node}>
						<NodeButton model={lane.model} run={run} isInteractive={isInteractive} />
						<LaneSteps lane={lane} job={job} />
						<p className={holders?.has(lane.model.node) ? "job-disk has-checkpoint" : "job-disk"}>
							<HardDrive aria-hidden="true" />
							{holders?.has(lane.model.node) ? labels.onDisk(job?.checkpointStep ?? 0) : labels.notOnDisk}
						</p>
					</li>
				))}
			</ul>
			{job !== undefined && <Legend items={legend.filter(({ id }) => drawnIds.has(id))} />}
		</div>
	);
}

function JobSummary({ job }: { readonly job: JobRow }): ReactElement {
	return (
		<>
			<strong>{job.state === "done" ? labels.finished : labels.progress(job.completedSteps, job.steps)}</strong>
			{job.checkpointStep !== null && <span>{labels.checkpoint(job.checkpointStep)}</span>}
			{job.takeovers.length > 0 && <span>{labels.failovers(job.takeovers.length)}</span>}
		</>
	);
}

function LaneSteps({
	lane: { model, stretches, isRunning },
	job,
}: {
	readonly lane: Lane;
	readonly job: JobRow | undefined;
}): ReactElement {
	const { steps = 1, checkpointStep = null } = job ?? {};
	const takeover = job?.takeovers.findLast(({ to }) => to === model.name);
	return (
		<div className="job-lane" style={{ "--steps": steps } as CSSProperties}>
			<p>
				{isRunning && <Badge tone="accent" icon="play" text={labels.running} />}
				{takeover && <span>{labels.tookOver(takeover.from)}</span>}
				{stretches.map(({ kind, fromStep, toStep }, position) => (
					// biome-ignore lint/suspicious/noArrayIndexKey: stretches are never reordered
					<span key={position} className={kind === "lost" ? "tone-bad" : undefined}>
						{labels.stretch(kind, { first: fromStep + 1, last: toStep })}
					</span>
				))}
			</p>
			<div className="job-track" aria-hidden="true" data-solid>
				{stretches.map(({ kind, fromStep, toStep }, position) => (
					<span
						// biome-ignore lint/suspicious/noArrayIndexKey: stretches are never reordered
						key={position}
						className={`job-stretch is-${kind}`}
						style={{ "--from": fromStep, "--to": toStep } as CSSProperties}
					/>
				))}
				{checkpointStep !== null && (isRunning || stretches.length > 0) && (
					<span className="job-checkpoint" style={{ "--from": checkpointStep } as CSSProperties} />
				)}
			</div>
		</div>
	);
}
