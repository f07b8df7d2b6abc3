/**
 * Helpers for `try` blocks: lesson exercises in which the student types a number, and the simulation runs with it as
 * the value of a lab parameter. Pure.
 */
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

/** The values one step below and above, rounded: 0.3, never 0.30000000000000004. */
export function adjacentValues(value: number, step: number): readonly [number, number] {
	const round = (sum: number): number => Number(sum.toFixed(9));
	return [round(value - step), round(value + step)];
}
