/** UI strings for the job view. */

import { pluralise } from "../../../shared/plural.ts";
import { formatThousands } from "../../../shared/units.ts";
import type { JobRow, Stretch, Takeover } from "./model.ts";

export const jobsStrings = {
	title: "Jobs",
	description: "Each bar shows the steps of a job, its checkpoint and the nodes that ran it.",
	table: "Jobs, newest first",
	name: (id: string, program: string, argument: number) => `${id}: ${program} ${formatThousands(argument)}`,
	older: (count: number) => `${count} older`,
	counts: {
		interrupted: (count: number) => `${pluralise(count, "job")} interrupted`,
		running: (count: number) => `${pluralise(count, "job")} running`,
		queued: (count: number) => `${pluralise(count, "job")} waiting`,
		done: (count: number) => `${count} done`,
		failed: (count: number) => `${count} failed`,
		killed: (count: number) => `${count} killed`,
	},
	takeoverCount: (count: number) => pluralise(count, "takeover"),
	states: {
		queued: "waiting",
		running: "running",
		interrupted: "interrupted",
		done: "done",
		failed: "failed",
		killed: "killed",
	} as {
		readonly [state: string]: string;
	},
	steps: (done: number, steps: number) => `${done} of ${pluralise(steps, "step")}`,
	trackSummary: (segments: readonly string[]) => (segments.length === 0 ? "no steps done yet" : segments.join("; ")),
	segment: (node: string, from: number, to: number) => `steps ${from + 1} to ${to} by ${node}`,
	legend: { segment: "steps of one node", checkpoint: "checkpoint", takeover: "another node took over" },
	runningOn: (node: string) => `on ${node}`,
	checkpointAt: (step: number) => `checkpoint at step ${step}`,
	unassigned: "not on a node yet",
	backupNode: (name: string) => `also runs on ${name}`,
	migratingTo: (name: string) => `moves to ${name}`,
	takeovers: "Takeovers",
	takeover: (job: string, from: string, to: string, step: number) =>
		`job ${job}: ${to} took over from ${from} at step ${step}`,
	noTakeovers: "No takeovers",
	answer: (answer: string) => `answer to the user: ${answer}`,
} as const;

export const jobDrawingStrings = {
	noJob: "The job has not started yet.",
	progress: (done: number, steps: number) => `${done} of ${pluralise(steps, "step")}`,
	finished: "The job is finished",
	checkpoint: (step: number) => `latest checkpoint: step ${step}`,
	failovers: (count: number) => pluralise(count, "failover"),
	onDisk: (step: number) => `checkpoint ${step} on disk`,
	notOnDisk: "no copy on disk",
	tookOver: (owner: string) => `took over from ${owner}`,
	running: "runs the job",
	stretch: (kind: Stretch["kind"], { first, last }: { readonly first: number; readonly last: number }) =>
		`${{ done: "did", lost: "lost", due: "to repeat:", repeated: "repeated" }[kind]} ${first === last ? first : `${first}–${last}`}`,
	legend: { done: "steps done", lost: "lost", due: "to repeat", repeated: "repeated", checkpoint: "latest checkpoint" },
} as const;

/** The labels of nodes on the run screen, and the conclusion for the status sentence. */
export const jobsCaptionStrings = {
	owns: (id: string) => `has job ${id}`,
	runs: (name: string, id: string) => `${name} has job ${id}`,
	tookOver: (name: string, id: string) => `${name} has taken over job ${id}`,
} as const;

export const jobsOutlineStrings = {
	legend: "job’s progress, and its last checkpoint",
	done: (percent: number) => `${percent}% done`,
} as const;

export const jobsShelfStrings = {
	noun: ["range of steps", "ranges of steps"],
	range: ({ first, last }: { readonly first: number; readonly last: number }) =>
		first === last ? String(first) : `${first}–${last}`,
	legend: { held: "saved steps", pending: "unsaved steps", missing: "lost steps" },
	describe: ({ id }: JobRow, { legend, text }: { readonly legend: string; readonly text: string }) =>
		`${legend} of job ${id}: ${text}`,
	interrupted: (id: string) => [`job ${id} interrupted`, "interrupted"],
	finished: (id: string) => [`finished job ${id}`, "finished"],
	resumed: (step: number) => [`resumed at step ${step}`, `from step ${step}`],
	takenOver: "job taken over",
	takeover: ({ job, from, to, step }: Takeover) =>
		`${to} took over job ${job} from ${from}, starting at step ${step + 1}`,
	takeoverOf: (id: string) => `Takeover of job ${id}`,
	job: (id: string) => `Job ${id}`,
	summary: (job: JobRow, state: string) =>
		[
			`${job.program} ${formatThousands(job.argument)}: ${state}`,
			`${job.completedSteps} of ${pluralise(job.steps, "step")}`,
			job.backupNode && `also on ${job.backupNode}`,
			job.migrationTarget && `moving to ${job.migrationTarget}`,
			job.answer && `answer: ${job.answer}`,
		]
			.filter(Boolean)
			.join(", "),
} as const;
