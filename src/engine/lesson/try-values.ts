/** Chooses the values with which the lesson check tests a `try` block. Pure. */

import type { ParameterFile } from "../../shared/lab/schema.ts";
import { type BlockOf, remarksOf } from "../../teaching/lesson/lesson.ts";
import { adjacentValues, rangeInUnit } from "../../teaching/lesson/progress/parameter-value.ts";

const valuesMax = 16;
/** Multiples of the solution, the nearest first. A range often spans several powers of ten. */
const factors = [1.5, 0.75, 2, 0.5, 3, 0.25, 5, 0.1, 10];
const significantDigits = 2;

/** The most telling first: the ends of the range, the numbers in remarks, and then ever further from the solution. */
function candidatesOf(block: BlockOf<"try">, parameter: ParameterFile): readonly number[] {
	if (parameter.type === "boolean") return [];
	if (parameter.type === "choice") return parameter.choices.map(Number.parseFloat).filter(Number.isFinite);
	const [min, max] = rangeInUnit(parameter, block.unit);
	const solution = Number(block.solution);
	const step = block.step ?? (parameter.type === "integer" ? 1 : null);
	const round = (value: number): number =>
		step === null
			? Number(value.toPrecision(significantDigits))
			: Number((solution + Math.round((value - solution) / step) * step).toFixed(9));
	const named = remarksOf(block).flatMap(({ answer = "" }) => answer.match(/-?\d+(?:\.\d+)?/g) ?? []);
	const evenlySpaced = [2, 4, 8, valuesMax].flatMap((parts) =>
		Array.from({ length: parts }, (_, index) => min + ((max - min) * index) / parts),
	);
	return [
		min,
		max,
		...(step === null ? [] : adjacentValues(solution, step)),
		...named.map(Number),
		...[...factors.map((factor) => solution * factor), ...evenlySpaced].map(round),
	].filter((value) => value >= min && value <= max);
}

/** At most 16 values in ascending order, among them the solution. */
export function valuesToTry(block: BlockOf<"try">, parameter: ParameterFile): readonly number[] {
	const values = new Set([Number(block.solution), ...candidatesOf(block, parameter)]);
	return [...values].slice(0, valuesMax).sort((a, b) => a - b);
}
