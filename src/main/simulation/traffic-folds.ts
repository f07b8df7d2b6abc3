/** Creates the fold of flows and backlogs for live runs, readers and exports alike. */

import { serviceTables } from "../../os/registry.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { TrafficFold } from "../../shared/projection/traffic/traffic-fold.ts";
import type { SessionDetail } from "../../shared/session/session.ts";
import { computerOf } from "../../shared/view/computer-parts.ts";

/** Undefined if the recording has no messages, and for a lab that is drawn as racks, which show no flows. */
export function createTrafficFold(plan: Plan, detail: SessionDetail): TrafficFold | undefined {
	if (detail === "summary" || computerOf(plan) !== undefined) return undefined;
	return new TrafficFold(plan, { rules: serviceTables.requestRules, hasTimers: detail === "full" });
}
