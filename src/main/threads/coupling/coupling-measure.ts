/**
 * Benchmarks the same work on real threads with shared memory and with message passing. Also demonstrates lost updates
 * without atomics, and the effect of a thread's death on the others. Results depend on hardware and load, and are not
 * part of any run.
 *
 * Blocks the calling thread.
 */
import { once } from "node:events";
import { availableParallelism } from "node:os";
import { Worker } from "node:worker_threads";
import type { CouplingReport } from "../../../contract/coupling.ts";
import { type CouplingTask, multiplyRows, wordOffsets } from "./coupling-thread.ts";

export interface CouplingOptions {
	/** Entry file of the workers. */
	readonly entry: URL;
	readonly threads: number;
	/** Increments per thread and round. */
	readonly times: number;
	readonly roundTrips: number;
	/** Length of the array to sum. */
	readonly items: number;
	/** Side length of the square matrices. */
	readonly order: number;
	/** How long to wait for the lock of a dead thread. */
	readonly lockMs: number;
	readonly onProgress?: (done: number, total: number) => void;
}

/** Reports one step of progress. */
type ReportProgress = () => void;

const workerTimeoutMs = 60_000;
const rounds = 10;
/** Progress steps: the warm-up and measured rounds of both counters, plus four other measurements. */
const progressSteps = 2 * (rounds + 1) + 4;

function waitUntil(shared: Int32Array, word: number, target: number): void {
	for (let value = Atomics.load(shared, word); value < target; value = Atomics.load(shared, word)) {
		if (Atomics.wait(shared, word, value, workerTimeoutMs) === "timed-out") throw new Error("a worker does not answer");
	}
}

class WorkerGroup {
	readonly workers: readonly Worker[];

	constructor(entry: URL, threads: number) {
		this.workers = Array.from({ length: threads }, () => new Worker(entry));
	}

	/** Runs a task on all workers at once over shared memory. Returns the elapsed time and the final shared counter. */
	runShared(createTask: (index: number, memory: SharedArrayBuffer) => CouplingTask): {
		readonly ms: number;
		readonly number: number;
	} {
		const memory = new SharedArrayBuffer(wordOffsets.length * 4);
		const shared = new Int32Array(memory);
		for (const [index, worker] of this.workers.entries()) worker.postMessage(createTask(index, memory));
		waitUntil(shared, wordOffsets.ready, this.workers.length);
		const startedMs = performance.now();
		Atomics.store(shared, wordOffsets.start, 1);
		Atomics.notify(shared, wordOffsets.start);
		waitUntil(shared, wordOffsets.done, this.workers.length);
		return { ms: performance.now() - startedMs, number: Atomics.load(shared, wordOffsets.number) };
	}

	/** Sends each worker a task and collects the replies. Returns them with the elapsed time. */
	async send<Reply>(
		createTask: (index: number) => CouplingTask,
	): Promise<{ readonly ms: number; readonly answers: readonly Reply[] }> {
		const startedMs = performance.now();
		const answers = await Promise.all(this.workers.map((worker, index) => request<Reply>(worker, createTask(index))));
		return { ms: performance.now() - startedMs, answers };
	}

	async close(): Promise<void> {
		await Promise.all(this.workers.map((worker) => worker.terminate()));
	}
}

async function request<Reply>(worker: Worker, task: CouplingTask): Promise<Reply> {
	const reply = once(worker, "message");
	worker.postMessage(task);
	return ((await reply) as [Reply])[0];
}

async function measureCounter(
	group: WorkerGroup,
	{ times, roundTrips }: CouplingOptions,
	reportProgress: ReportProgress,
): Promise<CouplingReport["counter"]> {
	const totalIncrements = times * group.workers.length * rounds;
	// Use several rounds: on a busy computer, the threads of one round may run sequentially and lose no update.
	const runRounds = (atomic: boolean, roundCount: number) => {
		const results = Array.from({ length: roundCount }, () => {
			reportProgress();
			return group.runShared((_, memory) => ({ kind: "count", memory, times, atomic }));
		});
		return {
			ms: results.reduce((sum, { ms }) => sum + ms, 0),
			number: results.reduce((sum, { number }) => sum + number, 0),
		};
	};
	runRounds(true, 1);
	runRounds(false, 1);
	const atomic = runRounds(true, rounds);
	const plain = runRounds(false, rounds);
	reportProgress();
	const [echoWorker] = group.workers as readonly [Worker, ...Worker[]];
	for (let i = 0; i < 200; i++) await request(echoWorker, { kind: "echo", value: i });
	const startedMs = performance.now();
	for (let i = 0; i < roundTrips; i++) await request(echoWorker, { kind: "echo", value: i });
	const roundTripsMs = performance.now() - startedMs;
	const nanosecondsPer = (ms: number, count: number): number => (ms * 1e6) / count;
	return {
		times: totalIncrements,
		atomic: { counted: atomic.number, nanosecondsEach: nanosecondsPer(atomic.ms, totalIncrements) },
		plain: {
			counted: plain.number,
			lostRatio: 1 - plain.number / totalIncrements,
			nanosecondsEach: nanosecondsPer(plain.ms, totalIncrements),
		},
		roundTrip: { times: roundTrips, nanosecondsEach: nanosecondsPer(roundTripsMs, roundTrips) },
	};
}

