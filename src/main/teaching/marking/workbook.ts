/** Reads and writes Excel workbooks (.xlsx). A file to read is untrusted, so its size is limited. */
import { buffer } from "node:stream/consumers";
import { strFromU8, strToU8, unzipSync, zipSync } from "fflate/browser";
import readXlsxFile from "read-excel-file/universal";
import yauzl from "yauzl";
import { QuorateError } from "../../../shared/errors.ts";
import { checkFileSize } from "../../../shared/text/text-decoding.ts";
import { formatThousands } from "../../../shared/units.ts";
import type { TypedTable } from "../../../teaching/marking/gradebooks.ts";
import type { Table } from "../../../teaching/marking/platform-tables.ts";
import { markingLimits } from "../../../teaching/marking/records.ts";
import { listRowsMax } from "./tables.ts";

const workbookLimits = {
	bytes: markingLimits.windowFileBytes,
	unpackedBytes: 32_000_000,
	parts: 1_000,
	/** Rows times columns of all sheets, including the empty cells before the last one. */
	cells: 4_000_000,
} as const;

export interface Sheet {
	readonly name: string;
	readonly table: Table;
}

type Parts = Record<string, Buffer>;

const advice = "Save only the class list as .xlsx or CSV.";
const tooLarge = (fileName: string, problem: string): QuorateError =>
	new QuorateError("usage", `${fileName} is too large: ${problem}`, { advice });

/** The library unpacks without limits. yauzl stops as soon as an entry exceeds its declared size. */
async function unpackXmlParts(bytes: Uint8Array, fileName: string): Promise<Parts> {
	const zip = await yauzl.fromBufferPromise(Buffer.from(bytes), { lazyEntries: true, validateEntrySizes: true });
	if (zip.entryCount > workbookLimits.parts)
		throw tooLarge(fileName, `it has more than ${formatThousands(workbookLimits.parts)} parts`);
	const parts: Parts = {};
	let unpackedBytes = 0;
	for await (const entry of zip.eachEntry()) {
		if (!/\.xml(\.rels)?$/.test(entry.fileName)) continue;
		unpackedBytes += entry.uncompressedSize;
		if (unpackedBytes > workbookLimits.unpackedBytes)
			throw tooLarge(fileName, `it unpacks to more than ${formatThousands(workbookLimits.unpackedBytes)} bytes`);
		parts[entry.fileName] = await buffer(await zip.openReadStreamPromise(entry));
	}
	return parts;
}

const columnNumber = (letters: string): number =>
	[...letters].reduce((number, letter) => number * 26 + letter.charCodeAt(0) - "A".charCodeAt(0) + 1, 0);

/**
 * The library fills the rectangle up to the last cell, so one far cell in a tiny file would exhaust the memory. The
 * attribute `r` has the address of a row (`7`) or a cell (`B7`); `xmlns:r` has a URL.
 */
function countCells(xml: string): number {
	if (!xml.includes("sheetData")) return 0;
	let lastRow = 0;
	let rows = 0;
	let columns = 0;
	for (const [, address = ""] of xml.matchAll(/[\s:"']r\s*=\s*["'](?!http)([^"']*)/g)) {
		const [, letters, row] = /^([A-Z]*)(\d+)$/.exec(address) ?? [];
		if (letters === undefined) throw new Error("a cell has an invalid address");
		lastRow = Math.max(lastRow, Number(row));
		if (letters === "") continue;
		rows = lastRow;
		columns = Math.max(columns, columnNumber(letters));
	}
	return Math.max(lastRow, rows * columns);
}

const countFilledRows = (xml: string): number =>
	xml.split(/<\/(?:\w+:)?row>/).filter((row) => /<\/(?:\w+:)?(?:v|is)>/.test(row)).length;

const cellText = (value: unknown): string => (value instanceof Date ? value.toISOString() : String(value ?? ""));

/** @throws QuorateError `usage`, `lab-invalid` */
export async function readWorkbook(bytes: Uint8Array, fileName: string): Promise<readonly Sheet[]> {
	checkFileSize(bytes.length, { fileName, bytesMax: workbookLimits.bytes });
	try {
		const parts = await unpackXmlParts(bytes, fileName);
		if (!("xl/workbook.xml" in parts)) throw new Error("it has another format");
		const cellCount = Object.values(parts).reduce((sum, part) => sum + countCells(part.toString()), 0);
		if (cellCount > workbookLimits.cells)
			throw tooLarge(fileName, `its sheets span more than ${formatThousands(workbookLimits.cells)} cells`);
		if (Object.values(parts).reduce((sum, part) => sum + countFilledRows(part.toString()), 0) > listRowsMax)
			throw tooLarge(fileName, `its sheets have more than ${formatThousands(listRowsMax)} rows`);
		const sheets = await readXlsxFile(new Blob([zipSync(parts, { level: 0 })]));
		return sheets.map(({ sheet, data }) => ({ name: sheet, table: data.map((row) => row.map(cellText)) }));
	} catch (error) {
		if (error instanceof QuorateError) throw error;
		throw new QuorateError(
			"usage",
			`${fileName} cannot be read as an Excel workbook: it is damaged, or has another format`,
			{
				advice,
				cause: error,
			},
		);
	}
}

/** Excel calls a workbook with a longer cell damaged. */
const cellCharsMax = 32_767;
const columnChars = { min: 6, max: 40 } as const;

const escapeCharacter = (character: string): string =>
	`_x${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0")}_`;

/**
 * The library drops control characters and U+FFFD. The former are escaped; LibreOffice would not decode the latter.
 * @source ECMA-376 part 1, 22.9.2.19 (ST_Xstring)
 */
function toCellText(text: string): string {
	const fitting = text.length <= cellCharsMax ? text : `${text.slice(0, cellCharsMax - 1)}…`;
	return fitting
		.toWellFormed()
		.replaceAll("\ufffd", "?")
		.replaceAll(/[^\P{Cc}\t\n]|_(?=x[\da-f]{4})/giu, escapeCharacter);
}

const textsPart = "xl/sharedStrings.xml";

/** The library escapes the escapes of `toCellText` again, and has no option against it. */
function unescapeOnce(workbook: Uint8Array): Uint8Array {
	const parts = unzipSync(workbook);
	const texts = strFromU8(parts[textsPart] as Uint8Array).replaceAll("_x005F_x", "_x");
	return zipSync({ ...parts, [textsPart]: strToU8(texts) });
}

/** One sheet, whose first row has the headings. Text has the format "Text", so it also stays text when it is edited. */
export async function formatWorkbook(table: TypedTable, sheet: string): Promise<Uint8Array> {
	const { default: writeXlsxFile } = await import("write-excel-file/universal-single-thread");
	const rows = table.map((row, index) =>
		row.map((cell) => {
			if (typeof cell === "number") return cell;
			const style = index === 0 && ({ fontWeight: "bold" } as const);
			return cell === "" ? null : { value: toCellText(cell), format: "@", ...style };
		}),
	);
	const columns = (table[0] ?? []).map((_, column) => {
		const longest = table.reduce((chars, row) => Math.max(chars, String(row[column]).length), 0);
		return { width: Math.min(columnChars.max, Math.max(columnChars.min, longest + 2)) };
	});
	const workbook = await writeXlsxFile(rows, { sheet, columns, stickyRowsCount: 1 }).toArrayBuffer();
	return unescapeOnce(new Uint8Array(workbook));
}
