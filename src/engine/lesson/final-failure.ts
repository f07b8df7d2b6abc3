/** Detects that a condition of a lesson has become false for good, such as `crashes == 0` after a crash. */

import { createFoldForCheck } from "../../core/checks/check-set.ts";
import type { Kernel } from "../../core/kernel.ts";
import type { ParsedValue } from "../../shared/check/value-expression.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { ServiceTables } from "../context.ts";

/**
 * Subscribes the condition to the log, and returns a test of whether no event after `atUs` can make it true.
 * @param unboundedPlan a plan without an end: a task may run past the lab's duration, so that end finalises nothing
 */
export function watchForFinalFailure(
	services: ServiceTables,
	{ subject, unit, when, comparison, isNegated }: ParsedValue,
	unboundedPlan: Plan,
	log: Kernel["log"],
): (atUs: number) => boolean {
	// A lesson compares only the current value of a state, so a past violation does not count.
	const isState = subject.kind === "nodes" || subject.kind === "latest";
	const canBeReset = when.isLastOnly === true;
	if (comparison === null || isState || canBeReset) return () => false;
	const description = { id: "goal", expression: "", shows: "" };
	const fold = createFoldForCheck(
		{ subject, unit, when, ...comparison },
		description,
		unboundedPlan,
		services.registry,
	);
	log.observe(fold);
	return (atUs) => {
		const { result, final } = fold.verdict(atUs);
		return final && result !== (isNegated ? "failed" : "passed");
	};
}