const splitPoint = (count: number, parts: number, index: number): number => Math.floor((count * index) / parts);

async function measureSum(group: WorkerGroup, { items }: CouplingOptions): Promise<CouplingReport["sum"]> {
	const threads = group.workers.length;
	const numbers = new SharedArrayBuffer(items * 4);
	const values = new Int32Array(numbers);
	for (let i = 0; i < items; i++) values[i] = (i * 31 + 7) % 1_009;
	const expected = values.reduce((sum, number) => (sum + number) | 0, 0);
	const range = (index: number) => ({
		from: splitPoint(items, threads, index),
		to: splitPoint(items, threads, index + 1),
	});
	const runShared = () => group.runShared((index, memory) => ({ kind: "sumShared", memory, numbers, ...range(index) }));
	const runWithMessages = () =>
		group.send<number>((index) => ({ kind: "sumSent", numbers: values.slice(range(index).from, range(index).to) }));
	runShared();
	await runWithMessages();
	const shared = runShared();
	const sent = await runWithMessages();
	const isRight =
		shared.number === expected && sent.answers.reduce((sum, partialSum) => (sum + partialSum) | 0, 0) === expected;
	return { items, isRight, sharedMs: shared.ms, sentMs: sent.ms };
}

async function measureMatrix(group: WorkerGroup, { order }: CouplingOptions): Promise<CouplingReport["matrix"]> {
	const threads = group.workers.length;
	const cells = order * order;
	const matrices = new SharedArrayBuffer(3 * cells * 8);
	const [a, b, c] = [0, 1, 2].map((index) => new Float64Array(matrices, index * cells * 8, cells)) as [
		Float64Array,
		Float64Array,
		Float64Array,
	];
	for (let i = 0; i < cells; i++) {
		a[i] = (i * 17) % 23;
		b[i] = (i * 5) % 19;
	}
	const expected = new Float64Array(cells);
	multiplyRows(a, b, order, expected);
	const range = (index: number) => ({
		from: splitPoint(order, threads, index),
		to: splitPoint(order, threads, index + 1),
	});
	const runShared = () =>
		group.runShared((index, memory) => ({ kind: "rowsShared", memory, matrices, order, ...range(index) }));
	const runWithMessages = () =>
		group.send<Float64Array>((index) => ({
			kind: "rowsSent",
			rows: a.slice(range(index).from * order, range(index).to * order),
			by: b.slice(),
			order,
		}));
	runShared();
	await runWithMessages();
	const shared = runShared();
	const sent = await runWithMessages();
	const joined = sent.answers.flatMap((rows) => [...rows]);
	const isRight = expected.every((cell, index) => cell === c[index] && cell === joined[index]);
	return { order, isRight, sharedMs: shared.ms, sentMs: sent.ms };
}

/**
 * Kills one worker that holds a shared lock and one that shares nothing, then tests whether the survivors can proceed.
 */
async function measureDeath({ entry, lockMs }: CouplingOptions): Promise<CouplingReport["death"]> {
	const memory = new SharedArrayBuffer(wordOffsets.length * 4);
	const holder = new Worker(entry);
	const isolated = new Worker(entry);
	const survivor = new Worker(entry);
	const deaths = [once(holder, "error"), once(isolated, "error")];
	holder.postMessage({ kind: "dieWithLock", memory } satisfies CouplingTask);
	isolated.postMessage({ kind: "die" } satisfies CouplingTask);
	await Promise.all(deaths);
	const startedMs = performance.now();
	const isLockFree = Atomics.wait(new Int32Array(memory), wordOffsets.lock, 1, lockMs) !== "timed-out";
	const waitedMs = performance.now() - startedMs;
	const isAnswered = (await request<number>(survivor, { kind: "echo", value: 7 })) === 7;
	await survivor.terminate();
	return { shared: { waitedMs, isLockFree }, messages: { isAnswered } };
}

export async function measureCoupling(options: CouplingOptions): Promise<CouplingReport> {
	const group = new WorkerGroup(options.entry, options.threads);
	let done = 0;
	const reportProgress = (): void => options.onProgress?.(done++, progressSteps);
	try {
		const counter = await measureCounter(group, options, reportProgress);
		reportProgress();
		const sum = await measureSum(group, options);
		reportProgress();
		const matrix = await measureMatrix(group, options);
		reportProgress();
		return {
			threads: options.threads,
			cores: availableParallelism(),
			counter,
			sum,
			matrix,
			death: await measureDeath(options),
		};
	} finally {
		await group.close();
	}
}
