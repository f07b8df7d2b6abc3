/** The account of a run as text. */

import { CheckSet } from "../../../src/core/checks/check-set.ts";
import { RunAccount } from "../../../src/main/run/run-account.ts";
import { registry } from "../../../src/os/registry.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import type { RecordedCheckResult } from "../../../src/shared/session/session.ts";
import { runPlan } from "./lab-run.ts";

/** The sentence of each turning point. */
export function accountOf(plan: Plan, untilUs = plan.untilUs): readonly string[] {
	const account = new RunAccount(plan, registry);
	const checks = new CheckSet(plan, registry);
	const { events } = runPlan(plan, 1, { untilUs, observers: [account, checks] });
	const verdicts = checks.verdicts(untilUs) as unknown as readonly RecordedCheckResult[];
	return account
		.turningPointsAt(untilUs, 0, { eventCount: events, untilUs, finished: untilUs >= plan.untilUs, verdicts })
		.map(({ text }) => text);
}
