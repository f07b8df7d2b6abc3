/** Restores what a session file does not store of a plan, for `openSession`. */

import { withAddedCommands, withPresentation } from "../../engine/run/recover-overrides.ts";
import { serviceTables } from "../../os/registry.ts";
import type { Plan } from "../../shared/plan/plan.ts";

export function completePlan(plan: Plan, labText: string): Plan {
	return withPresentation(serviceTables, withAddedCommands(serviceTables, plan, labText), labText);
}
