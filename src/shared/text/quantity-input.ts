/** A quantity as a form shows it: an amount that is typed, and a unit that is selected. Pure. */
import { tryParseRatio } from "./quantities.ts";
import { normaliseNumber, normaliseQuantity } from "./typed-text.ts";

export type QuantityKind = "number" | "duration" | "ratio" | "bytes" | "bitRate" | "byteRate" | "drift";

/** `usual` applies while neither the value nor its default has a unit. */
export const quantityUnits: {
	readonly [kind in QuantityKind]: { readonly units: readonly string[]; readonly usual: string };
} = {
	number: { units: [], usual: "" },
	duration: { units: ["us", "ms", "s", "min", "h", "d"], usual: "ms" },
	ratio: { units: ["%"], usual: "%" },
	bytes: { units: ["B", "kB", "KiB", "MB", "MiB", "GB", "GiB"], usual: "KiB" },
	bitRate: { units: ["bit/s", "kbit/s", "Mbit/s", "Gbit/s"], usual: "Mbit/s" },
	byteRate: { units: ["B/s", "kB/s", "KiB/s", "MB/s", "MiB/s", "GB/s", "GiB/s"], usual: "MB/s" },
	drift: { units: ["ppm"], usual: "ppm" },
};

export interface QuantityInput {
	readonly amount: string;
	readonly unit: string;
}

/** Hides the rounding error of the multiplication: 0.07 is 7, not 7.000000000000001. */
const percentDigits = 14;

export const toPercent = (ratio: number): number => Number((ratio * 100).toPrecision(percentDigits));

/** A text that is no such quantity, such as `off` or a parameter reference, becomes the amount and has no unit. */
export function splitQuantity(text: string, kind: QuantityKind): QuantityInput {
	const ratio = kind === "ratio" ? tryParseRatio(text) : undefined;
	if (ratio !== undefined) return { amount: String(toPercent(ratio)), unit: "%" };
	const [, amount = "", unit = ""] = /^([+-]?[\d.]+)(.+)$/.exec(normaliseQuantity(normaliseNumber(text.trim()))) ?? [];
	return quantityUnits[kind].units.includes(unit) ? { amount, unit } : { amount: text, unit: "" };
}

/** An amount that is more than a number, such as `200ms`, stands for itself. */
export function joinQuantity({ amount, unit }: QuantityInput): string {
	const number = normaliseNumber(amount.trim());
	return unit !== "" && /^[+-]?\d[\d.,]*(e[+-]?\d+)?$/.test(number) ? `${number}${unit}` : amount;
}
