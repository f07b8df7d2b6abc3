/** The varied parameters of a sweep, with their titles and their values in words. Pure. */
import { combinationAt, type SweepGrid } from "../../../../shared/batch/sweep-spec.ts";
import type { ParameterDescription } from "../../../../shared/lab/describe.ts";
import { toPercent } from "../../../../shared/text/quantity-input.ts";
import { formatDurationText } from "../../../../shared/time-text.ts";
import { parseDurationUs } from "../../../../shared/units.ts";
import { strings } from "../../../strings.ts";
import { quantityOf } from "./variations.ts";

export interface VariedAxis {
	readonly title: string;
	textAt(combination: number): string;
	/** Undefined for values without an order, such as choices. */
	numberAt(combination: number): number | undefined;
}

export function parameterValueText(parameter: ParameterDescription | undefined, value: string): string {
	if (parameter === undefined) return value;
	if (parameter.type === "boolean") return strings.sweep.booleans[value === "true" ? "true" : "false"];
	if (parameter.type === "duration") return formatDurationText(parseDurationUs(value));
	return quantityOf(parameter) === "ratio" ? `${toPercent(Number(value))}%` : value;
}

export function variedAxes(grid: SweepGrid, parameters: readonly ParameterDescription[]): readonly VariedAxis[] {
	return grid.axes
		.filter(({ values }) => values.length > 1)
		.map(({ name }) => {
			const parameter = parameters.find((candidate) => candidate.name === name);
			const valueAt = (combination: number): string => combinationAt(grid, combination)[name] as string;
			return {
				title: parameter?.title ?? name,
				textAt: (combination) => parameterValueText(parameter, valueAt(combination)),
				numberAt(combination) {
					if (parameter?.type === "duration") return parseDurationUs(valueAt(combination));
					const isNumber = parameter?.type === "integer" || parameter?.type === "number";
					return isNumber ? Number(valueAt(combination)) : undefined;
				},
			};
		});
}

/** `Servers: 3, Algorithm: random`; empty if only the seed varies. */
export const combinationText = (axes: readonly VariedAxis[], combination: number): string =>
	axes.map((axis) => `${axis.title}: ${axis.textAt(combination)}`).join(", ");
