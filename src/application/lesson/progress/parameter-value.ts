/**
 * Helpers for `try` blocks: lesson exercises in which the student types a number, and the simulation runs with it as
 * the value of a lab parameter. Pure.
 */
import { type Infer, text, z } from "../../../shared/encoding/schema.ts";
import { tryParseDurationUs } from "../../../shared/units.ts";
import type { BlockOf } from "../lesson.ts";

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
