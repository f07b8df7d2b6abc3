/**
 * Jobs view: a progress track per job with each machine's steps, the last checkpoint and a flame at each takeover,
 * followed by the list of takeovers.
 */
import { Flame } from "lucide-react";
import type { CSSProperties, ReactElement } from "react";
import {
	currentStateOf,
	type JobRow,
	jobFacts,
	readJobs,
	readTakeovers,
	type Takeover,
} from "../../../os/jobs/view/model.ts";
import { jobsStrings as labels } from "../../../os/jobs/view/strings.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { formatStopwatch } from "../../../shared/time-text.ts";
import { Badge, type BadgeProps, StatusBadge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FactLink, highlightClass, useHighlight } from "../parts/FactLink.tsx";
import { Legend, type LegendItem } from "../parts/Legend.tsx";
import { Section } from "../parts/Section.tsx";
import { StatusLine } from "../parts/StatusLine.tsx";
import { JobDrawing } from "./JobDrawing.tsx";
import "./jobs.css";
import type { ViewProps } from "../../../shared/view/view.ts";
import { memoRow } from "../parts/memo-row.ts";
import type { ServiceView } from "../service-view.ts";

const jobsMax = 12;
const takeoversMax = 8;
const hueCount = 6;

const stateBadges: { readonly [state: string]: Pick<BadgeProps, "tone" | "icon"> } = {
	queued: { tone: "quiet", icon: "wait" },
	running: { tone: "accent", icon: "play" },
	interrupted: { tone: "warning", icon: "pause" },
	done: { tone: "good", icon: "check" },
	failed: { tone: "bad", icon: "cross" },
	killed: { tone: "bad", icon: "ban" },
};

const summaryStates = ["interrupted", "running", "queued", "done", "failed", "killed"] as const;

const badgeOf = (state: string): Pick<BadgeProps, "tone" | "icon"> =>
	stateBadges[state] ?? { tone: "quiet", icon: "question" };

function JobsView(props: ViewProps): ReactElement {
	const jobs = readJobs(props).map((job): JobRow => ({ ...job, state: currentStateOf(job, props) }));
	if (jobs.length === 0) return <EmptyView />;
	const takeovers = readTakeovers(props).toReversed();
	return (
		<div className="view jobs-view">
			<StatusSummary jobs={jobs} takeovers={takeovers.length} />
			<Section
				title={labels.table}
				aside={jobs.length > jobsMax && <span className="soft">{labels.older(jobs.length - jobsMax)}</span>}
			>
				<ul className="jobs-rows">
					{jobs.slice(0, jobsMax).map((job) => (
						<Job key={job.id} job={job} plan={props.plan} ownerStatus={statusOfOwner(job, props)} />
					))}
				</ul>
				<Legend items={legend} />
			</Section>
			<Section title={labels.takeovers}>
				{takeovers.length === 0 && <p className="soft">{labels.noTakeovers}</p>}
				<ol className="jobs-list">
					{takeovers.slice(0, takeoversMax).map((takeover) => (
						<li key={takeover.eventIndex}>
							<TakeoverItem takeover={takeover} />
						</li>
					))}
				</ol>
			</Section>
		</div>
	);
}

function StatusSummary({
	jobs,
	takeovers,
}: {
	readonly jobs: readonly JobRow[];
	readonly takeovers: number;
}): ReactElement {
	return (
		<StatusLine>
			{summaryStates.map((state) => {
				const count = jobs.filter((job) => job.state === state).length;
				return count > 0 && <Badge key={state} {...badgeOf(state)} text={labels.counts[state](count)} />;
			})}
			{takeovers > 0 && <Badge tone="warning" icon="fire" text={labels.takeoverCount(takeovers)} />}
		</StatusLine>
	);
}

type Status = ReturnType<ViewProps["statusOf"]>;

interface JobProps {
	readonly job: JobRow;
	readonly plan: Plan;
	readonly ownerStatus: Status;
}

function statusOfOwner({ owner }: JobRow, { plan, statusOf }: ViewProps): Status {
	const node = plan.nodes.findIndex(({ name }) => name === owner);
	return node < 0 ? "up" : statusOf(node);
}

