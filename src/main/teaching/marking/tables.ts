/**
 * Reads and writes CSV in the dialects of spreadsheets and learning platforms, and escapes cells against formula
 * injection.
 */
import { parse } from "csv-parse/sync";
import { QuorateError } from "../../../shared/errors.ts";
import { pluralise } from "../../../shared/plural.ts";
import { recogniseFile, refuseOtherKind } from "../../../shared/text/file-kind.ts";
import { decodeTextFile, type TextEncoding } from "../../../shared/text/text-decoding.ts";
import type { Table } from "../../../teaching/marking/platform-tables.ts";
import { escapeFormulas, formulaStart, quoteIfNeeded } from "../../export/csv-cells.ts";
import { readBytes } from "../../files/text-file.ts";

export const tableBytesMax = 67_108_864;
/** For a class list or gradebook. Leaves room for titles, totals and repeated students. */
export const listRowsMax = 100_000;
const cellsMax = 8_000_000;
/** Spreadsheets need it to recognise UTF-8. */
export const byteOrderMark = "\ufeff";

export interface CsvTable {
	readonly table: Table;
	readonly separator: string;
}

/** The most frequent separator in the first line that has several, outside of quotes. */
function detectSeparator(text: string): string {
	const lines = text
		.slice(0, 65_536)
		.replaceAll(/"[^"]*"/g, "")
		.split(/[\r\n]+/, 10);
	const line =
		lines.find((candidate) => candidate.split(/[,;\t]/).length > 3) ??
		lines.find((candidate) => /[,;\t]/.test(candidate)) ??
		"";
	return [",", ";", "\t"].reduce((best, separator) =>
		line.split(separator).length > line.split(best).length ? separator : best,
	);
}

interface TableLimits {
	readonly fileName: string;
	readonly rowsMax: number;
}

/**
 * Counts rows and cells without allocating them, because the parser needs some hundred bytes for each.
 * @returns the text without its trailing rows of empty cells, of which a spreadsheet can save a million
 * @throws QuorateError `usage`
 */
function checkTableSize(text: string, separator: string, { fileName, rowsMax }: TableLimits): string {
	const tooLarge = (limit: string): QuorateError =>
		new QuorateError("usage", `${fileName} is too large: the limit is ${limit}`, {
			advice: "Save only the rows and columns of this class.",
		});
	let rowCount = 0;
	let separatorCount = 0;
	let rowStart = 0;
	let end = 0;
	let isQuoted = false;
	let hasContent = false;
	for (let index = 0; index <= text.length; index++) {
		const character = text[index];
		if (character === '"') isQuoted = !isQuoted;
		if (index < text.length && (isQuoted || (character !== "\n" && character !== "\r"))) {
			if (character === separator && !isQuoted) separatorCount++;
			else hasContent = true;
			continue;
		}
		if (index > rowStart) rowCount++;
		rowStart = index + 1;
		if (!hasContent) continue;
		if (rowCount > rowsMax) throw tooLarge(pluralise(rowsMax, "row"));
		if (separatorCount + rowCount > cellsMax) throw tooLarge(pluralise(cellsMax, "cell"));
		end = index;
		hasContent = false;
	}
	return text.slice(0, end);
}

/** @throws QuorateError `usage` */
export function parseTable(text: string, fileName: string, rowsMax = listRowsMax): CsvTable {
	const [separatorLine = "", declaredSeparator] = /^\ufeff?sep=([,;\t])\r?\n/.exec(text) ?? [];
	const separator = declaredSeparator ?? detectSeparator(text);
	const body = checkTableSize(text.slice(separatorLine.length), separator, { fileName, rowsMax });
	// Leading spaces belong to a cell, unless the heading row has one after every separator.
	const [, ...headings] = (body.split(/[\r\n]/, 1)[0] ?? "").split(separator);
	const ltrim = separator !== "\t" && headings.length > 1 && headings.every((heading) => heading.startsWith(" "));
	try {
		const options = {
			delimiter: separator,
			record_delimiter: ["\r\n", "\n", "\r"],
			bom: true,
			ltrim,
			relax_column_count: true,
			skip_empty_lines: true,
		};
		return { table: parse(body, options) as Table, separator };
	} catch (error) {
		// With these options, the parser rejects only quotation marks.
		const { lines } = error as { readonly lines?: number };
		const place = lines === undefined ? "" : `, near line ${lines}`;
		throw new QuorateError("usage", `${fileName} is no table: a quotation mark is misplaced or missing${place}`, {
			cause: error,
			advice: "Save it as CSV with a spreadsheet.",
		});
	}
}

