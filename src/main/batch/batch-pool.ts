/**
 * The pool for batches of headless runs. Its threads load only the simulator and the lab compiler, so they start
 * quickly.
 */

import { TaskPool, type WorkLimits } from "../threads/task-pool.ts";
import { threadEntry } from "../threads/thread-entry.ts";
import type { BatchTasks } from "./batch-tasks.ts";

export class BatchPool extends TaskPool<BatchTasks> {
	constructor(limits: WorkLimits = {}) {
		super(threadEntry("batch-thread"), limits);
	}
}
