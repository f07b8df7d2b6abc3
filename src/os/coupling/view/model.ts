/**
 * View model for coupling: the state of each workload with shared memory (world "box") and message passing ("many").
 * Pure.
 */

import { isInMemory, selectFacts } from "../../../shared/view/members.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { workBegun, workDone } from "../fact-names.ts";

export const couplingFacts = [workBegun, workDone];
export const worlds = ["box", "many"] as const;
export const workloads = ["counter", "sum", "matrix"] as const;

/** One workload on one architecture. */
export interface WorkloadRun {
	readonly workload: string;
	readonly state: "notBegun" | "working" | "crashed" | "right" | "wrong";
	readonly actual: number;
	readonly expected: number;
	readonly durationUs: number;
	/** Accesses to shared data: memory accesses or messages. */
	readonly accessCount: number;
	/** Index of the source event, or -1. */
	readonly eventIndex: number;
}

/** Not drawn: the figures appear only in the states "right" and "wrong". */
const noResult = { actual: 0, expected: 0, durationUs: 0, accessCount: 0 } as const;

/** A workload restarted after its result counts as working again. */
export function readWorkloadRuns(
	props: Pick<ViewProps, "facts" | "nameOf" | "statusOf" | "cluster">,
	world: string,
): readonly WorkloadRun[] {
	const begunFacts = selectFacts(props, workBegun).filter(({ value }) => value.world === world);
	const results = selectFacts(props, workDone).filter(({ value }) => value.world === world);
	return workloads.map((workload): WorkloadRun => {
		const begun = begunFacts.findLast(({ value }) => value.work === workload);
		const result = results.findLast(({ value }) => value.work === workload);
		if (result === undefined || (begun !== undefined && begun.index > result.index))
			return {
				workload,
				state: begun === undefined ? "notBegun" : isInMemory(props, begun) ? "working" : "crashed",
				...noResult,
				eventIndex: begun?.index ?? -1,
			};
		const { got: actual, expected, tookUs: durationUs, touches } = result.value;
		// The counter reports only its requests; the other workloads also count the answers.
		const accessCount = world === "many" && workload === "counter" ? touches * 2 : touches;
		const state = actual === expected ? "right" : "wrong";
		return { workload, state, actual, expected, durationUs, accessCount, eventIndex: result.index };
	});
}
