/** One run of a sweep, with its checks and measures. */

import { CheckSet } from "../../core/checks/check-set.ts";
import { ValueFold } from "../../core/checks/value-fold.ts";
import type { SweepRow } from "../../shared/batch/sweep-row.ts";
import type { CheckResult } from "../../shared/check/result.ts";
import { formatThousands } from "../../shared/units.ts";
import type { ServiceTables } from "../context.ts";
import type { RunEnd, RunSequence } from "../run/headless-run.ts";
import type { CompiledCombination, SweepSetup } from "./sweep-setup.ts";

interface Readings {
	readonly verdicts: readonly { readonly id: string; readonly result: CheckResult }[];
	readonly measures: readonly (number | string | null)[];
}

/** @param read called only for a run that has finished */
export function sweepRowOf({ layout, limits }: SweepSetup, end: RunEnd, read: () => Readings): SweepRow {
	if (end === null)
		return { status: "overLimit", reason: `It has more than ${formatThousands(limits.eventsMax)} events` };
	const { verdicts, measures } = read();
	const results = new Map(verdicts.map(({ id, result }) => [id, result]));
	// The built-in check for program errors has a verdict only if it does not pass.
	return { status: "finished", ...end, checks: layout.checks.map((id) => results.get(id) ?? "passed"), measures };
}

export function* measuredRun(
	services: ServiceTables,
	setup: SweepSetup,
	{ plan, measures }: CompiledCombination,
	seed: number,
): RunSequence<SweepRow> {
	const checks = new CheckSet(plan, services.registry);
	const folds = measures.map((measure) => new ValueFold(measure, plan, services.registry));
	const end = yield { plan, seed, observers: [checks, ...folds], limits: setup.limits };
	return sweepRowOf(setup, end, () => ({
		verdicts: checks.verdicts(plan.untilUs),
		measures: folds.map((fold) => fold.measure(plan.untilUs)),
	}));
}