const Job = memoRow(function Job({ job, plan, ownerStatus }: JobProps): ReactElement {
	return (
		<li className={`jobs-row ${highlightClass(useHighlight(job.eventIndex))}`}>
			<p className="jobs-head">
				<FactLink sourceEvents={job.eventIndex} className="view-link jobs-name of-box">
					{labels.name(job.id, job.program, job.argument)}
				</FactLink>
				<Badge {...badgeOf(job.state)} text={labels.states[job.state] ?? job.state} />
				<span className="jobs-steps number">{labels.steps(job.completedSteps, job.steps)}</span>
			</p>
			<Track job={job} plan={plan} />
			<p className="jobs-where">
				<Placement job={job} status={ownerStatus} />
			</p>
			{job.answer !== null && (
				<p>
					<FactLink sourceEvents={job.answerEventIndex} className="view-link">
						<Badge tone="good" icon="person" text={labels.answer(job.answer)} />
					</FactLink>
				</p>
			)}
		</li>
	);
});

const progressRatio = (job: JobRow, step: number): number => Math.min(1, Math.max(0, step / job.steps));

/** One segment per machine, a flame at each takeover and a line at the last checkpoint. */
function Track({ job, plan }: Pick<JobProps, "job" | "plan">): ReactElement {
	const { segments, takeovers, checkpointStep } = job;
	const text = labels.trackSummary(
		segments.map(({ machine, fromStep, toStep }) => labels.segment(machine, fromStep, toStep)),
	);
	const styleAt = (ratio: number): CSSProperties => ({ "--at": ratio }) as CSSProperties;
	return (
		<div className="jobs-track" role="img" aria-label={text}>
			{segments.map(({ machine, fromStep, toStep }) => (
				<span
					key={fromStep}
					className={`jobs-stretch hue-${
						Math.max(
							0,
							plan.nodes.findIndex(({ name }) => name === machine),
						) % hueCount
					}`}
					style={{ "--from": progressRatio(job, fromStep), "--to": progressRatio(job, toStep) } as CSSProperties}
				>
					<span className="jobs-machine">{machine}</span>
				</span>
			))}
			{takeovers.map(({ step, eventIndex }) => (
				<TakeoverMarker key={eventIndex} eventIndex={eventIndex} style={styleAt(progressRatio(job, step))} />
			))}
			{checkpointStep !== null && <span className="jobs-saved" style={styleAt(progressRatio(job, checkpointStep))} />}
		</div>
	);
}

/** Highlighted like its entry in the takeover list, which holds the link to the event. */
function TakeoverMarker({
	eventIndex,
	style,
}: {
	readonly eventIndex: number;
	readonly style: CSSProperties;
}): ReactElement {
	return (
		<span className={`jobs-flame ${highlightClass(useHighlight(eventIndex))}`} style={style}>
			<Flame size={17} strokeWidth={2.6} aria-hidden="true" />
		</span>
	);
}

const legend: readonly LegendItem[] = [
	{ id: "stretch", symbol: <span className="jobs-stretch is-key hue-0" />, text: labels.legend.segment },
	{ id: "saved", symbol: <span className="jobs-saved is-key" />, text: labels.legend.checkpoint },
	{ id: "flame", symbol: <Flame className="tone-bad" size={16} strokeWidth={2.6} />, text: labels.legend.takeover },
];

/** The job's owner and its status, the checkpoint, the backup node and the migration target. */
function Placement({
	job: { owner, state, backupNode, checkpointStep, migrationTarget },
	status,
}: {
	readonly job: JobRow;
	readonly status: Status;
}): ReactElement {
	if (owner === "") return <span className="soft">{labels.unassigned}</span>;
	return (
		<>
			<span>{labels.runningOn(owner)}</span>
			{status !== "up" && (state === "running" || state === "interrupted") && <StatusBadge status={status} />}
			{checkpointStep !== null && <Badge tone="quiet" icon="disk" text={labels.checkpointAt(checkpointStep)} />}
			{backupNode !== "" && <Badge tone="warning" icon="copy" text={labels.backupNode(backupNode)} />}
			{migrationTarget !== "" && <Badge tone="accent" icon="play" text={labels.migratingTo(migrationTarget)} />}
		</>
	);
}

function TakeoverItem({
	takeover: { job, from, to, step, reason, atUs, eventIndex },
}: {
	readonly takeover: Takeover;
}): ReactElement {
	return (
		<>
			<Badge tone="bad" icon="fire" text={formatStopwatch(atUs).main} hint={reason} />
			<FactLink sourceEvents={eventIndex} className="view-link">
				{labels.takeover(job, from, to, step)}
			</FactLink>
		</>
	);
}

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	factNames: jobFacts,
	Component: JobsView,
	LessonDrawing: JobDrawing,
};
