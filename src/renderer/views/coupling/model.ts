/**
 * View model for coupling: the state of each workload with shared memory (world "box") and message passing ("many").
 * Pure.
 */
import { workBegun, workDone } from "../../../os/coupling/fact-names.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { selectFacts } from "../parts/members.ts";
import { readNumber, readString } from "../parts/values.ts";

export const couplingFacts = [workBegun, workDone];
export const worlds = ["box", "many"] as const;
export const workloads = ["counter", "sum", "matrix"] as const;

/** One workload on one architecture. */
export interface WorkloadRun {
	readonly workload: string;
	readonly state: "notBegun" | "working" | "right" | "wrong";
	readonly actual: number;
	readonly expected: number;
	readonly durationUs: number;
	/** Accesses to shared data: memory accesses or messages. */
	readonly accessCount: number;
	/** Index of the source event, or -1. */
	readonly eventIndex: number;
}

/** A workload restarted after its result counts as working again. */
export function readWorkloadRuns(
	facts: readonly FactEntry[],
	nameOf: (entry: FactEntry) => string,
	world: string,
): readonly WorkloadRun[] {
	return workloads.map((workload): WorkloadRun => {
		const begun = selectFacts({ facts, nameOf }, workBegun).findLast(
			({ value }) => readString(value, "world") === world && readString(value, "work") === workload,
		);
		const result = selectFacts({ facts, nameOf }, workDone).findLast(
			({ value }) => readString(value, "world") === world && readString(value, "work") === workload,
		);
		const isDone = result !== undefined && (begun === undefined || result.index > begun.index);
		const actual = readNumber(result?.value, "got");
		const expected = readNumber(result?.value, "expected");
		const state = isDone ? (actual === expected ? "right" : "wrong") : begun === undefined ? "notBegun" : "working";
		const eventIndex = (isDone ? result : begun)?.index ?? -1;
		return {
			workload,
			state,
			actual,
			expected,
			durationUs: readNumber(result?.value, "tookUs"),
			accessCount: readNumber(result?.value, "touches"),
			eventIndex,
		};
	});
}
