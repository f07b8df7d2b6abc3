/**
 * Runs the tasks of `workerTasks` in parallel on worker threads, with time and memory limits. A thread that exceeds a limit is
 * terminated and replaced.
 */
import { availableParallelism } from "node:os";
import { fileURLToPath } from "node:url";
import workerpool from "workerpool";
import { deserialiseError, QuorateError } from "../../shared/errors.ts";
import { threadEntry } from "../threads/thread-entry.ts";
import type { TaskResult } from "./work-thread.ts";
import type { WorkerTasks } from "./worker-tasks.ts";

export interface WorkLimits {
	/** Defaults to one per core. */
	readonly threads?: number | undefined;
	/** Heap limit per thread. */
	readonly heapMb?: number | undefined;
	/** Time limit per task. */
	readonly timeMs?: number | undefined;
}

const defaultLimits = { heapMb: 1_024, timeMs: 300_000 } as const;

type TaskName = keyof WorkerTasks;
type Input<Task extends TaskName> = Parameters<WorkerTasks[Task]>[0];
type Output<Task extends TaskName> = ReturnType<WorkerTasks[Task]>;

export class WorkPool {
	readonly threads: number;
	readonly #limits: { readonly heapMb: number; readonly timeMs: number };
	readonly #pool: ReturnType<typeof workerpool.pool>;

	constructor({ threads = availableParallelism(), heapMb = defaultLimits.heapMb, timeMs = defaultLimits.timeMs }: WorkLimits = {}) {
		this.threads = threads;
		this.#limits = { heapMb, timeMs };
		this.#pool = workerpool.pool(fileURLToPath(threadEntry("work-thread")), {
			workerType: "thread",
			maxWorkers: threads,
			workerThreadOpts: { resourceLimits: { maxOldGenerationSizeMb: heapMb } },
		});
	}

	/** @throws QuorateError from the task, or `too-busy` if it exceeds a limit */
	async run<Task extends TaskName>(task: Task, input: Input<Task>): Promise<Output<Task>> {
		const result = (await this.#execute(task, input)) as TaskResult<Output<Task>>;
		if ("error" in result) throw deserialiseError(result.error);
		return result.output;
	}

	async #execute(task: TaskName, input: unknown): Promise<unknown> {
		const { heapMb, timeMs } = this.#limits;
		try {
			return await this.#pool.exec(task, [input]).timeout(timeMs);
		} catch (error) {
			const { name, message } = error as Error;
			if (/memory limit/i.test(message)) throw new QuorateError("too-busy", `It needs more than ${heapMb} MB of memory`);
			if (/timeout/i.test(`${name} ${message}`)) throw new QuorateError("too-busy", `It takes longer than ${Math.round(timeMs / 1_000)} s`);
			throw error;
		}
	}

	/** Terminates all threads, including busy ones. */
	async close(): Promise<void> {
		await this.#pool.terminate(true);
	}
}

/**
 * Calls `action` for each item, at most `threads` at a time.
 * @param signal when aborted, running calls finish and no new ones start
 */
export async function inParallel<Item>(
	items: readonly Item[],
	{ threads, signal }: { readonly threads: number; readonly signal?: AbortSignal | undefined },
	action: (item: Item) => Promise<void>,
): Promise<void> {
	const remaining = items.values();
	const drain = async (): Promise<void> => {
		for (const item of remaining) {
			if (signal?.aborted === true) return;
			await action(item);
		}
	};
	await Promise.all(Array.from({ length: Math.max(1, Math.min(threads, items.length)) }, drain));
}
