/** Follows the processes of Unix shells through the records of their tasks. Pure. */

import { firstLine } from "../../../shared/events/preview.ts";
import type { FactValue } from "../../../shared/fact.ts";
import type { RunEvents, Source } from "../../../shared/narration/narration.ts";
import { RecentMap } from "../../../shared/narration/recent-map.ts";
import { runsUnixShell } from "../../../shared/plan/node-noun.ts";
import { jobRecorded } from "../../jobs/fact-names.ts";
import { isPoolTask, pythonProgram } from "../../jobs/records.ts";
import { lineTyped } from "../fact-names.ts";

export type TaskRecord = FactValue<typeof jobRecorded>;

export interface FollowedProcess {
	readonly laptop: number;
	readonly pid: number;
	readonly program: string;
	/** The latest record of each unfinished task, by its id. */
	readonly tasks: Map<string, TaskRecord>;
}

export interface TaskChange {
	readonly process: FollowedProcess;
	readonly task: TaskRecord;
	/** Undefined when the task is submitted. */
	readonly before: TaskRecord | undefined;
}

/** Leaves room in the status sentence for the symptom and a fault. */
const titleCharsMax = 28;

export const titleOf = (line: string): string => firstLine(line, titleCharsMax);

export function unixLaptopsIn({ plan }: RunEvents): readonly number[] {
	return plan.nodes.flatMap((node, index) => (runsUnixShell(node) ? index : []));
}

export const isFinished = ({ state }: TaskRecord): boolean => state !== "queued" && state !== "running";

/** The only task of a process, or the main process of a Python program. */
export const isWholeProcess = (job: TaskRecord): boolean =>
	job.task?.home === undefined ? job.task?.count === 1 : job.program === pythonProgram && !isPoolTask(job);

/** The processes that go on after this answer. */
export function backgroundOf({
	line,
	pid,
	state,
	isResult,
	background,
}: FactValue<typeof lineTyped>): readonly number[] {
	const endsDetached = state === "done" && isResult !== true && line.trimEnd().endsWith("&");
	return background ?? (endsDetached && pid !== undefined ? [pid] : []);
}

export class Processes {
	/** By laptop and PID, until the user has the result. */
	readonly #running = new RecentMap<string, FollowedProcess>();
	/** By the id of an unfinished task. */
	readonly #owners = new RecentMap<string, FollowedProcess>();

	constructor(run: RunEvents, onChange: (change: TaskChange, source: Source) => void) {
		const laptops = unixLaptopsIn(run);
		run.onFact(jobRecorded, (task, source) => {
			const isSubmission = laptops.includes(source.node) && task.state === "queued" && task.moves === 0;
			const process = this.#owners.get(task.id) ?? (isSubmission ? this.#add(task, source.node) : undefined);
			if (process === undefined) return;
			const before = process.tasks.get(task.id);
			// Nodes publish a record after the store has answered, so an older one can come later.
			if (before !== undefined && !isFinished(task) && (task.moves < before.moves || task.done < before.done)) return;
			process.tasks.set(task.id, task);
			if (isFinished(task)) {
				process.tasks.delete(task.id);
				this.#owners.delete(task.id);
			}
			onChange({ process, task, before }, source);
		});
		run.onFact(lineTyped, (line, { node }) => {
			if (line.state === "running" || line.state === "output") return;
			const background = backgroundOf(line);
			for (const pid of line.pids ?? [line.pid]) {
				const process = this.find(node, pid);
				if (process !== undefined && !background.includes(process.pid)) this.#remove(process);
			}
		});
		run.onEvent("nodeCrashed", (_event, { node }) => {
			for (const process of this.running) if (process.laptop === node) this.#remove(process);
		});
	}

	get running(): readonly FollowedProcess[] {
		return [...this.#running.values()];
	}

	find(laptop: number, pid: number | undefined): FollowedProcess | undefined {
		return this.#running.get(`${laptop} ${pid}`);
	}

	#add({ id, program, task }: TaskRecord, laptop: number): FollowedProcess | undefined {
		if (task === undefined) return undefined;
		const process = this.find(laptop, task.pid) ?? { laptop, pid: task.pid, program, tasks: new Map() };
		this.#running.set(`${laptop} ${task.pid}`, process);
		this.#owners.set(id, process);
		return process;
	}

	#remove({ laptop, pid, tasks }: FollowedProcess): void {
		this.#running.delete(`${laptop} ${pid}`);
		for (const id of tasks.keys()) this.#owners.delete(id);
	}
}
