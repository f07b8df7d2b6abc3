/**
 * Helpers for `try` blocks: lesson exercises in which the student types a number, and the simulation runs with it as
 * the value of a lab parameter. Pure.
 */
import { type Infer, text, z } from "../../../shared/encoding/schema.ts";
import { pluralise } from "../../../shared/plural.ts";
import { tryParseDurationUs } from "../../../shared/units.ts";
import type { BlockOf } from "../lesson.ts";
import { type NumberProblem, readTypedNumber, type TypedNumber } from "../text/typed-number.ts";

type TryBlock = Pick<BlockOf<"try">, "parameters" | "parameter" | "unit">;

/** Units that are part of a parameter's value: `5ms` and `2%`, but `50` servers. */
const suffixUnits = ["us", "ms", "s", "min", "h", "d", "%"];

/** Returns the block's lab parameters, with the one under test (`parameter`) set to `value`. */
export function parametersWithValue(
	{ parameters, parameter, unit }: TryBlock,
	value: number,
): { readonly [name: string]: string } {
	return { ...parameters, [parameter]: `${value}${suffixUnits.includes(unit) ? unit : ""}` };
}

const decimalsOf = (value: number): number => value.toFixed(9).replace(/0+$/, "").split(".")[1]?.length ?? 0;

/**
 * Reads a number before it is logged. A limit is asked for as precisely as its `step`: in whole seconds, 3.5 is no
 * answer. Logged numbers are not held to this, so that saved work keeps its result.
 */
export function readNewNumber(block: BlockOf<"number" | "try">, typed: string): TypedNumber | NumberProblem {
	const parsed = readTypedNumber(typed, block.unit);
	if ("problem" in parsed || block.kind === "number" || block.step === null) return parsed;
	const decimalsMax = Math.max(decimalsOf(block.step), decimalsOf(Number(block.solution)));
	if (decimalsOf(parsed.value) <= decimalsMax) return parsed;
	const number = decimalsMax === 0 ? "a whole number" : `at most ${pluralise(decimalsMax, "decimal place")}`;
	return { problem: `Type ${number}.` };
}

const limit = z.union([z.number(), text(200)]);

/** Of a numeric parameter, as the lab has them: a duration is a text with its unit. */
export const parameterLimits = z.strictObject({
	type: z.enum(["integer", "number", "duration"]),
	min: limit,
	max: limit,
});
export type ParameterLimits = Infer<typeof parameterLimits>;

/** The parameter's least and greatest value, in the unit that the student types. */
export function rangeInUnit({ min, max }: ParameterLimits, unit: string): readonly [min: number, max: number] {
	const unitUs = tryParseDurationUs(`1${unit}`) ?? Number.NaN;
	const convert = (value: number | string): number => {
		if (typeof value === "string") return (tryParseDurationUs(value) ?? Number.NaN) / unitUs;
		return unit === "%" ? Number((value * 100).toFixed(9)) : value;
	};
	return [convert(min), convert(max)];
}

/** The values one step below and above, rounded: 0.3, never 0.30000000000000004. */
export function adjacentValues(value: number, step: number): readonly [number, number] {
	const round = (sum: number): number => Number(sum.toFixed(9));
	return [round(value - step), round(value + step)];
}
