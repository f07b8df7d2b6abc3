/** Worker thread of the coupling benchmark: executes tasks on shared memory or on data received in messages. */
import { parentPort } from "node:worker_threads";

export type CouplingTask =
	/** Increments a shared counter, atomically or as a separate read and write. */
	| { readonly kind: "count"; readonly memory: SharedArrayBuffer; readonly times: number; readonly atomic: boolean }
	/** Sums a range of a shared array. */
	| {
			readonly kind: "sumShared";
			readonly memory: SharedArrayBuffer;
			readonly numbers: SharedArrayBuffer;
			readonly from: number;
			readonly to: number;
	  }
	/** Computes rows of a matrix product in shared memory. */
	| {
			readonly kind: "rowsShared";
			readonly memory: SharedArrayBuffer;
			readonly matrices: SharedArrayBuffer;
			readonly order: number;
			readonly from: number;
			readonly to: number;
	  }
	/** The next three tasks reply with a message. */
	| { readonly kind: "echo"; readonly value: number }
	| { readonly kind: "sumSent"; readonly numbers: Int32Array }
	| { readonly kind: "rowsSent"; readonly rows: Float64Array; readonly by: Float64Array; readonly order: number }
	/** Takes the shared lock and throws without releasing it. */
	| { readonly kind: "dieWithLock"; readonly memory: SharedArrayBuffer }
	| { readonly kind: "die" };

/**
 * Word offsets in shared memory, one cache line each: the shared counter, the ready count, the start flag, the done
 * count, a lock and the awake count.
 */
export const wordOffsets = { number: 0, ready: 16, start: 32, done: 48, lock: 64, awake: 80, length: 96 } as const;

const rendezvousMsMax = 20;

/** Multiplies rows by a square matrix. The shared-memory and message-passing variants both use this loop. */
export function multiplyRows(rows: Float64Array, matrix: Float64Array, order: number, out: Float64Array): void {
	const rowCount = rows.length / order;
	for (let row = 0; row < rowCount; row++) {
		for (let column = 0; column < order; column++) {
			let cell = 0;
			for (let k = 0; k < order; k++)
				cell += (rows[row * order + k] as number) * (matrix[k * order + column] as number);
			out[row * order + column] = cell;
		}
	}
}

/** Threads wake one after another, so spin briefly until all are awake. Bounded, in case there are too few cores. */
function rendezvous(shared: Int32Array): void {
	const workerCount = Atomics.load(shared, wordOffsets.ready);
	Atomics.add(shared, wordOffsets.awake, 1);
	const untilMs = performance.now() + rendezvousMsMax;
	while (Atomics.load(shared, wordOffsets.awake) < workerCount && performance.now() < untilMs);
}

/** Runs `work` after the start signal, then reports completion. */
function runSynchronised(memory: SharedArrayBuffer, work: (shared: Int32Array) => void): void {
	const shared = new Int32Array(memory);
	Atomics.add(shared, wordOffsets.ready, 1);
	Atomics.notify(shared, wordOffsets.ready);
	Atomics.wait(shared, wordOffsets.start, 0);
	rendezvous(shared);
	work(shared);
	Atomics.add(shared, wordOffsets.done, 1);
	Atomics.notify(shared, wordOffsets.done);
}

function incrementCounter(shared: Int32Array, times: number, atomic: boolean): void {
	if (atomic) for (let i = 0; i < times; i++) Atomics.add(shared, wordOffsets.number, 1);
	else for (let i = 0; i < times; i++) shared[wordOffsets.number] = (shared[wordOffsets.number] as number) + 1;
}

function sumRange(numbers: Int32Array, from: number, to: number): number {
	let sum = 0;
	for (let i = from; i < to; i++) sum = (sum + (numbers[i] as number)) | 0;
	return sum;
}

function handleTask(task: CouplingTask): void {
	switch (task.kind) {
		case "count":
			runSynchronised(task.memory, (shared) => incrementCounter(shared, task.times, task.atomic));
			return;
		case "sumShared":
			runSynchronised(
				task.memory,
				(shared) =>
					void Atomics.add(shared, wordOffsets.number, sumRange(new Int32Array(task.numbers), task.from, task.to)),
			);
			return;
		case "rowsShared":
			runSynchronised(task.memory, () => {
				const cells = task.order * task.order;
				const [a, b, c] = [0, 1, 2].map((index) => new Float64Array(task.matrices, index * cells * 8, cells)) as [
					Float64Array,
					Float64Array,
					Float64Array,
				];
				const from = task.from * task.order;
				const to = task.to * task.order;
				multiplyRows(a.subarray(from, to), b, task.order, c.subarray(from, to));
			});
			return;
		case "echo":
			parentPort?.postMessage(task.value);
			return;
		case "sumSent":
			parentPort?.postMessage(sumRange(task.numbers, 0, task.numbers.length));
			return;
		case "rowsSent": {
			const out = new Float64Array(task.rows.length);
			multiplyRows(task.rows, task.by, task.order, out);
			parentPort?.postMessage(out, [out.buffer]);
			return;
		}
		case "dieWithLock":
			Atomics.store(new Int32Array(task.memory), wordOffsets.lock, 1);
			throw new Error("died while holding the lock");
		case "die":
			throw new Error("died");
	}
}

parentPort?.on("message", handleTask);
