/** The sweep form: its initial values, the measures that it suggests, and the sweep that it describes. Pure. */

import { offeredMeasures } from "../../../../lab-editor/offered-measures.ts";
import { serviceProfiles } from "../../../../os/profiles.ts";
import {
	combinationCount,
	resolveGrid,
	runCount,
	type SweepSpec,
	sweepLimits,
} from "../../../../shared/batch/sweep-spec.ts";
import { requireSweepFitsWindow } from "../../../../shared/batch/window-limits.ts";
import { formatCheckForm } from "../../../../shared/check/check-form.ts";
import { parseValueExpression } from "../../../../shared/check/value-expression.ts";
import { nullOnError, QuorateError } from "../../../../shared/errors.ts";
import type { LabDescription, ParameterDescription } from "../../../../shared/lab/describe.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { contentLines } from "../../../../shared/text/typed-text.ts";
import { strings } from "../../../strings.ts";
import {
	type BatchForm,
	type CommonForm,
	commonArguments,
	type FormReading,
	formOfSpec,
	type RunSetup,
	readCommonSpec,
	readForm,
	runFields,
} from "./batch-form.ts";
import { type Variation, valueListOf, variationOf } from "./variations.ts";

export interface SweepForm extends CommonForm {
	readonly variations: readonly Variation[];
	/** One on each line. */
	readonly measures: string;
}

/** These differ from run to run; most counts in checks are always 0. */
const continuousSubjects = ["percentile", "mean", "throughput", "utilisation", "measured", "time"];

/**
 * The continuous values that the lab's checks compare, the times from its faults, the counts of its checks, and then
 * the other values that its services have.
 * @param commands those that the sweep adds to the scenario
 */
export function suggestMeasures(plan: Plan, commands: readonly string[] = []): readonly string[] {
	const fromChecks = plan.checks.map(({ expression }) =>
		expression
			.replace(/^noClientErrors/, "errors at role:client")
			.replace(/^answered\s+([\d.]+)\s*%(.*)\swithin\s/, "p$1$2 <= ")
			.replace(/\s*(<=|>=|==|!=|<|>)\s*\S+/, ""),
	);
	const valid = fromChecks.flatMap((expression) => {
		const parsed = nullOnError(() => parseValueExpression(expression, plan));
		if (parsed === null || parsed.comparison !== null) return [];
		return [{ expression, isContinuous: continuousSubjects.includes(parsed.subject.kind) }];
	});
	const scenario = [...plan.story, ...(plan.hiddenFaults ?? [])].map(({ line }) => line);
	const offered = offeredMeasures(plan, serviceProfiles, [...scenario, ...commands])
		.filter(({ form }) => form.subject !== "answered")
		.map(({ form }) => ({
			expression: formatCheckForm({ ...form, comparison: null }),
			isFromFault: form.from !== null,
		}));
	const leading = [
		...valid.filter(({ isContinuous }) => isContinuous),
		...offered.filter(({ isFromFault }) => isFromFault),
	];
	return [...new Set([...leading, ...valid, ...offered].map(({ expression }) => expression))];
}

function withVariations<Fields extends Pick<BatchForm, "values">>({ values, ...fields }: Fields) {
	return { ...fields, variations: Object.entries(values).map(([name, text]) => variationOf(name, text)) };
}

/** The fields that the open run's options fill. */
export const sweepRunFields = (setup: RunSetup): Omit<SweepForm, "seeds" | "firstSeed" | "measures"> =>
	withVariations(runFields(setup));

export function initialSweepForm(setup: RunSetup, plan: Plan): SweepForm {
	return { ...sweepRunFields(setup), seeds: "50", firstSeed: "1", measures: suggestMeasures(plan)[0] ?? "" };
}

export function sweepFormOf(spec: SweepSpec): SweepForm {
	const settings = spec.settings.map(({ name, values }) => [name, values] as const);
	return { ...withVariations(formOfSpec(spec, settings)), measures: spec.measures.join("\n") };
}

/**
 * Cheap enough for every keystroke. Commands and measures are validated when the sweep starts.
 * @param parameters those of the lab, and its settings that can be varied
 */
export function readSweepForm(
	form: SweepForm,
	lab: LabDescription,
	parameters: readonly ParameterDescription[],
): FormReading<SweepSpec> {
	return readForm((fill) => {
		const unused = lab.variants.find(({ id }) => id === form.variant)?.unused ?? [];
		const settings = form.variations.flatMap((variation) => {
			const parameter = parameters.find(({ name }) => name === variation.name && !unused.includes(name));
			return parameter === undefined ? [] : [[parameter.name, valueListOf(variation, parameter)] as const];
		});
		const measures = contentLines(form.measures);
		if (measures.length > sweepLimits.measures)
			throw new QuorateError("usage", strings.sweep.tooManyMeasures(sweepLimits.measures));
		const spec = { ...readCommonSpec(form), settings: settings.map(([name, values]) => ({ name, values })), measures };
		const grid = resolveGrid(spec, parameters);
		const measureArguments = measures.flatMap((measure) => ["--measure", measure]);
		// The command line can set only parameters.
		const hasCommand = settings.every(([name]) => lab.parameters.some((parameter) => parameter.name === name));
		fill({
			spec,
			size: strings.sweep.size(runCount(grid), combinationCount(grid), grid.seeds),
			commandArguments: hasCommand
				? [...commonArguments(spec, settings), ...measureArguments, "--out", "runs.csv"]
				: [],
		});
		requireSweepFitsWindow(grid);
	});
}
