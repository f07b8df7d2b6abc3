/** The axes of the plot of a student's trials. Pure. */
import { axisMax } from "./chart-bars.ts";

const gapsMax = 6;
/** A higher axis would squeeze the results near the goal together. */
const goalMultipleMax = 8;
/** A label whose baseline is this close to the goal's line would touch the goal's own label. */
const goalBandPx = { above: 15, below: 20 };

/** Round numbers that reach beyond the tested values on both sides, but not below 0. */
export function valueTicks(values: readonly number[]): readonly number[] {
	if (values.length === 0) return [];
	const [min, max] = [Math.min(...values), Math.max(...values)];
	const pitchMin = Math.max(max - min, Math.abs(max) / 2) / gapsMax || 1;
	const power = 10 ** Math.floor(Math.log10(pitchMin));
	const round = [1, 2, 5].map((factor) => factor * power).find((pitch) => pitch >= pitchMin) ?? 10 * power;
	const pitch = values.every(Number.isInteger) ? Math.max(1, round) : round;
	const inPitches = (value: number): number => Number((value / pitch).toPrecision(12));
	const first = min === 0 ? 0 : Math.ceil(inPitches(min)) - 1;
	const length = Math.floor(inPitches(max)) + 2 - first;
	return Array.from({ length }, (_, index) => Number(((first + index) * pitch).toPrecision(12)));
}

export function resultAxisMax(results: readonly number[], goal: number): number {
	const highest = Math.max(2 * goal, ...results) || 1;
	return axisMax(goal > 0 ? Math.min(highest, goalMultipleMax * goal) : highest);
}

/** The baseline of a point's label, lifted above the goal's line if it would lie on that. */
export function clearOfGoal(baselineY: number, goalY: number): number {
	return baselineY < goalY + goalBandPx.below ? Math.min(baselineY, goalY - goalBandPx.above) : baselineY;
}
