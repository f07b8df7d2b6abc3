/** A test reports its failure when it is known, and then spends a bounded number of events on it. Counts, not times. */

import { expect, test } from "vitest";
import { executeInline } from "../../src/engine/run/headless-run.ts";
import { explainFailure } from "../../src/engine/search/search-cause.ts";
import { prepareSearch, type SearchSetup } from "../../src/engine/search/search-setup.ts";
import { type CheckedRun, runSeed, type TriedSeed, trialRun } from "../../src/engine/search/seed-search.ts";
import { batchTasks } from "../../src/main/batch/batch-tasks.ts";
import { runSearch, type SearchOptions, type SearchOutcome } from "../../src/main/batch/search.ts";
import { parseSpecOverrides, parseWorkloadOptions, type TestFlags } from "../../src/main/cli/test/test-flags.ts";
import { prepareWorkloadTest } from "../../src/main/maelstrom/workload-lab.ts";
import { engineContext } from "../../src/main/run/engine-context.ts";
import { serviceTables } from "../../src/os/registry.ts";
import { causeLines } from "../../src/shared/batch/cause-text.ts";
import { testSpec } from "../../src/shared/batch/test-spec.ts";
import { describeLab } from "../../src/shared/lab/compile.ts";
import type { SearchSpec } from "../../src/shared/search/search-spec.ts";
import { programs } from "../support/programs/maelstrom-programs.ts";
import { exerciseLab, solutionOf } from "./exercises/exercise-cases.ts";

function workloadTest(source: string, given: Omit<TestFlags, "at">): SearchSetup {
	const flags = { ...given, at: [] };
	const program = { service: "./node.js", files: new Map([["node.js", source]]) };
	return prepareWorkloadTest(parseWorkloadOptions(flags), program, parseSpecOverrides(flags));
}

interface Counted extends SearchOutcome {
	/** The last run of each job, in order. */
	readonly runs: readonly CheckedRun[];
	readonly first: (SearchOutcome & { readonly runCount: number }) | undefined;
}

async function countedSearch(setup: SearchSetup, { cancelsAtFailure = false } = {}): Promise<Counted> {
	const runs: CheckedRun[] = [];
	const run = async (task: "searchSeeds" | "searchTrials", input: never): Promise<unknown> => {
		const results = (await batchTasks[task](input)) as readonly (CheckedRun | TriedSeed)[];
		runs.push(...results.flatMap((result) => ("digest" in result ? result : (result.reported?.run ?? []))));
		return results;
	};
	const controller = new AbortController();
	let first: Counted["first"];
	const outcome = await runSearch(setup, {
		pool: { threads: 1, run } as SearchOptions["pool"],
		signal: controller.signal,
		onFailure(known) {
			first = { ...known, runCount: runs.length };
			if (cancelsAtFailure) controller.abort();
		},
	});
	return { ...outcome, runs, first };
}

const partitions = {
	workload: "broadcast",
	nodeCount: "3",
	timeLimit: "4",
	nemesis: "partition",
	nemesisInterval: "1",
};
const lossy = workloadTest(programs["no-retries.js"]!, partitions);

test("a failure is reported after its own run, and no later run repeats an earlier one", async () => {
	const { first, runs, result, reported } = await countedSearch(lossy);
	expect(first).toMatchObject({ runCount: 1, result: { failure: { seed: 1, cause: { isUntested: true } } } });
	expect(result.failure?.commands).toHaveLength(1);
	expect(new Set(runs.map(({ digest }) => digest)).size).toBe(runs.length);
	expect(reported?.run.summary?.statistics.operations).toBeGreaterThan(0);
});

test("a test that is cancelled while it shrinks keeps the failure that it has reported", async () => {
	const { first, runs, result, reported } = await countedSearch(lossy, { cancelsAtFailure: true });
	expect(result.status).toBe("found");
	expect({ result, reported, runCount: runs.length }).toEqual(first);
});

