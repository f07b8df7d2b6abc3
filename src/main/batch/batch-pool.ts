/**
 * The pool for batches of headless runs. Its threads load only the simulator and the lab compiler, so they start
 * quickly.
 */
import { threadEntry } from "../threads/thread-entry.ts";
import type { BatchTasks } from "./batch-tasks.ts";
import { TaskPool, type WorkLimits } from "./task-pool.ts";

export class BatchPool extends TaskPool<BatchTasks> {
	constructor(limits: WorkLimits = {}) {
		super(threadEntry("batch-thread"), limits);
	}
}
