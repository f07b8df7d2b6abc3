/** Runs a lab with programs to its end, and follows the requests that its failed checks name. */

import { CheckSet } from "../../../src/core/checks/check-set.ts";
import { executeInline } from "../../../src/engine/run/headless-run.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { registry } from "../../../src/os/registry.ts";
import { citationsOf } from "../../../src/shared/check/violation.ts";
import { followRequests, requestLines } from "../../../src/shared/failure-text/followed-request.ts";
import { explainViolation } from "../../../src/shared/failure-text/violation-text.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { ProgramTraffic } from "../../../src/shared/projection/program-traffic.ts";
import { EventList } from "../kernel/event-list.ts";

export function followedRun(plan: Plan, seed: number) {
	const checks = new CheckSet(plan, registry);
	const traffic = new ProgramTraffic(plan);
	const events = new EventList(plan);
	executeInline(
		engineContext,
		(function* () {
			yield { plan, seed, observers: [checks, traffic, events], limits: { eventsMax: 500_000 } };
		})(),
	);
	const failed = checks.verdicts(plan.untilUs).filter(({ result }) => result === "failed");
	const failures = failed.map((verdict) => ({
		...verdict,
		reason: explainViolation(verdict.observed, traffic, citationsOf(verdict)),
		lines: requestLines(followRequests(traffic, citationsOf(verdict))),
	}));
	return { traffic, events, failures };
}
