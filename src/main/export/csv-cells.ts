/**
 * CSV cell escaping: RFC 4180 quoting, and an apostrophe before text that a spreadsheet would evaluate as a formula.
 *
 * @source RFC 4180; OWASP, CSV Injection
 */

export const formulaStart = /^[=+\-@'\t\r\n＝＋－＠]/u;
/** A formula character after a semicolon, tab or line break, ignoring quotes in between. */
const formulaWithin = /([;\t\r\n]"*)(?='*[=+\-@＝＋－＠])/gu;
const formulaInJson = /(?<=;)[=+\-@＝＋－＠]/gu;

/** @param isText whether spreadsheets treat the value as plain text without a leading apostrophe */
export function escapeFormulas(value: string, isText: (value: string) => boolean): string {
	return `${isText(value) ? "" : "'"}${value.replace(formulaWithin, "$1'")}`;
}

/**
 * Uses `\u` escapes, which keep the JSON value intact. JSON has no raw tabs or line breaks, so only semicolons matter.
 */
export function escapeJsonFormulas(value: string): string {
	return value.replace(formulaInJson, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

export function quoted(value: string): string {
	return `"${value.replaceAll('"', '""')}"`;
}

/** Also quotes semicolons and tabs, for readers that split on several separators. */
export function quoteIfNeeded(value: string): string {
	return /[",;\t\r\n]/.test(value) ? quoted(value) : value;
}

/** A text cell of a comma-separated file, which no spreadsheet evaluates. */
export const csvTextCell = (value: string): string =>
	quoteIfNeeded(escapeFormulas(value, (text) => !formulaStart.test(text)));
