/** Parses the numbers and times of `quorate test`, which have Maelstrom's units. */
import { QuorateError } from "../../../shared/errors.ts";
import { formatDurationUs, tryParseDurationUs, usPerSecond } from "../../../shared/units.ts";

export const hourUs = 3_600 * usPerSecond;

const decimal = /^(\d+\.?\d*|\.\d+)$/;

export function parseNumber(
	name: string,
	text: string,
	{ max, expected }: { readonly max: number; readonly expected: string },
): number {
	if (decimal.test(text) && Number(text) <= max) return Number(text);
	throw new QuorateError("usage", `${name} must be ${expected}; found "${text}"`);
}

/** A number has Maelstrom's unit for the option. A duration such as `500ms` has its own. */
export function parseTime(
	name: string,
	text: string,
	{ unit, minUs, maxUs }: { readonly unit: "seconds" | "milliseconds"; readonly minUs: number; readonly maxUs: number },
): number {
	const us = decimal.test(text)
		? Math.round(Number(text) * (unit === "seconds" ? usPerSecond : 1_000))
		: tryParseDurationUs(text);
	if (us !== undefined && us >= minUs && us <= maxUs) return us;
	const range = `from ${minUs === 0 ? 0 : formatDurationUs(minUs)} to ${formatDurationUs(maxUs)}`;
	throw new QuorateError(
		"usage",
		`${name} must be a number of ${unit}, or a duration with a unit, ${range}; found "${text}"`,
	);
}
