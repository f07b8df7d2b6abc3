/**
 * Parsing and formatting of durations and counts. Internally, quantities are integers in the base unit: microseconds,
 * bytes, bits per second, parts per million. Text is English and locale-independent.
 */
import { QuorateError } from "./errors.ts";
import { normaliseNumber, normaliseQuantity, typoHint } from "./text/typed-text.ts";

declare const brand: unique symbol;
/** Microseconds on a node's local clock. An unbranded number is simulation time, which programs cannot read. */
export type LocalUs = number & { readonly [brand]: "local" };

export const usPerMs = 1_000;
export const usPerSecond = 1_000_000;
/** The latest representable time: 285 years. */
export const usMax = Number.MAX_SAFE_INTEGER;

const timeUnits: readonly (readonly [string, number])[] = [
	["us", 1],
	["ms", 1_000],
	["s", 1_000_000],
	["min", 60_000_000],
	["h", 3_600_000_000],
	["d", 86_400_000_000],
];

/**
 * Parses `250us`, `1.5ms`, `-2s`, `3min`, `1h`, `1d`, and `0,5 S` as `0.5s`. A unit is required.
 * @returns whole microseconds, or undefined if the text is not a duration
 */
export function tryParseDurationUs(text: string): number | undefined {
	const match = /^([+-]?)(\d+(?:\.\d+)?)(us|ms|s|min|h|d)$/.exec(normaliseQuantity(normaliseNumber(text)));
	if (!match) return undefined;
	const [, sign, digits, unit] = match;
	const scale = timeUnits.find(([name]) => name === unit)?.[1];
	if (scale === undefined || digits === undefined) return undefined;
	const us = Math.round(Number(digits) * scale) * (sign === "-" ? -1 : 1);
	return Number.isSafeInteger(us) ? us + 0 : undefined;
}

/** @throws QuorateError `usage` if the text is not a duration */
export function parseDurationUs(text: string): number {
	const us = tryParseDurationUs(text);
	if (us === undefined)
		throw new QuorateError(
			"usage",
			`"${text}" is not a duration; type a number and a unit, such as 250us, 10ms, 2s or 1min${typoHint(text)}`,
		);
	return us;
}

/** Adds thousands separators: `1,000,000`. */
export function formatThousands(count: number): string {
	return String(count).replace(/\B(?=(\d{3})+$)/g, ",");
}

/** The shortest exact text that `parseDurationUs` accepts: `1.5ms`, `2s`, `0us`. */
export function formatDurationUs(us: number): string {
	const magnitude = Math.abs(us);
	const [unit, scale] = magnitude >= 1_000_000 ? ["s", 1_000_000] : magnitude >= 1_000 ? ["ms", 1_000] : ["us", 1];
	const integerPart = Math.floor(magnitude / Number(scale));
	const remainder = magnitude - integerPart * Number(scale);
	const fraction =
		remainder === 0
			? ""
			: `.${String(remainder)
					.padStart(String(scale).length - 1, "0")
					.replace(/0+$/, "")}`;
	return `${us < 0 ? "-" : ""}${integerPart}${fraction}${unit}`;
}
