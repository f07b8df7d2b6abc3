/** The pool for the tasks of assignments and lessons. */
import { TaskPool, type WorkLimits } from "../threads/task-pool.ts";
import { threadEntry } from "../threads/thread-entry.ts";
import type { WorkerTasks } from "./worker-tasks.ts";

export class WorkPool extends TaskPool<WorkerTasks> {
	constructor(limits: WorkLimits = {}) {
		super(threadEntry("work-thread"), limits);
	}
}
