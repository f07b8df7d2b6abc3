/** The pool for the tasks of assignments and lessons. */
import type { ProgramLanguage } from "../../../shared/program/language.ts";
import { TaskPool, type WorkLimits } from "../../threads/task-pool.ts";
import { threadEntry } from "../../threads/thread-entry.ts";
import type { WorkerTasks } from "./worker-tasks.ts";

/** For the time limit of a task that tests programs. The test of a Python program takes up to twice as long. */
export const timeFactorFor = (languages: readonly ProgramLanguage[]): number =>
	languages.reduce((sum, language) => sum + (language === "python" ? 2 : 1), 0);

export class WorkPool extends TaskPool<WorkerTasks> {
	constructor(limits: WorkLimits = {}) {
		super(threadEntry("work-thread"), limits);
	}
}
