/**
 * Draws the time and target node of each hidden fault (a scenario fault that the lab does not disclose) from the seed alone, before
 * the run starts.
 */
import { commandForOne } from "../../shared/hidden-fault.ts";
import type { Plan, ScheduledCommand } from "../../shared/plan.ts";
import { belowOf, type Philox, purposes } from "../random.ts";

/** Whole milliseconds keep the times readable. */
const stepUs = 1_000;

export function drawHiddenFaults(plan: Plan, philox: Philox): readonly ScheduledCommand[] {
	return (plan.hiddenFaults ?? []).map((fault, index) => {
		philox.draw(purposes.hiddenFault, index, 0, 0);
		const { w0, w1 } = philox;
		const stepCount = Math.floor((fault.toUs - fault.fromUs) / stepUs);
		return { atUs: fault.fromUs + belowOf(w1, stepCount + 1) * stepUs, line: commandForOne(fault, plan, (count) => belowOf(w0, count)) };
	});
}
