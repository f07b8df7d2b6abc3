/**
 * Parses numbers as students type them into an answer field, which may have a unit: `0,125`, `.125`, `1/8`, `two`,
 * `10 000`, `0.5 s`. Rejects ambiguous input. Pure.
 */
import { normaliseLine } from "../../../shared/text/typed-text.ts";
import { formatThousands } from "../../../shared/units.ts";

export interface TypedNumber {
	readonly value: number;
	/** The unit of `value`: the field's, or for a field without one the time unit or percent sign that was typed. */
	readonly unit: string;
	/**
	 * `1,234` and `1.234` are read in English notation. This is their value in locales that swap comma and point; null
	 * for other input.
	 */
	readonly alternative: number | null;
}

/** Input that cannot be read as one number. */
export interface NumberProblem {
	/** A message that asks the student to correct the input. */
	readonly problem: string;
}

const timeUnits: readonly (readonly [pattern: RegExp, us: number])[] = [
	[/^(us|μs|microseconds?)$/, 1],
	[/^(ms|msecs?|milliseconds?)$/, 1e3],
	[/^(s|secs?|seconds?)$/, 1e6],
	[/^(mins?|minutes?)$/, 60e6],
	[/^(h|hrs?|hours?)$/, 3_600e6],
	[/^(d|days?)$/, 86_400e6],
	[/^weeks?$/, 604_800e6],
];
const wordsBelowTwenty =
	"zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen".split(
		" ",
	);
const tensWords = "twenty thirty forty fifty sixty seventy eighty ninety".split(" ");
const multipliers = new Map(Object.entries({ hundred: 100, k: 1e3, thousand: 1e3, million: 1e6, billion: 1e9 }));
/** Words after a number that change its value, so they must not be treated as the counted noun. */
const quantityWordPattern =
	/^(dozen|half|halves|third|quarter|[a-z]+th|hundred|thousand|[a-z]+illion|mio|more|less|fewer|plus|minus|point|squared|[a-z]*(byte|bit|second|metre|meter)|month|year)s?$/;

const unreadableProblem: NumberProblem = { problem: "Type one number, such as 12 or 0.5." };

const normalise = (text: string): string =>
	normaliseLine(text)
		.replace(/(\d)(?=[¼-¾⅐-⅞])/u, "$1 ")
		.normalize("NFKC")
		.toLowerCase()
		.trim()
		.replaceAll(/\s+/g, " ");
const usPerUnit = (unit: string): number | undefined => timeUnits.find(([pattern]) => pattern.test(unit))?.[1];
const isPercent = (unit: string): boolean => /^(%|per ?cent)$/.test(unit);
const isTimeOrPercent = (unit: string): boolean => isPercent(unit) || usPerUnit(unit) !== undefined;
/** Whether the unit is a counted noun, such as `servers`. */
const isNoun = (unit: string): boolean =>
	/^\p{L}{3,}$/u.test(unit) &&
	!isTimeOrPercent(unit) &&
	!quantityWordPattern.test(unit) &&
	readNumberWords(unit) === null;
/** Removes binary rounding noise: 0.57 s is 570 ms, not 569.9999999999999. */
const trimFloatError = (value: number): number => Number(value.toPrecision(15));

/** A number parsed from the start of a text. */
interface NumberPrefix {
	readonly value: number;
	readonly alternative?: number;
	readonly isFraction?: boolean;
	/** The text after the number. */
	readonly rest: string;
}

function readNumberWords(text: string): NumberPrefix | null {
	const [first = "", second = ""] = text.split(/[ -]/);
	const rest = text.slice(first.length);
	if (first === "none") return { value: 0, rest };
	if (first === "half") return { value: 0.5, isFraction: true, rest: rest.replace(/^ an? /, "") };
	if (first === "a" && multipliers.has(second)) return { value: 1, rest };
	if (wordsBelowTwenty.includes(first)) return { value: wordsBelowTwenty.indexOf(first), rest };
	if (!tensWords.includes(first)) return null;
	const tens = 20 + 10 * tensWords.indexOf(first);
	const ones = wordsBelowTwenty.indexOf(second);
	return ones >= 1 && ones <= 9 ? { value: tens + ones, rest: rest.slice(second.length + 1) } : { value: tens, rest };
}

function readFraction(text: string): NumberPrefix | null {
	const [, whole = "0", numerator, denominator, rest = ""] =
		/^(?:(\d+) )?(0|[1-9]\d*) ?[/⁄] ?(\d+)(.*)$/.exec(text) ?? [];
	return numerator === undefined
		? null
		: { value: Number(whole) + Number(numerator) / Number(denominator), isFraction: true, rest };
}

