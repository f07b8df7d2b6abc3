/**
 * The values at which the slider of a `try` block stops. They never depend on the solution, so they cannot give it away,
 * and are the same in an assignment. Pure.
 */
import type { BlockOf } from "../../../../teaching/lesson/lesson.ts";
import { type ParameterLimits, rangeInUnit } from "../../../../teaching/lesson/progress/parameter-value.ts";

type Range = readonly [min: number, max: number];

/** A pointer can still hit each of this many stops. */
const evenGapsMax = 100;
/** A wider range begins with this many single steps, and goes on with round numbers. */
const singleStepCount = 20;
const roundMantissas = [1, 1.5, 2, 3, 4, 5, 7];
const refinedGapsMax = 10;
/** With fewer stops, every value would be an end or the middle. */
const stopsMin = 4;

/** 3 × 0.1 is not 0.3. */
const withoutNoise = (value: number): number => Number(value.toPrecision(12));

function multiplesOf(pitch: number, [min, max]: Range): readonly number[] {
	const first = Math.ceil(withoutNoise(min / pitch));
	const count = Math.floor(withoutNoise(max / pitch)) - first + 1;
	return Array.from({ length: Math.max(0, count) }, (_, index) => withoutNoise((first + index) * pitch));
}

/** At most `gapsMax` gaps, each a power of ten times the step. */
function evenStops([min, max]: Range, step: number | null, gapsMax: number): readonly number[] {
	const exponent = Math.ceil(withoutNoise(Math.log10((max - min) / (step ?? 1) / gapsMax)));
	return multiplesOf(step === null ? 10 ** exponent : step * 10 ** Math.max(0, exponent), [min, max]);
}

function wideStops([min, max]: Range, step: number | null): readonly number[] {
	const pitch = step ?? 1;
	const stops = [...multiplesOf(pitch, [min, singleStepCount * pitch])];
	const firstExponent = step === null && min > 0 ? Math.floor(Math.log10(min)) : 1;
	for (let exponent = firstExponent; pitch * 10 ** exponent <= max; exponent++)
		stops.push(...roundMantissas.map((mantissa) => withoutNoise(pitch * mantissa * 10 ** exponent)));
	return stops.filter((stop) => stop >= min && stop <= max);
}

const ascending = (values: readonly number[]): readonly number[] => [...new Set(values)].sort((a, b) => a - b);

/**
 * Ascending; empty if a slider is of no use. Once the student has tried two neighbouring stops, finer ones appear
 * between them, so every value is in reach.
 * @param tried the values of the trials, the latest last
 */
export function tryStops(
	block: Pick<BlockOf<"try">, "unit" | "step" | "sliderMax">,
	limits: ParameterLimits,
	tried: readonly number[],
): readonly number[] {
	const [min, labMax] = rangeInUnit(limits, block.unit);
	const max = Math.min(labMax, block.sliderMax ?? labMax);
	const range: Range = [min, max];
	if (!(min < max)) return [];
	const step = block.step ?? (limits.type === "integer" ? 1 : null);
	const isWide = min >= 0 && max / Math.max(min, step ?? 1) > evenGapsMax;
	const coarse = isWide ? wideStops(range, step) : evenStops(range, step, evenGapsMax);
	if (coarse.length < stopsMin) return [];
	const stops = ascending([...coarse, ...tried]);
	const latest = tried.at(-1);
	if (latest === undefined) return stops;
	const position = stops.indexOf(latest);
	const finer = [stops[position - 1], stops[position + 1]].flatMap((neighbour) =>
		neighbour !== undefined && tried.includes(neighbour)
			? evenStops([Math.min(latest, neighbour), Math.max(latest, neighbour)], step, refinedGapsMax)
			: [],
	);
	return ascending([...stops, ...finer]);
}
