/** A search starts work before it knows that it needs it. No order in which the pool finishes may change the result. */

import { expect, test } from "vitest";
import { executeInline, type RunSequence } from "../../../src/engine/run/headless-run.ts";
import { prepareSearch } from "../../../src/engine/search/search-setup.ts";
import { batchTasks } from "../../../src/main/batch/batch-tasks.ts";
import { cancelFlagOf, untilCancelled } from "../../../src/main/batch/cancel-flag.ts";
import { findFailure, type SearchOptions } from "../../../src/main/batch/search.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { type SearchResult, type SearchSpec, searchSpecDefault } from "../../../src/shared/search/search-spec.ts";
import { inlinePool, meshLab } from "./search-lab.ts";

interface Job {
	/** `seed 2`, or `trial 2` for a run with the seed 2 and known faults. */
	readonly name: string;
	execute(): Promise<void>;
}

interface Chunk {
	readonly setup: { readonly search: { readonly spec: SearchSpec }; readonly trial?: { readonly seed: number } };
	readonly indices: readonly number[];
}

/** Executes one waiting job at a time: the one whose position `select` returns. */
async function searchInOrder(
	spec: Partial<SearchSpec>,
	{ threads, select }: { readonly threads: number; readonly select: (names: readonly string[]) => number },
): Promise<{ readonly result: SearchResult; readonly log: readonly string[] }> {
	const waiting: Job[] = [];
	const log: string[] = [];
	const run = (task: keyof typeof batchTasks, chunk: Chunk): Promise<unknown> =>
		new Promise((resolve, reject) => {
			const { trial, search } = chunk.setup;
			const name = trial ? `trial ${trial.seed}` : `seed ${search.spec.firstSeed + (chunk.indices[0] as number)}`;
			const execute = async (): Promise<void> => {
				try {
					resolve(await batchTasks[task](chunk as never));
					log.push(name);
				} catch (error) {
					log.push(`${name} cancelled`);
					reject(error);
				}
			};
			waiting.push({ name, execute });
		});
	const pool = { threads, run } as SearchOptions["pool"];
	let isDone = false;
	const searching = findFailure(prepareSearch(engineContext, meshLab, { ...searchSpecDefault, ...spec }), {
		pool,
	}).finally(() => {
		isDone = true;
	});
	while (!isDone) {
		await waiting.splice(select(waiting.map(({ name }) => name)), 1)[0]?.execute();
		await new Promise(setImmediate);
	}
	expect(waiting).toEqual([]);
	return { result: await searching, log };
}

const oldestFirst = (): number => 0;
const newestFirst = (names: readonly string[]): number => names.length - 1;

test.each<Partial<SearchSpec>>([
	{ firstSeed: 1 },
	{ firstSeed: 5, kinds: ["drop"], faultsMax: 2 },
	{ story: ["1s crash a"] },
	{ kinds: ["clock"], seeds: 3 },
])("the result with %j is that of one thread, in any order", async (spec) => {
	const setup = prepareSearch(engineContext, meshLab, { ...searchSpecDefault, ...spec });
	const expected = await findFailure(setup, { pool: inlinePool });
	for (const select of [oldestFirst, newestFirst])
		expect((await searchInOrder(spec, { threads: 3, select })).result).toEqual(expected);
});

test("a later seed is cancelled once an earlier one has failed", async () => {
	const { result, log } = await searchInOrder({}, { threads: 2, select: oldestFirst });
	expect(log).toContain(`seed ${(result.failure?.seed ?? 0) + 1} cancelled`);
});

test("a failure is shrunk while a lower seed still runs", async () => {
	const select = (names: readonly string[]): number => names.findLastIndex((name) => name !== "seed 1");
	const { log } = await searchInOrder({}, { threads: 2, select });
	expect(log.slice(0, log.indexOf("seed 1")).filter((name) => name.startsWith("trial")).length).toBeGreaterThan(2);
});

test("a cancelled job ends in the middle of its run", () => {
	const { plan, limits } = prepareSearch(engineContext, meshLab, searchSpecDefault);
	const controller = new AbortController();
	let events = 0;
	function* job(): RunSequence<void> {
		yield {
			plan,
			seed: 1,
			limits,
			observers: [],
			drive: (kernel) => ({
				advance(limit) {
					controller.abort();
					const reason = kernel.advance({ ...limit, windowsMax: 10 });
					events = kernel.log.eventCount;
					return reason;
				},
			}),
		};
	}
	expect(() => executeInline(engineContext, untilCancelled(job(), cancelFlagOf(controller.signal)))).toThrow(
		"Cancelled",
	);
	expect(events).toBeGreaterThan(0);
});