function readDigits(text: string): NumberPrefix | null {
	const [, digits = "", exponent = "", rest = ""] = /^([\d.,'’ ]*\d)(e[+-]?\d{1,2})?(.*)$/.exec(text) ?? [];
	const decimal = Number(digits.replace(",", ".") + exponent);
	if (exponent === "" && /^[1-9]\d{0,2}[.,]\d{3}$/.test(digits)) {
		const thousands = Number(digits.replace(/[.,]/, ""));
		return digits.includes(",")
			? { value: thousands, alternative: decimal, rest }
			: { value: decimal, alternative: thousands, rest };
	}
	if (/^\d*[.,]?\d+$/.test(digits)) return { value: decimal, rest };
	const [, grouped, , fraction = "0"] =
		/^([1-9]\d{0,2}([.,'’ ])\d{3}(?:\2\d{3})*)(?:(?!\2)[.,](\d+))?$/.exec(digits) ?? [];
	return grouped === undefined
		? null
		: { value: Number(`${grouped.replaceAll(/\D/g, "")}.${fraction}${exponent}`), rest };
}

/** The factor from the typed unit to the field's; null if the units are incompatible. */
function conversionFactor(typedUnit: string, fieldUnit: string): number | null {
	if (typedUnit === "" || typedUnit === fieldUnit || (isPercent(typedUnit) && isPercent(fieldUnit))) return 1;
	const typedUnitUs = usPerUnit(typedUnit);
	const fieldUnitUs = usPerUnit(fieldUnit);
	if (typedUnitUs !== undefined && fieldUnitUs !== undefined) return typedUnitUs / fieldUnitUs;
	if (fieldUnit === "") return isTimeOrPercent(typedUnit) || isNoun(typedUnit) ? 1 : null;
	return isNoun(typedUnit) && isNoun(fieldUnit) ? 1 : null;
}

/** Asks the student to choose between two readings of the input, and suggests an unambiguous spelling for each. */
export function ambiguityProblem(value: number, alternative: number): NumberProblem {
	const [decimal, integer] = Math.abs(value) < Math.abs(alternative) ? [value, alternative] : [alternative, value];
	// Three decimals would be ambiguous again.
	return { problem: `This can mean two numbers. Type ${integer} or ${String(decimal).replace(/\.\d{3}$/, "$&0")}.` };
}

/** @param unit the field's unit; a typed time is converted to it */
export function readTypedNumber(typed: string, unit: string): TypedNumber | NumberProblem {
	// Normalisation would turn 10² into 102.
	if (typed.length > 100 || /[²³¹⁰-₉]/u.test(typed)) return unreadableProblem;
	const [, sign = "", text = ""] =
		/^(?:(?:about|around|roughly|approx\.?|approximately|ca\.?|at|[~≈=]) ?)?([+−–-]|minus )? ?(.*?)\.?$/.exec(
			normalise(typed),
		) ?? [];
	const prefix = readFraction(text) ?? readDigits(text) ?? readNumberWords(text);
	if (prefix === null || !Number.isFinite(prefix.value)) return unreadableProblem;
	const fieldUnit = normalise(unit);
	const rest = prefix.rest.trim();
	const [word = ""] = rest.split(" ");
	const multiplier = rest === fieldUnit ? undefined : multipliers.get(word);
	const typedUnit = multiplier === undefined ? rest : rest.slice(word.length).trim();
	const factor = conversionFactor(typedUnit, fieldUnit);
	if (factor === null || (prefix.isFraction === true && isPercent(fieldUnit) && typedUnit === ""))
		return fieldUnit === "" || /\d/.test(typedUnit)
			? unreadableProblem
			: { problem: `Type one number. Its unit is “${unit}”.` };
	const { value, alternative } = prefix;
	// The UI never displays a time with a thousands separator or a count with three decimals, so such input may be in
	// another locale's notation.
	if (alternative !== undefined && (value > alternative ? isTimeOrPercent(typedUnit || fieldUnit) : isNoun(fieldUnit)))
		return ambiguityProblem(value, alternative);
	const scale = (sign === "" || sign === "+" ? 1 : -1) * (multiplier ?? 1) * factor;
	return {
		value: trimFloatError(value * scale),
		unit: fieldUnit === "" && isTimeOrPercent(typedUnit) ? typedUnit : unit,
		alternative: alternative === undefined ? null : trimFloatError(alternative * scale),
	};
}

/** Reads a value as Quorate prints it (`1,234`, `81%`, `1.2 s`), in the unit of a field. Null if it is not a number. */
export function readPrintedNumber(printed: string, unit: string): Omit<TypedNumber, "alternative"> | null {
	const [, digits, printedUnit = ""] = /^([+-]?\d[\d,]*(?:\.\d+)?) ?(.*)$/.exec(printed) ?? [];
	if (digits === undefined) return null;
	return {
		value: trimFloatError(
			Number(digits.replaceAll(",", "")) * (conversionFactor(normalise(printedUnit), normalise(unit)) ?? 1),
		),
		unit: unit || printedUnit,
	};
}

export function formatNumberWithUnit(
	{ value, unit }: Omit<TypedNumber, "alternative">,
	{ groupsDigits = false } = {},
): string {
	// The reading of a typed number must be unambiguous, and a time is never displayed with a separator.
	const isGrouped = groupsDigits && Number.isInteger(value) && !isTimeOrPercent(unit);
	return `${isGrouped ? formatThousands(value) : Number(value.toPrecision(12))}${unit === "" || unit === "%" ? "" : " "}${unit}`;
}