test("shrinking stops at its budget, with a whole run that fails", () => {
	const { failure, reported } = executeInline(engineContext, runSeed(serviceTables, lossy, 1)) as Extract<
		TriedSeed,
		{ status: "finished" }
	>;
	const check = lossy.checks.find(({ id }) => id === failure?.check)!;
	// The runs are real, but count as those of a large test.
	const inflated = (run: CheckedRun): CheckedRun => ({ ...run, eventCount: 500_000 });
	const explaining = explainFailure(serviceTables, lossy, { ...reported!, check, run: inflated(reported!.run) });
	let runCount = 0;
	let step = explaining.next();
	for (; step.done !== true; runCount++)
		step = explaining.next([
			inflated(executeInline(engineContext, trialRun(serviceTables, step.value.setup, step.value.trials[0]!))!),
		]);
	expect(runCount).toBe(1);
	expect(step.value.failure.cause.isUntested).toBe(true);
	const repeated = executeInline(
		engineContext,
		trialRun(serviceTables, lossy, { seed: 1, faults: step.value.reported.faults }),
	);
	expect(repeated?.digest).toBe(step.value.failure.digest);
});

test("a history that is judged at the end is shortened to its conflict, with faults that end in time", async () => {
	const forgetful = `export default function (node) {
		const lists = {};
		const apply = ([kind, key, value]) => [kind, key, kind === "r" ? [...(lists[key] ?? [])] : ((lists[key] ??= []).push(value), value)];
		node.on("txn", ({ txn }) => ({ txn: txn.map(apply) }));
	}`;
	const flags = { ...partitions, workload: "txn-list-append", nodeCount: "2", timeLimit: "8", rate: "50" };
	const { first, reported, result } = await countedSearch(workloadTest(forgetful, flags));
	expect(result.failure?.check).toBe(first?.result.failure?.check);
	expect(reported!.run.eventCount).toBeLessThan(first!.reported!.run.eventCount / 2);
	expect(reported!.faults).toEqual([]);
});

function balancerTest(source: string, overrides: Partial<SearchSpec>): SearchSetup {
	const lab = exerciseLab("load-balancer", source);
	return prepareSearch(engineContext, lab, testSpec(describeLab(lab.text).search, overrides));
}

test("every crash that swallowed an attempt of the failed request is its cause", async () => {
	const threeAttempts = `export default function (node) {
		let healthy = [...node.config.backends];
		let next = 0;
		node.every("200ms", async () => {
			const up = [];
			for (const backend of node.config.backends) if ((await node.call(backend, "health", {})).ok) up.push(backend);
			healthy = up;
		});
		node.on("request", async ({ id }) => {
			for (let attempt = 0; attempt < 3; attempt++) {
				const reply = await node.call(healthy[next++ % healthy.length], "work", { id }, "100ms");
				if (reply.ok) return { result: reply.body.result };
			}
			throw node.error(11, "no backend answered");
		});
	}`;
	const { result } = await countedSearch(balancerTest(threeAttempts, { seeds: 1 }));
	expect(result.failure?.observed).toContain("although web-2 was running");
	expect(causeLines(result.failure!)).toEqual([
		expect.stringMatching(/crash web-3, \S+ restart web-3 \(scenario\)$/),
		expect.stringMatching(/crash web-1, \S+ restart web-1 \(scenario\)$/),
	]);
});

test("without aimed restarts, a seed keeps its first run, so that a pass stays a pass", () => {
	const runOf = (overrides: Partial<SearchSpec>) => {
		const setup = balancerTest(solutionOf("load-balancer"), { ...overrides, seeds: 1 });
		const result = executeInline(engineContext, runSeed(serviceTables, setup, setup.spec.firstSeed));
		return { runs: result.status === "finished" && result.runs, digest: result.reported?.run.digest };
	};
	const aimed = runOf({ firstSeed: 5, aimedRestarts: true });
	expect(aimed.runs).toBe(5);
	expect(runOf({ firstSeed: 5 })).toEqual({ ...aimed, runs: 1 });
});
