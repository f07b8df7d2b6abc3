/** Validates a sweep, and compiles its combinations. */

import { builtInCheck } from "../../core/checks/program-errors.ts";
import type { SweepLayout } from "../../shared/batch/sweep-row.ts";
import {
	combinationAt,
	combinationLabel,
	resolveGrid,
	type SweepGrid,
	type SweepSpec,
	sweepLimits,
} from "../../shared/batch/sweep-spec.ts";
import { type ParsedValue, parseValueExpression } from "../../shared/check/value-expression.ts";
import { canonicalJson } from "../../shared/encoding/canonical-json.ts";
import { QuorateError } from "../../shared/errors.ts";
import { describeLab } from "../../shared/lab/compile.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { EngineContext, ServiceTables } from "../context.ts";
import type { RunLimits } from "../run/headless-run.ts";
import { runLimitsDefault } from "../run/headless-run.ts";
import { compile, type LabText } from "../run/lab-text.ts";

export interface SweepSetup {
	/** Identifies the lab and the specification in the threads' caches. */
	readonly id: string;
	readonly lab: LabText;
	readonly spec: SweepSpec;
	readonly layout: SweepLayout;
	readonly limits: RunLimits;
	/** The first combination. A sweep over seeds has no other, so its threads need not run the compiler. */
	readonly first: CompiledCombination;
}

export interface CompiledCombination {
	readonly plan: Plan;
	readonly measures: readonly ParsedValue[];
	readonly warnings: readonly string[];
}

/** Prefixes the message of a user error with its context. */
function withContext<Result>(context: string, action: () => Result): Result {
	try {
		return action();
	} catch (error) {
		if (context === "" || !(error instanceof QuorateError) || error.code === "internal") throw error;
		const { code, message, kept, advice, manualPage } = error;
		throw new QuorateError(code, `${context}: ${message}`, { kept, advice, manualPage });
	}
}

/** @throws QuorateError if the lab, a command or a measure is not valid with this combination */
export function compileCombination(
	services: ServiceTables,
	{ lab, spec }: Pick<SweepSetup, "lab" | "spec">,
	grid: SweepGrid,
	combination: number,
): CompiledCombination {
	const label = combinationLabel(grid, combination);
	return withContext(label === "" ? "" : `With ${label}`, () => {
		const { plan, warnings } = compile(lab, services.registry, {
			variant: spec.variant,
			parameters: combinationAt(grid, combination),
			untilUs: spec.untilUs ?? undefined,
			story: spec.story,
			exploreRaces: spec.exploreRaces || undefined,
		});
		const measures = spec.measures.map((expression) =>
			withContext(`measure "${expression}"`, () => parseValueExpression(expression, plan)),
		);
		return { plan, measures, warnings };
	});
}

/**
 * Validates the specification and the first combination. Starts no run.
 * @throws QuorateError `usage`, `lab-invalid`, `command-invalid`, `check-invalid`
 */
export function prepareSweep(
	context: EngineContext,
	lab: LabText,
	spec: SweepSpec,
	limits: RunLimits = runLimitsDefault,
): SweepSetup {
	if (spec.measures.length > sweepLimits.measures)
		throw new QuorateError("usage", `A sweep can have at most ${sweepLimits.measures} measures`);
	const grid = resolveGrid(spec, describeLab(lab.text, lab.fileName).parameters);
	const first = compileCombination(context.services, { lab, spec }, grid, 0);
	const { plan, measures } = first;
	const layout: SweepLayout = {
		grid,
		parameters: Object.entries(plan.parameters).map(([name, value]) => ({ name, value: String(value) })),
		checks: [...plan.checks, builtInCheck(plan)].flatMap((check) => check?.id ?? []),
		measures: measures.map(({ unit, comparison }, position) => ({
			expression: spec.measures[position] as string,
			unit: comparison === null ? unit : "count",
		})),
	};
	return {
		id: context.sha256Hex(canonicalJson([lab.text, spec])),
		lab: { ...lab, guide: "" },
		spec,
		layout,
		limits,
		first,
	};
}
