/**
 * Parsing and formatting of ratios, parts per million, byte sizes and rates (for durations see units.ts). Parsers
 * return undefined for invalid text; formatted values parse back exactly. Pure.
 */

import { normaliseNumber, normaliseQuantity } from "./typed-text.ts";

/** Digits with an optional fraction and, for very small ratios, an exponent. */
const decimal = "\\d+(?:\\.\\d+)?(?:e[+-]?\\d+)?";
const ratioPattern = new RegExp(`^(${decimal})(%?)$`);
const ppmPattern = /^([+-]?)(\d+)ppm$/;
const signedPercentPattern = /^([+-]?\d+(?:\.\d{1,4})?)%$/;
const factorPattern = /^(\d+(?:\.\d+)?)x$/;
const bitRatePattern = /^(\d+(?:\.\d+)?)(bit|kbit|Mbit|Gbit)\/s$/;
const bytesPattern = /^(\d+(?:\.\d+)?)(B|kB|MB|GB|KiB|MiB|GiB)$/;

const bitScales: readonly (readonly [unit: string, scale: number])[] = [
	["Gbit", 1_000_000_000],
	["Mbit", 1_000_000],
	["kbit", 1_000],
	["bit", 1],
];
const byteScales: readonly (readonly [unit: string, scale: number])[] = [
	["GiB", 1_073_741_824],
	["MiB", 1_048_576],
	["KiB", 1_024],
	["GB", 1_000_000_000],
	["MB", 1_000_000],
	["kB", 1_000],
	["B", 1],
];

const normalise = (text: string): string => normaliseQuantity(normaliseNumber(text));

function applyUnit(
	digits: string | undefined,
	unit: string | undefined,
	scales: readonly (readonly [string, number])[],
): number | undefined {
	const scale = scales.find(([name]) => name === unit)?.[1];
	if (scale === undefined) return undefined;
	const value = Math.round(Number(digits) * scale);
	return Number.isSafeInteger(value) ? value : undefined;
}

/** Parses `0.1` or `10%` into a ratio from 0 to 1. */
export function tryParseRatio(text: string): number | undefined {
	const match = ratioPattern.exec(normalise(text));
	if (!match) return undefined;
	const value = match[2] === "%" ? Number(match[1]) / 100 : Number(match[1]);
	return value >= 0 && value <= 1 ? value : undefined;
}

export function formatRatio(ratio: number): string {
	return String(ratio);
}

/** Parses `200ppm` or `-50ppm`. Accepts any safe integer. */
export function tryParsePpm(text: string): number | undefined {
	const match = ppmPattern.exec(normalise(text));
	if (!match) return undefined;
	const value = Number(match[2]) * (match[1] === "-" ? -1 : 1);
	return Number.isSafeInteger(value) ? value + 0 : undefined;
}

export const ppmPerPercent = 10_000;

/** Parses `200ppm`, `-50%` or `0.02%` into whole parts per million. */
export function tryParseDriftPpm(text: string): number | undefined {
	const match = signedPercentPattern.exec(normalise(text));
	return match ? Math.round(Number(match[1]) * ppmPerPercent) + 0 : tryParsePpm(text);
}

/** A clock must go forward, and no lab needs one that runs more than twice as fast. */
export const driftPpmMin = -999_999;
export const driftPpmMax = 1_000_000;

/** Parses `4x` or `0.5x` into thousandths: 4000, 500. */
export function tryParseFactorMilli(text: string): number | undefined {
	const match = factorPattern.exec(normalise(text));
	if (!match) return undefined;
	const milli = Math.round(Number(match[1]) * 1_000);
	return Number.isSafeInteger(milli) ? milli : undefined;
}

export function formatFactorMilli(milli: number): string {
	return `${milli / 1_000}x`;
}

/** Parses `100Mbit/s`; `unlimited` is 0. */
export function tryParseBitsPerSecond(text: string): number | undefined {
	if (text === "unlimited") return 0;
	const match = bitRatePattern.exec(normalise(text));
	return match ? applyUnit(match[1], match[2], bitScales) : undefined;
}

/** In the largest unit that divides the rate, so that nothing is rounded. */
export function formatBitsPerSecond(bitsPerSecond: number): string {
	if (bitsPerSecond === 0) return "unlimited";
	const [unit, scale] = bitScales.find(([, candidate]) => bitsPerSecond % candidate === 0) as readonly [string, number];
	return `${bitsPerSecond / scale}${unit}/s`;
}

/** Parses `512B`, `64kB` (decimal) or `64KiB` (binary), up to GB and GiB. */
export function tryParseBytes(text: string): number | undefined {
	const match = bytesPattern.exec(normalise(text));
	return match ? applyUnit(match[1], match[2], byteScales) : undefined;
}

/** Parses `200MB/s`; `unlimited` is 0. */
export function tryParseBytesPerSecond(text: string): number | undefined {
	if (text === "unlimited") return 0;
	const rate = normalise(text);
	return rate.endsWith("/s") ? tryParseBytes(rate.slice(0, -2)) : undefined;
}
