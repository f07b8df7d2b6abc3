/** Reads a class list from a CSV file or an Excel workbook, for the window and the command line. */

import { QuorateError } from "../../../shared/errors.ts";
import { recogniseFile, refuseOtherKind } from "../../../shared/text/file-kind.ts";
import {
	type ClassList,
	hasListedStudents,
	type ListOwner,
	namesIn,
	readClassList,
} from "../../../teaching/marking/class-list.ts";
import { readBytes } from "../../files/text-file.ts";
import { encodingWarnings } from "./table-encoding.ts";
import { decodeTable, tableBytesMax } from "./tables.ts";
import { readWorkbook } from "./workbook.ts";

const zipSignature = "PK\u0003\u0004";
/** Formats that teachers take for a table that Quorate can read, by their first bytes. */
const otherFormats: readonly (readonly [start: RegExp, description: string])[] = [
	[/^\xd0\xcf.\xe0/, "has the old format of Excel (.xls), or a password"],
	[/^PK.*opendocument\.spreadsheet/s, "is an OpenDocument spreadsheet (.ods)"],
	[/^(\xef\xbb\xbf)?\s*<[!?a-z]/i, "is a web page or XML, even if a spreadsheet opens it"],
	[/^%PDF/, "is a PDF document"],
];
const signatureBytes = 100;

async function readWorkbookList(bytes: Uint8Array, fileName: string, owner?: ListOwner): Promise<ClassList> {
	const sheets = await readWorkbook(bytes, fileName);
	const [first = sheets[0] ?? { name: "", table: [] }, ...others] = sheets.filter(({ table }) =>
		hasListedStudents(table),
	);
	const list = readClassList(first.table, owner);
	const sheetNotes = sheets.length === 1 ? [] : [`Sheet used: “${first.name}”.`];
	if (others.length > 0)
		sheetNotes.push(`Left out: the students in ${others.map(({ name }) => `“${name}”`).join(", ")}.`);
	return { ...list, notes: [...list.notes, ...sheetNotes] };
}

export interface ClassListFile extends ClassList {
	readonly warnings: readonly string[];
}

/**
 * Recognises the format by content.
 * @throws QuorateError `usage`, `lab-invalid`
 */
export async function parseClassList(bytes: Uint8Array, fileName: string, owner?: ListOwner): Promise<ClassListFile> {
	const start = Buffer.from(bytes.subarray(0, signatureBytes)).toString("latin1");
	const [, description] = otherFormats.find(([pattern]) => pattern.test(start)) ?? [];
	if (description !== undefined)
		throw new QuorateError("usage", `${fileName} ${description}`, {
			advice: "Save the list as .xlsx or CSV, without a password.",
		});
	refuseOtherKind(recogniseFile(bytes), { fileName, expected: "list" });
	if (start.startsWith(zipSignature)) return { ...(await readWorkbookList(bytes, fileName, owner)), warnings: [] };
	const file = decodeTable(bytes, fileName);
	const list = readClassList(file.table, owner);
	return { ...list, warnings: encodingWarnings(file, namesIn(list)) };
}

/** @throws QuorateError `usage`, `lab-invalid`, `lab-not-found` */
export const readClassListFile = (path: string): Promise<ClassListFile> =>
	parseClassList(readBytes(path, { fileName: path, bytesMax: tableBytesMax }), path);