/** Pass it to `encodingWarnings`, and show those. */
export interface TableFile extends CsvTable {
	readonly fileName: string;
	readonly encoding: TextEncoding;
}

/** @throws QuorateError `usage`, `lab-invalid` */
export function decodeTable(bytes: Uint8Array, fileName: string, rowsMax = listRowsMax): TableFile {
	refuseOtherKind(recogniseFile(bytes), { fileName, expected: "list" });
	const { text, encoding } = decodeTextFile(bytes, fileName);
	return { ...parseTable(text, fileName, rowsMax), fileName, encoding };
}

/** @throws QuorateError `usage`, `lab-invalid`, `lab-not-found` */
export const readTable = (path: string, rowsMax = listRowsMax): TableFile =>
	decodeTable(readBytes(path, { fileName: path, bytesMax: tableBytesMax, expected: "list" }), path, rowsMax);

const isNumberOrDash = (cell: string): boolean => /^(-|-?\d+([.,]\d+)?)$/.test(cell);

/** Escapes formulas with an apostrophe, but leaves numbers such as `-1` as they are. */
export const escapeFormulaCell = (cell: string): string =>
	isNumberOrDash(cell) ? cell : escapeFormulas(cell, (text) => !formulaStart.test(text));

const booleanWord =
	/^\s*(true|false|wahr|falsch|vrai|faux|verdadero|verdadeiro|vero|falso|waar|onwaar|sant|falskt|prawda|fałsz)\s*$/i;

/**
 * Digits with at most one word can be a number, an amount, a date or a time in some locale: `(5)`, `50 €`, `12 Mai`,
 * `3 pm`.
 */
const looksLikeValue = (text: string): boolean =>
	booleanWord.test(text) || (/\d/.test(text) && (text.match(/\p{L}+/gu)?.length ?? 0) <= 1);

/** Escapes formulas, and also text that a spreadsheet would convert to a value and save in another spelling. */
export const escapeTextCell = (cell: string): string =>
	escapeFormulas(cell, (text) => !formulaStart.test(text) && !looksLikeValue(text));

/** For columns that the teacher added: plain numbers stay numbers, so that they can be sorted and summed. */
export const escapeCustomCell = (cell: string): string =>
	/^(-|-?(0|[1-9]\d{0,14})([.,]\d?[1-9])?)$/.test(cell) ? cell : escapeTextCell(cell);

/**
 * Removes the apostrophes that the escape functions above added. Any other apostrophe was typed by the teacher and
 * stays.
 */
export function unescapeCell(cell: string): string {
	const unescaped = cell.replaceAll(/([;\t\r\n]"*)'(?='*[=+\-@＝＋－＠])/gu, "$1");
	return unescaped.startsWith("'") && escapeTextCell(unescaped.slice(1)).startsWith("'")
		? unescaped.slice(1)
		: unescaped;
}

/**
 * For cells that a platform imports and displays: escapes with a space, which is invisible there, unlike an apostrophe.
 */
export const escapePlatformCell = (cell: string): string =>
	isNumberOrDash(cell) ? cell : cell.replaceAll(/^(?=[=+\-@＝＋－＠\t\r])|(?<=[;\t\r\n])(?="*=)/gu, " ");

/** Formats a table as RFC 4180 CSV. */
export function formatCsvTable(
	{ table, separator }: CsvTable,
	escapeCell: (cell: string, column: number) => string = escapeFormulaCell,
): string {
	return table
		.map((row) => `${row.map((cell, column) => quoteIfNeeded(escapeCell(cell, column))).join(separator)}\r\n`)
		.join("");
}
