/** The points of a `try` block's plot. A block can have one if it shows a single value with a label. Pure. */

import { canonicalJson } from "../../../../shared/encoding/canonical-json.ts";
import type { BlockOf } from "../../../../teaching/lesson/lesson.ts";
import { parametersWithValue } from "../../../../teaching/lesson/progress/parameter-value.ts";
import type { BlockProgress, Trial } from "../../../../teaching/lesson/progress/progress.ts";
import {
	type RunPoint,
	type RunValue,
	type Simulated,
	valuesAt,
} from "../../../../teaching/lesson/progress/simulation.ts";
import { labelledValueOf } from "../../../../teaching/lesson/progress/try-scales.ts";

export interface PlottedTrial extends Pick<Trial, "value"> {
	/** `earlier`: the run that the student saw before the task. */
	readonly outcome: Trial["outcome"] | "earlier";
	readonly result: Pick<RunValue, "text"> & { readonly number: number };
}

export interface TrialPlot {
	readonly block: BlockOf<"try">;
	/** Of the results. */
	readonly label: string;
	readonly points: readonly PlottedTrial[];
}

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
	const shown = labelledValueOf(block);
	if (shown === undefined) return null;
	const earlier = findEarlierTrial(block, before);
	const isRepeated = trials.some(({ value }) => value === earlier?.value);
	const runs = earlier === undefined || isRepeated ? trials : [{ ...earlier, outcome: "earlier" as const }, ...trials];
	const points: PlottedTrial[] = [];
	for (const { value, outcome, point } of runs) {
		const result = (yield* valuesAt(point, [shown.expression])).get(shown.expression);
		if (typeof result?.number === "number")
			points.push({ value, outcome, result: { text: result.text, number: result.number } });
	}
	return { block, label: shown.label, points };
}
