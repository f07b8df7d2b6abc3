/** Reads and compares student numbers that a spreadsheet has treated as quantities. Pure. */

const scientificPattern = /^(\d)(?:[.,](\d+))?E\+?(\d{1,2})$/;
/** What a failed lookup or an empty value leaves in a cell. */
const missingValuePattern = /^(#[A-Z/0]+[!?]?|n\/a|nan|null|-)$/i;

/**
 * Undoes a spreadsheet's formatting: `101.0`, `1.01E+02`, `'101` and `="101"` are all `101`.
 * @returns null if digits are lost, as in `4.1E+07`
 */
export function readListedNumber(cell: string): string | null {
	if (missingValuePattern.test(cell)) return "";
	const text = cell.replace(/^="(.*)"$|^'(.*)$/, "$1$2");
	const [, firstDigit, fraction = "", exponent] = scientificPattern.exec(text) ?? [];
	// Without a point or a sign, `1E5` can be a code that contains a letter.
	if (firstDigit === undefined || !/[.,+]/.test(text)) return text.replace(/^(\d+)[.,]00?$/, "$1");
	const digitCount = Number(exponent);
	if (fraction.length < digitCount) return null;
	return /^0*$/.test(fraction.slice(digitCount)) ? firstDigit + fraction.slice(0, digitCount) : text;
}

/** Without thousands separators, and with ASCII digits. */
export function withoutGrouping(number: string): string {
	const text = number.normalize("NFKC");
	return /^\d{1,3}([,.'’\s]\d{3})+$/.test(text) ? text.replaceAll(/\D/g, "") : text;
}

/** The number without leading zeros and thousands separators. Different students can have the same key. */
export const numberKey = (number: string): string => withoutGrouping(number).replace(/^0+(?=\d+$)/, "");

/** Whether the numbers are equal, or one is the other without its zeros. `041` and `0041` are different numbers. */
export function numbersAgree(first: string, second: string): boolean {
	const [a, b] = [withoutGrouping(first), withoutGrouping(second)];
	return a === b || a === numberKey(b) || b === numberKey(a);
}
