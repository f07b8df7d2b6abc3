/**
 * Runs the tasks of a thread entry in parallel on worker threads, with time and memory limits. A thread that exceeds a
 * limit is terminated and replaced.
 */
import { availableParallelism } from "node:os";
import { fileURLToPath } from "node:url";
import pLimit, { type LimitFunction } from "p-limit";
import workerpool from "workerpool";
import { deserialiseError, QuorateError } from "../../shared/errors.ts";
import { formatDurationText } from "../../shared/units.ts";
import type { TaskResult, TaskTable } from "./serve-requests.ts";

export interface WorkLimits {
	/** Defaults to one per core. */
	readonly threads?: number | undefined;
	/** Heap limit per thread. */
	readonly heapMb?: number | undefined;
	/** Time limit per task. */
	readonly timeMs?: number | undefined;
}

const defaultLimits = { heapMb: 1_024, timeMs: 300_000 } as const;
/** V8's default lets the young generation grow to several times this size in a long batch, without making it faster. */
const youngHeapMb = 32;
/** Node's timers overflow above this, and then fire at once. */
const timerMsMax = 2_147_483_647;

export class TaskPool<Tasks extends TaskTable> {
	readonly threads: number;
	readonly #limits: { readonly heapMb: number; readonly timeMs: number };
	readonly #pool: ReturnType<typeof workerpool.pool>;
	/** Tasks wait here, because workerpool's own queue stalls after a thread has run out of memory. */
	readonly #enqueue: LimitFunction;
	#closed: Promise<unknown> | null = null;

	/** @param entry a thread entry that calls `serveTasks` with `Tasks` */
	constructor(
		entry: URL,
		{ threads = availableParallelism(), heapMb = defaultLimits.heapMb, timeMs = defaultLimits.timeMs }: WorkLimits = {},
	) {
		this.threads = threads;
		this.#limits = { heapMb, timeMs };
		this.#enqueue = pLimit(threads);
		this.#pool = workerpool.pool(fileURLToPath(entry), {
			workerType: "thread",
			maxWorkers: threads,
			workerThreadOpts: { resourceLimits: { maxOldGenerationSizeMb: heapMb, maxYoungGenerationSizeMb: youngHeapMb } },
		});
	}

	/**
	 * Starts up to `countMax` threads ahead of the first task. A thread that fails to start is replaced, and the task
	 * reports the cause.
	 */
	startThreads(countMax: number): void {
		// `methods` is workerpool's built-in task that does no work.
		for (let thread = 0; thread < Math.min(countMax, this.threads); thread++)
			this.#enqueue(() => this.#execute("methods", null)).catch(() => undefined);
	}

	/** @throws QuorateError from the task, `too-busy` if it exceeds a limit, or `cancelled` if the pool is closed */
	async run<Task extends keyof Tasks & string>(
		task: Task,
		input: Parameters<Tasks[Task]>[0],
	): Promise<Awaited<ReturnType<Tasks[Task]>>> {
		const result = (await this.#enqueue(() => this.#execute(task, input))) as TaskResult<
			Awaited<ReturnType<Tasks[Task]>>
		>;
		if ("error" in result) throw deserialiseError(result.error);
		return result.output;
	}

	async #execute(task: string, input: unknown): Promise<unknown> {
		const { heapMb, timeMs } = this.#limits;
		// A terminated workerpool would start a new thread, which nothing would end.
		if (this.#closed !== null) throw new QuorateError("cancelled", "Cancelled");
		try {
			return await this.#pool.exec(task, [input]).timeout(Math.min(timeMs, timerMsMax));
		} catch (error) {
			const { name, message } = error as Error;
			const limitText = formatDurationText(timeMs * 1_000);
			if (/memory limit/i.test(message))
				throw new QuorateError("too-busy", `It needs more than ${heapMb} MB of memory`);
			if (/timeout/i.test(`${name} ${message}`))
				throw new QuorateError("too-busy", `It takes longer than ${limitText}`);
			throw this.#closed === null ? error : new QuorateError("cancelled", "Cancelled");
		}
	}

	/** Terminates all threads, including busy ones. */
	async close(): Promise<void> {
		this.#closed ??= Promise.resolve(this.#pool.terminate(true));
		await this.#closed;
	}
}
