/**
 * Draws the time and target node of each hidden fault (a scenario fault that the lab does not disclose) from the seed
 * alone, before the run starts.
 */
import { resolveHiddenFault } from "../../shared/command/hidden-fault.ts";
import type { Plan, ScheduledCommand } from "../../shared/plan/plan.ts";
import { type Philox, purposes, wordToIntBelow } from "../random.ts";

/** Whole milliseconds keep the times readable. */
const stepUs = 1_000;

export function drawHiddenFaults(plan: Plan, philox: Philox): readonly ScheduledCommand[] {
	return (plan.hiddenFaults ?? []).map((fault, index) => {
		philox.draw(purposes.hiddenFault, index, 0, 0);
		const { w0, w1 } = philox;
		const stepCount = Math.floor((fault.toUs - fault.fromUs) / stepUs);
		return {
			atUs: fault.fromUs + wordToIntBelow(w1, stepCount + 1) * stepUs,
			line: resolveHiddenFault(fault, plan, (count) => wordToIntBelow(w0, count)),
		};
	});
}
