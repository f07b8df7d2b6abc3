/**
 * The points of a `try` block's plot. A block has one if its `shows` consists of two labelled values, as in
 * `load: {load}, time: {response time}`. Pure.
 */
import type { BlockOf } from "../../../../application/lesson/lesson.ts";
import { parametersWithValue } from "../../../../application/lesson/progress/parameter-value.ts";
import type { BlockProgress, Trial } from "../../../../application/lesson/progress/progress.ts";
import {
	type RunPoint,
	type RunValue,
	type Simulated,
	valuesAt,
} from "../../../../application/lesson/progress/simulation.ts";
import { canonicalJson } from "../../../../shared/encoding/canonical-json.ts";

export interface PlottedValue extends Pick<RunValue, "text"> {
	readonly number: number;
}

export interface PlottedTrial extends Pick<Trial, "value"> {
	/** `earlier`: the run that the student saw before the task. */
	readonly outcome: Trial["outcome"] | "earlier";
	readonly x: PlottedValue;
	readonly y: PlottedValue;
}

export interface TrialPlot {
	readonly xLabel: string;
	readonly yLabel: string;
	/** Of the tested values. */
	readonly unit: string;
	readonly points: readonly PlottedTrial[];
}

const twoValuesPattern = /^([^{}:]+): \{([^{}]+)\}, ([^{}:]+): \{([^{}]+)\}$/;

/** The run before the task belongs to the series if a trial with its value would be the same run. */
function findEarlierTrial(block: BlockOf<"try">, before: RunPoint | null): Pick<Trial, "value" | "point"> | undefined {
	if (before === null || before.commands.length > 0 || before.atUs !== block.untilUs) return undefined;
	const value = Number.parseFloat(before.setup.parameters[block.parameter] ?? "");
	const describe = ({ lab, variant, parameters, commands }: RunPoint["setup"]): string =>
		canonicalJson({ lab, variant, parameters, commands });
	const isSame = describe(before.setup) === describe({ ...block, parameters: parametersWithValue(block, value) });
	return isSame ? { value, point: before } : undefined;
}

export function* queryTrialPlot({ block, before, trials }: BlockProgress): Simulated<TrialPlot | null> {
	if (block.kind !== "try") return null;
	const [, xLabel, xExpression, yLabel, yExpression] = twoValuesPattern.exec(block.shows) ?? [];
	if (!xLabel || !xExpression || !yLabel || !yExpression) return null;
	const earlier = findEarlierTrial(block, before);
	const isRepeated = trials.some(({ value }) => value === earlier?.value);
	const runs = earlier === undefined || isRepeated ? trials : [{ ...earlier, outcome: "earlier" as const }, ...trials];
	const points: PlottedTrial[] = [];
	for (const { value, outcome, point } of runs) {
		const values = yield* valuesAt(point, [xExpression, yExpression]);
		const [x, y] = [values.get(xExpression), values.get(yExpression)];
		if (typeof x?.number === "number" && typeof y?.number === "number")
			points.push({ value, outcome, x: { text: x.text, number: x.number }, y: { text: y.text, number: y.number } });
	}
	return { xLabel, yLabel, unit: block.unit, points };
}
