/** One run of a sweep, with its checks and measures. */

import type { SweepRow } from "../../application/batch/sweep-row.ts";
import { CheckSet } from "../../core/checks/check-set.ts";
import { ValueFold } from "../../core/checks/value-fold.ts";
import { formatThousands } from "../../shared/units.ts";
import type { ServiceTables } from "../context.ts";
import type { RunSequence } from "../run/headless-run.ts";
import type { CompiledCombination, SweepSetup } from "./sweep-setup.ts";

export function* measuredRun(
	services: ServiceTables,
	{ layout, limits }: SweepSetup,
	{ plan, measures }: CompiledCombination,
	seed: number,
): RunSequence<SweepRow> {
	const checks = new CheckSet(plan, services.registry);
	const folds = measures.map((measure) => new ValueFold(measure, plan, services.registry));
	const end = yield { plan, seed, observers: [checks, ...folds], limits };
	if (end === null)
		return { status: "overLimit", reason: `It has more than ${formatThousands(limits.eventsMax)} events` };
	const results = new Map(checks.verdicts(plan.untilUs).map(({ id, result }) => [id, result]));
	return {
		status: "finished",
		...end,
		// The built-in check for program errors has a verdict only if it does not pass.
		checks: layout.checks.map((id) => results.get(id) ?? "passed"),
		measures: folds.map((fold) => fold.measure(plan.untilUs)),
	};
}
