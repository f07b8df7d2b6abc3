/** View model for a lesson's drawing of a job: the steps that each node did, lost and has to repeat. Pure. */

import { type Member, selectFacts } from "../../../shared/view/members.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { changeBegun, changeEnded, copyHeld } from "../../files/fact-names.ts";
import { jobRecorded } from "../fact-names.ts";
import { type JobRow, readJobs, type Stretch } from "./model.ts";

type Worker = Omit<Member, "isAlive">;

export interface Lane {
	readonly model: Worker;
	/** Oldest first. */
	readonly stretches: readonly Stretch[];
	/** The node is up and has the unfinished job. */
	readonly isRunning: boolean;
}

export interface JobLanes {
	/** The newest job; undefined before the first. */
	readonly job: JobRow | undefined;
	readonly lanes: readonly Lane[];
}

/** An uninterrupted period in which one node worked on the job. A backup's overlaps with that of the owner. */
interface Attempt {
	readonly worker: Worker;
	/** The checkpoint that the node began with. */
	fromStep: number;
	/** The job's progress when the node began. */
	readonly inheritedStep: number;
	toStep: number;
	isBackup: boolean;
	/** The attempt of the node that had the job when this one ended. */
	successor?: Attempt;
}

type History = Pick<ViewProps, "facts" | "nameOf">;

function listAttempts(history: History, job: JobRow, workers: readonly Worker[]): readonly Attempt[] {
	const attempts: Attempt[] = [];
	let latest: Attempt | undefined;
	for (const { key, node, value } of selectFacts(history, jobRecorded)) {
		const worker = workers.find((each) => each.node === node);
		const isAssigned = ({ name }: Worker): boolean => name === value.owner || name === value.helper;
		if (key !== job.id || worker === undefined || !isAssigned(worker)) continue;
		const checkpointStep = value.saved?.done ?? 0;
		const open = attempts.filter(({ successor }) => successor === undefined);
		let own = open.find((attempt) => attempt.worker === worker);
		if (own === undefined) {
			// A node can crash between recording a step and publishing it.
			if (latest !== undefined) latest.toStep = value.done;
			own = { worker, fromStep: checkpointStep, inheritedStep: value.done, toStep: value.done, isBackup: true };
			attempts.push(own);
		}
		own.toStep = value.done;
		own.isBackup = worker.name !== value.owner;
		// A node that cannot load the checkpoint discards it.
		own.fromStep = Math.min(own.fromStep, checkpointStep);
		for (const attempt of open) if (!isAssigned(attempt.worker)) attempt.successor = own;
		latest = own;
	}
	// A backup matters only while it works.
	return attempts.filter(
		({ isBackup, successor }) => !isBackup || (job.state === "running" && successor === undefined),
	);
}

/** @param keptStep the attempt's steps after this one are lost */
function splitAttempt({ fromStep, inheritedStep, toStep }: Attempt, keptStep: number): readonly Stretch[] {
	const lostFromStep = Math.min(toStep, Math.max(inheritedStep, keptStep));
	const stretches: readonly Stretch[] = [
		{ kind: toStep > inheritedStep ? "repeated" : "due", fromStep, toStep: inheritedStep },
		{ kind: "done", fromStep: inheritedStep, toStep: lostFromStep },
		{ kind: "lost", fromStep: lostFromStep, toStep },
	];
	return stretches.filter((stretch) => stretch.toStep > stretch.fromStep);
}

/** @param history every fact so far, because a node's latest one does not tell where it began */
export function readJobLanes(history: History, workers: readonly Worker[]): JobLanes {
	const [job] = readJobs(history);
	const attempts = job === undefined ? [] : listAttempts(history, job, workers);
	const isOpen = job?.state === "running";
	const lanes = workers.map((model): Lane => {
		const hasLostMemory = isOpen && (model.status === "down" || model.status === "booting");
		const stretches = attempts.flatMap((attempt) => {
			if (attempt.worker !== model) return [];
			const ownKeptStep = hasLostMemory ? (job.checkpointStep ?? 0) : attempt.toStep;
			return splitAttempt(attempt, attempt.successor?.fromStep ?? ownKeptStep);
		});
		const isRunning = isOpen && model.status === "up" && [job.owner, job.backupNode].includes(model.name);
		return { model, stretches, isRunning };
	});
	return { job, lanes };
}

/** The nodes with a part of the job's latest checkpoint on their disk. Empty if it is in the database instead. */
export function findCheckpointHolders(history: History, job: JobRow): ReadonlySet<number> {
	const path = selectFacts(history, jobRecorded).findLast(({ key }) => key === job.id)?.value.saved?.path;
	const call = selectFacts(history, changeBegun).findLast(({ value }) => value.path === path && value.id)?.value.call;
	const blocks = selectFacts(history, changeEnded).find(({ value }) => value.call === call)?.value.blocks ?? [];
	const parts = new Set(blocks.flatMap(({ copies }) => copies.map(([, part]) => part)));
	const changes = selectFacts(history, copyHeld).filter(({ key }) => parts.has(key));
	const latest = new Map(changes.map((entry) => [`${entry.node} ${entry.key}`, entry]));
	return new Set([...latest.values()].flatMap(({ node, value }) => ("gone" in value ? [] : [node])));
}
