/** The values at which a slider stops, and the position of any value among them. Pure. */
import { required } from "../../../../../shared/errors.ts";

export type SliderScale =
	| { readonly kind: "linear"; readonly min: number; readonly max: number; readonly step: number }
	/** Stops at round numbers: 10, 15, 20, 30, 50, 70, 100. `min` is positive. */
	| { readonly kind: "logarithmic"; readonly min: number; readonly max: number }
	/** The given values, at equal distances. */
	| { readonly kind: "steps"; readonly values: readonly number[] };

type Range = { readonly min: number; readonly max: number };

const roundMantissas = [1, 1.5, 2, 3, 5, 7];
const wideningMantissas = [1, 2, 5];

function linearStops({ min, max, step }: Range & { readonly step: number }, held: Range): readonly number[] {
	const neededFactor = Math.max(1, max > 0 ? held.max / max : 1, min < 0 ? held.min / min : 1);
	const decade = 10 ** Math.floor(Math.log10(neededFactor));
	const factor = decade * (wideningMantissas.find((mantissa) => mantissa * decade >= neededFactor) ?? 10);
	const first = Math.ceil((min < 0 ? min * factor : min) / (step * factor));
	const last = Math.floor((max > 0 ? max * factor : max) / (step * factor));
	return Array.from({ length: last - first + 1 }, (_, index) => withoutNoise((first + index) * step * factor));
}

function logarithmicStops(scale: Range, held: Range): readonly number[] {
	const min = held.min > 0 ? Math.min(scale.min, held.min) : scale.min;
	const max = Math.max(scale.max, held.max);
	const stops = [scale.min, scale.max];
	for (let exponent = Math.floor(Math.log10(min)); 10 ** exponent <= max; exponent++)
		stops.push(...roundMantissas.map((mantissa) => withoutNoise(mantissa * 10 ** exponent)));
	return stops.filter((stop) => stop >= min && stop <= max);
}

/** 3 × 0.1 is not 0.3. */
const withoutNoise = (value: number): number => Number(value.toPrecision(15));

/** Ascending. They include the normal value, and reach as far as the present one. */
export function sliderStops(
	scale: SliderScale,
	{ value, normal }: { readonly value: number; readonly normal?: number | undefined },
): readonly number[] {
	const held = { min: Math.min(value, normal ?? value), max: Math.max(value, normal ?? value) };
	const stops = new Set(
		scale.kind === "steps"
			? scale.values
			: scale.kind === "linear"
				? linearStops(scale, held)
				: logarithmicStops(scale, held),
	);
	if (normal !== undefined) stops.add(normal);
	if (value < Math.min(...stops) || value > Math.max(...stops)) stops.add(value);
	return [...stops].sort((a, b) => a - b);
}

/** The index of the value among the stops; fractional between two of them. */
export function positionOf(stops: readonly number[], value: number): number {
	const next = stops.findIndex((stop) => stop >= value);
	if (next < 0) return stops.length - 1;
	const [below, above] = [stops[next - 1], required(stops[next], "a stop")];
	return below === undefined ? 0 : next - (above - value) / (above - below);
}

/** The nearest stop in a direction; the value itself if there is none. */
export function nextStop(stops: readonly number[], value: number, direction: 1 | -1): number {
	return (direction > 0 ? stops.find((stop) => stop > value) : stops.findLast((stop) => stop < value)) ?? value;
}
