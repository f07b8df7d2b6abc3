/** Runs a lab with extra commands, as `quorate run --at` does, and returns its verdicts and events. */
import type { CheckVerdict } from "../../../src/core/checks/check-fold.ts";
import { CheckSet } from "../../../src/core/checks/check-set.ts";
import { registry } from "../../../src/os/registry.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { EventList } from "../kernel/event-list.ts";
import type { Scenario } from "./cluster-run.ts";
import { runPlan } from "./lab-run.ts";

export interface ObservedRun {
	readonly list: EventList;
	verdict(checkId: string): CheckVerdict;
	/** The answers to `ask` commands, in order. */
	readonly answers: readonly string[];
}

export function observeRun(labPlan: Plan, commands: Scenario = [], seed = 1): ObservedRun {
	const story = [...labPlan.story, ...commands.map(([atUs, line]) => ({ atUs, line }))].sort((a, b) => a.atUs - b.atUs);
	const plan = { ...labPlan, story };
	const list = new EventList(plan);
	const checks = new CheckSet(plan, registry);
	runPlan({ ...plan, checks: [] }, seed, { observers: [list, checks] });
	return {
		list,
		answers: list.of("answered").map(({ body }) => String(body)),
		verdict(checkId) {
			const verdict = checks.verdicts(plan.untilUs).find(({ id }) => id === checkId);
			if (verdict === undefined) throw new Error(`the lab has no check ${checkId}`);
			return verdict;
		},
	};
}
