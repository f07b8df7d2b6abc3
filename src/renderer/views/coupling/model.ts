/** View model for coupling: the state of each workload with shared memory (world "box") and message passing ("many"). Pure. */
import { workBegun, workDone } from "../../../os/coupling/fact-names.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { entriesOf } from "../parts/members.ts";
import { numberIn, textIn } from "../parts/values.ts";

export const couplingFacts = [workBegun, workDone];
export const worlds = ["box", "many"] as const;
export const workloads = ["counter", "sum", "matrix"] as const;

/** One workload on one architecture. */
export interface WorkCell {
	readonly work: string;
	readonly state: "notBegun" | "working" | "right" | "wrong";
	readonly got: number;
	readonly expected: number;
	readonly tookUs: number;
	/** Accesses to shared data: memory accesses or messages. */
	readonly touches: number;
	/** Index of the source event, or -1. */
	readonly index: number;
}

/** A workload restarted after its result counts as working again. */
export function workCells(facts: readonly FactEntry[], nameOf: (entry: FactEntry) => string, world: string): readonly WorkCell[] {
	return workloads.map((work): WorkCell => {
		const begun = entriesOf({ facts, nameOf }, workBegun).findLast(({ value }) => textIn(value, "world") === world && textIn(value, "work") === work);
		const result = entriesOf({ facts, nameOf }, workDone).findLast(({ value }) => textIn(value, "world") === world && textIn(value, "work") === work);
		const isDone = result !== undefined && (begun === undefined || result.index > begun.index);
		const [got, expected] = [numberIn(result?.value, "got"), numberIn(result?.value, "expected")];
		const state = isDone ? (got === expected ? "right" : "wrong") : begun === undefined ? "notBegun" : "working";
		const index = (isDone ? result : begun)?.index ?? -1;
		return { work, state, got, expected, tookUs: numberIn(result?.value, "tookUs"), touches: numberIn(result?.value, "touches"), index };
	});
}
