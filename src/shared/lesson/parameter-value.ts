/** Converts the number that a student types in a `try` block to a lab parameter. Pure. */
import type { BlockOf } from "./lesson.ts";

type TryBlock = Pick<BlockOf<"try">, "parameters" | "parameter" | "unit">;

/** Units that are part of a parameter's value: `5ms` and `2%`, but `50` servers. */
const suffixUnits = ["us", "ms", "s", "min", "h", "d", "%"];

export function parametersWithValue({ parameters, parameter, unit }: TryBlock, value: number): { readonly [name: string]: string } {
	return { ...parameters, [parameter]: `${value}${suffixUnits.includes(unit) ? unit : ""}` };
}

/** The values one step below and above, rounded: 0.3, never 0.30000000000000004. */
export function adjacentValues(value: number, step: number): readonly [number, number] {
	const round = (sum: number): number => Number(sum.toFixed(9));
	return [round(value - step), round(value + step)];
}
