/** Reads and compares student numbers that a spreadsheet has treated as quantities. Pure. */

/** Spreadsheets keep 15 digits, so a larger exponent is not an exact number. */
const scientificPattern = /^(\d)(?:[.,](\d+))?E\+?(\d{1,2})$/;

/**
 * Undoes a spreadsheet's formatting: `101.0`, `1.01E+02`, `'101` and `="101"` are all `101`.
 * @returns null if digits are lost, as in `4.1E+07`
 */
export function readListedNumber(cell: string): string | null {
	const text = cell.replace(/^="(.*)"$|^'(.*)$/, "$1$2");
	const [, firstDigit, fraction = "", exponent] = scientificPattern.exec(text) ?? [];
	// Without a point or a sign, `1E5` can be a code that contains a letter.
	if (firstDigit === undefined || !/[.,+]/.test(text)) return text.replace(/^(\d+)[.,]00?$/, "$1");
	const digitCount = Number(exponent);
	if (fraction.length < digitCount) return null;
	return /^0*$/.test(fraction.slice(digitCount)) ? firstDigit + fraction.slice(0, digitCount) : text;
}

const withoutGrouping = (number: string): string =>
	/^\d{1,3}([,.'’\s]\d{3})+$/.test(number) ? number.replaceAll(/\D/g, "") : number;

/** The number without leading zeros and thousands separators. Different students can have the same key. */
export const numberKey = (number: string): string => withoutGrouping(number).replace(/^0+(?=\d+$)/, "");

/** Whether the numbers are equal, or one is the other without its zeros. `041` and `0041` are different numbers. */
export function numbersAgree(first: string, second: string): boolean {
	const [a, b] = [withoutGrouping(first), withoutGrouping(second)];
	return a === b || a === numberKey(b) || b === numberKey(a);
}
