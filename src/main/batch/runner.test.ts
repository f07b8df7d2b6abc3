import * as fc from "fast-check";
import { expect, test } from "vitest";
import { QuorateError } from "../../shared/errors.ts";
import { type Batch, runBatch } from "./runner.ts";

const range = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, index) => from + index);

/** A pool whose chunks finish in an order, and return prefixes of a length, that `noise` decides. */
function erraticPool(noise: readonly number[], job: (index: number) => number): Batch<number>["runChunk"] {
	let draws = 0;
	const draw = (): number => noise[draws++ % noise.length] as number;
	return async (indices) => {
		for (let turns = draw(); turns > 0; turns--) await Promise.resolve();
		return indices.slice(0, 1 + draw()).map(job);
	};
}

const schedule = fc.record({
	threads: fc.integer({ min: 1, max: 8 }),
	noise: fc.array(fc.nat(60), { minLength: 1, maxLength: 20 }),
});
const someJobs = fc.array(fc.nat(199), { maxLength: 4 });

test("only the chunks after the last job are told that they are not needed", async () => {
	const signals: AbortSignal[] = [];
	const outcome = await runBatch({
		count: 10,
		threads: 3,
		runChunk([index = 0], unneeded) {
			signals.push(unneeded);
			if (index < 2) return Promise.resolve([index]);
			return new Promise<number[]>((_, reject) => unneeded.addEventListener("abort", () => reject(new Error("ended"))));
		},
		isLast: (result) => result === 1,
	});
	expect(outcome).toEqual({ status: "stopped", delivered: 2 });
	expect(signals.map(({ aborted }) => aborted)).toEqual([false, false, true]);
});

test("any threads and chunks deliver the results of a sequential loop, up to the first stop or error", async () => {
	const jobs = fc.record({ resumeAt: fc.nat(20), stops: someJobs, errors: someJobs, heavy: someJobs });
	await fc.assert(
		fc.property(schedule, jobs, async ({ threads, noise }, { resumeAt, stops, errors, heavy }) => {
			const resultOf = (index: number): number => (heavy.includes(index) ? -1 : index);
			const job = (index: number): number => {
				if (errors.includes(index)) throw new Error(`job ${index}`);
				if (heavy.includes(index)) throw new QuorateError("too-busy", "heavy");
				return index;
			};
			const delivered: number[][] = [];
			const outcome = await runBatch({
				count: 200,
				resumeAt,
				threads,
				runChunk: erraticPool(noise, job),
				overLimit: () => -1,
				isLast: (result) => stops.includes(result),
				onResult: (result, index) => void delivered.push([index, result]),
			}).catch((error: Error) => error.message);
			const first = range(resumeAt, 200).find((index) => errors.includes(index) || stops.includes(resultOf(index)));
			const isError = first !== undefined && errors.includes(first);
			const end = first === undefined ? 200 : first + Number(!isError);
			expect(delivered).toEqual(range(resumeAt, end).map((index) => [index, resultOf(index)]));
			expect(outcome).toEqual(
				isError ? `job ${first}` : { status: first === undefined ? "complete" : "stopped", delivered: end },
			);
		}),
		{ seed: 1, numRuns: 200 },
	);
});

test("a cancelled batch starts no chunk, ignores the errors of its closed pool, and can be resumed", async () => {
	await fc.assert(
		fc.property(schedule, fc.nat(50), async ({ threads, noise }, cancelAt) => {
			const controller = new AbortController();
			const delivered: number[] = [];
			const runChunk = erraticPool(noise, (index) => {
				if (controller.signal.aborted) throw new Error("closed");
				return index;
			});
			const onResult = (result: number): void => {
				delivered.push(result);
				if (result === cancelAt) controller.abort();
			};
			let lateChunks = 0;
			const first = await runBatch({
				count: 5_000,
				threads,
				signal: controller.signal,
				onResult,
				runChunk(indices, unneeded) {
					lateChunks += Number(controller.signal.aborted);
					return runChunk(indices, unneeded);
				},
			});
			expect([first.status, lateChunks]).toEqual(["cancelled", 0]);
			await runBatch({
				count: 5_000,
				threads,
				resumeAt: first.delivered,
				onResult,
				runChunk: async (indices) => indices,
			});
			expect(delivered.join()).toBe(range(0, 5_000).join());
		}),
		{ seed: 1, numRuns: 20 },
	);
});

test("all threads are used, and a slow job keeps only a bounded number of results waiting", async () => {
	const { promise: slowJob, resolve: finishSlowJob } = Promise.withResolvers<void>();
	const progress: number[] = [];
	const batch = runBatch({
		count: 100_000,
		threads: 2,
		runChunk: async (indices) => (indices[0] === 0 ? slowJob.then(() => indices) : indices),
		onProgress: (done) => void progress.push(done),
	});
	await new Promise((resolve) => setImmediate(resolve));
	expect(progress.at(-1)).toBe(4_095);
	finishSlowJob();
	expect(await batch).toEqual({ status: "complete", delivered: 100_000 });
	expect(progress.length).toBeLessThan(2_000);
	expect(progress.at(-1)).toBe(100_000);
});
