/** Times the checker of each workload on a history of its challenge's size, and on one of ten times that size. */
import { readClientConfig, type WorkloadName, workloadNames } from "../../src/os/maelstrom/config.ts";
import type { Operation } from "../../src/os/maelstrom/history.ts";
import { checkers } from "../../src/os/maelstrom/invariants.ts";
import { assert } from "../../src/shared/errors.ts";
import { type Design, simulateDatabase } from "../../test/simulator/transactions/databases.ts";
import { roundsOf } from "./checker-histories.ts";
import { type BenchResult, rounded } from "./result.ts";

/** The time limit times the rate. The challenges' transactions are at most this many. */
const operationCounts: { readonly [name in WorkloadName]: number } = {
	echo: 50,
	"unique-ids": 30_000,
	broadcast: 2_000,
	"g-set": 2_000,
	"g-counter": 2_000,
	"pn-counter": 2_000,
	"lin-kv": 2_000,
	kafka: 20_000,
	"txn-rw-register": 20_000,
	"txn-list-append": 20_000,
};

const timeMsMax = new Map([
	[1, 1_000],
	[10, 10_000],
]);

interface Scenario {
	readonly workload: WorkloadName;
	/** For transactions. Snapshots violate the default model, so that the checker searches for a cycle. */
	readonly design: Design;
}

function historyOf({ workload, design }: Scenario, count: number): Iterable<readonly Operation[]> {
	if (workload !== "txn-list-append" && workload !== "txn-rw-register")
		return roundsOf(workload, { count, clientCount: workload === "broadcast" ? 25 : 4 });
	return [simulateDatabase({ design, writeKind: workload === "txn-list-append" ? "append" : "w", count, seed: 1 })];
}

/** Leaves out the time for making the history. */
function measureMs(scenario: Scenario, count: number): number {
	const checker = checkers[scenario.workload](readClientConfig({ workload: scenario.workload }));
	const operations: Operation[] = [];
	let violation: string | null = null;
	let timeMs = 0;
	for (const round of historyOf(scenario, count)) {
		const pending = round.map((one): Operation => ({ ...one, completedUs: Number.POSITIVE_INFINITY, outcome: null }));
		const startMs = performance.now();
		for (const operation of pending) violation ??= checker.onOperation(operation);
		for (const [index, operation] of pending.entries()) {
			const { completedUs, outcome } = round[index] as Operation;
			operation.completedUs = completedUs;
			operation.outcome = outcome;
			violation ??= checker.onOperation(operation);
		}
		timeMs += performance.now() - startMs;
		// The reads of a large set would fill the memory.
		if (checker.end !== undefined) for (const operation of pending) operations.push(operation);
	}
	const startMs = performance.now();
	violation ??= checker.end?.(operations) ?? null;
	timeMs += performance.now() - startMs;
	const verdict = violation ?? checker.undecided();
	const isExpected = scenario.design === "serial" ? verdict === null : violation !== null;
	assert(isExpected, `unexpected verdict for ${scenario.workload}: ${verdict ?? "passed"}`);
	return timeMs;
}

export async function benchCheckers(): Promise<BenchResult> {
	const scenarios: readonly Scenario[] = [
		...workloadNames.map((workload): Scenario => ({ workload, design: "serial" })),
		{ workload: "txn-rw-register", design: "snapshots" },
		{ workload: "txn-list-append", design: "snapshots" },
	];
	const metrics: { [name: string]: number } = {};
	let isTargetMet = true;
	for (const scenario of scenarios)
		for (const [factor, limitMs] of timeMsMax) {
			const count = factor * operationCounts[scenario.workload];
			const timeMs = measureMs(scenario, count);
			const name = `${scenario.workload}${scenario.design === "serial" ? "" : " with a cycle"}`;
			metrics[`${name}, ${count} operations: ms`] = rounded(timeMs);
			isTargetMet &&= timeMs <= limitMs;
		}
	return {
		name: "checkers",
		metrics,
		target: "each checker takes at most 1 s at the size of its challenge, and 10 s at ten times that size",
		isTargetMet,
		note: "generated histories; transactions are checked for strict serializability; reads of sets grow with the history",
	};
}
