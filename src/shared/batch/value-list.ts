/**
 * Parses the values that a sweep tries for one parameter: a comma-separated list of values and ranges, such as `3..9`,
 * `100ms..1s:300ms` or `1,2,10..50 step 10`. Ranges are counted without being expanded. Pure.
 */
import { QuorateError } from "../errors.ts";
import type { ParameterDescription } from "../lab/describe.ts";
import { isAmbiguousNumber, normaliseLine, normaliseQuantity } from "../text/typed-text.ts";
import { formatDurationUs, tryParseDurationUs } from "../units.ts";

export interface ValueList {
	readonly count: bigint;
	/** The values as `--set` accepts them, not yet validated. Check `count` first. */
	expand(): readonly string[];
}

export class InvalidRangeError extends QuorateError {
	/** Completes "The range", such as "needs a step". */
	readonly problem: string;

	constructor({ range, name, problem, example }: Record<"range" | "name" | "problem" | "example", string>) {
		super("usage", `The range ${range} of ${name} ${problem}`, {
			advice: `Write FIRST..LAST or FIRST..LAST:STEP, such as ${example}.`,
		});
		this.problem = problem;
	}
}

/** Ranges of numbers are computed in fixed point, so that `0.1..0.3:0.1` ends at exactly 0.3. */
const fractionDigits = 12;

function toFixedPoint(text: string): bigint | undefined {
	const [, sign, whole, fraction = "", percent] = /^([+-]?)(\d{1,15})(?:\.(\d{1,10}))?(%?)$/.exec(text) ?? [];
	if (whole === undefined || isAmbiguousNumber(text)) return undefined;
	return BigInt(`${sign}${whole}${fraction.padEnd(percent === "" ? fractionDigits : fractionDigits - 2, "0")}`);
}

function toMicroseconds(text: string): bigint | undefined {
	const us = tryParseDurationUs(text);
	return us === undefined ? undefined : BigInt(us);
}

const numberScale = {
	read: toFixedPoint,
	write: (value: bigint): string => String(Number(`${value}e-${fractionDigits}`)),
	example: "3..9 or 10..50:10",
};
const durationScale = {
	read: toMicroseconds,
	write: (value: bigint): string => formatDurationUs(Number(value)),
	example: "1s..5s or 100ms..1s:300ms",
};

const unitOf = (text: string): string => /[a-z%]*$/.exec(text)?.[0] ?? "";

function parseRange(parameter: ParameterDescription, text: string): ValueList {
	const { read, write, example } = parameter.type === "duration" ? durationScale : numberScale;
	const invalid = (problem: string): QuorateError =>
		new InvalidRangeError({ range: text, name: parameter.name, problem, example });
	const [bounds = "", ...steps] = text.split(/:|\bstep\b/);
	const ends = bounds.split("..");
	const [firstText = "", lastText = "", stepText] = [...ends, ...steps].map((word) => normaliseQuantity(word.trim()));
	const first = read(firstText);
	const last = read(lastText);
	const step = read(stepText ?? `1${unitOf(lastText)}`);
	const isRatio = parameter.type === "number" && parameter.max <= 1;
	// `3...9` would otherwise read as 3 to .9.
	const isMalformed = ends.length !== 2 || steps.length > 1 || text.includes("...") || (text.includes("%") && !isRatio);
	if (isMalformed || first === undefined || last === undefined || step === undefined) throw invalid("is not valid");
	if (stepText === undefined && (unitOf(firstText) !== unitOf(lastText) || `${firstText} ${lastText}`.includes(".")))
		throw invalid("needs a step");
	if (step <= 0n) throw invalid("needs a step above zero");
	if (last < first) throw invalid("ends before it begins");
	const count = (last - first) / step + 1n;
	return {
		count,
		expand: () => Array.from({ length: Number(count) }, (_, index) => write(first + BigInt(index) * step)),
	};
}

const single = (text: string): ValueList => ({ count: 1n, expand: () => [text] });

/** @throws QuorateError `usage` */
export function parseValueList(parameter: ParameterDescription, input: string): ValueList {
	const text = normaliseLine(input).trim();
	if (parameter.type === "choice" && parameter.choices.includes(text)) return single(text);
	const isNumeric = parameter.type !== "choice" && parameter.type !== "boolean";
	if (isNumeric && /\d,0\d/.test(text))
		throw new QuorateError("usage", `In ${parameter.name}=${text}, the comma separates two values`, {
			advice: "Write numbers without commas: 1000, 0.05.",
		});
	const items = text
		.split(",")
		.map((item) => (isNumeric && item.includes("..") ? parseRange(parameter, item.trim()) : single(item.trim())));
	return {
		count: items.reduce((sum, { count }) => sum + count, 0n),
		expand: () => items.flatMap((item) => item.expand()),
	};
}
