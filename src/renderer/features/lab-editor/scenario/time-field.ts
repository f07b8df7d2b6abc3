/** Shows the times of a lab's commands as numbers in one unit, which suits the length of its run. Pure. */
import { unitIn, withUnitOf } from "../../../../lab-editor/scenario/value-field.ts";
import { formatLabDurationText } from "../../../../shared/time-text.ts";
import { parseDurationUs, tryParseDurationUs } from "../../../../shared/units.ts";

/** Each unit, with the shortest run that uses it. */
const units = [
	["d", "3d"],
	["h", "3h"],
	["min", "10min"],
	["s", "1s"],
] as const;
const decimalsMax = 6;

function timeUnitFor(untilUs: number): string {
	return units.find(([, shortestRun]) => untilUs >= parseDurationUs(shortestRun))?.[0] ?? "ms";
}

/** @returns undefined if the input is not a time. A bare number has the field's unit. */
export function parseTimeInput(input: string, unit: string): number | undefined {
	const us = tryParseDurationUs(withUnitOf(input, `1${unit}`));
	return us === undefined || us < 0 ? undefined : us;
}

/** A time that is no short number in this unit keeps its own, so that nothing is rounded. */
export function formatTimeInput(us: number, unit: string): string {
	const number = String(Number((us / parseDurationUs(`1${unit}`)).toFixed(decimalsMax)));
	return parseTimeInput(number, unit) === us ? number : formatLabDurationText(us);
}

/**
 * The text of a field, and the unit that a typed number gets: always the one that the field shows.
 * @param placeholder a field whose default is a time, such as `1 ms`, does not use the run's unit
 */
export function timeFieldOf(
	us: number | null,
	untilUs: number,
	placeholder = "",
): { readonly value: string; readonly unit: string } {
	const runUnit = timeUnitFor(untilUs);
	const value =
		us === null ? "" : unitIn(placeholder) === "" ? formatTimeInput(us, runUnit) : formatLabDurationText(us);
	return { value, unit: unitIn(value || placeholder) || runUnit };
}
