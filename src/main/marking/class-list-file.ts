/** Reads a class list from a CSV file or an Excel workbook, for the window and the command line. */

import { type ClassList, findClassList, noStudentsError, readClassList } from "../../application/marking/class-list.ts";
import { QuorateError } from "../../shared/errors.ts";
import { decodeText } from "../../shared/text/text-decoding.ts";
import { readBytes } from "../files/text-file.ts";
import { parseTable, tableBytesMax } from "./tables.ts";
import { readWorkbook } from "./workbook.ts";

const zipSignature = "504b0304";
/** The container of .xls files, and of workbooks with a password. */
const compoundFileSignature = "d0cf11e0";

async function readWorkbookList(bytes: Uint8Array, fileName: string): Promise<ClassList> {
	const sheets = await readWorkbook(bytes, fileName);
	const [first, ...others] = sheets.flatMap(({ name, table }) => {
		const classList = findClassList(table);
		return classList === null ? [] : { name, classList };
	});
	if (first === undefined) throw noStudentsError();
	const { roster, notes } = first.classList;
	const sheetNotes = sheets.length === 1 ? [] : [`Sheet used: “${first.name}”.`];
	if (others.length > 0)
		sheetNotes.push(`Left out: the students in ${others.map(({ name }) => `“${name}”`).join(", ")}.`);
	return { roster, notes: [...notes, ...sheetNotes] };
}

/**
 * Recognises the format by content.
 * @param content the file's bytes, or the text of a CSV file
 * @throws QuorateError `usage`, `lab-invalid`
 */
export async function parseClassList(content: Uint8Array | string, fileName: string): Promise<ClassList> {
	if (typeof content === "string") return readClassList(parseTable(content, fileName).table);
	const signature = Buffer.from(content.subarray(0, 4)).toString("hex");
	if (signature === compoundFileSignature)
		throw new QuorateError("usage", `${fileName} has the old format of Excel (.xls), or a password`, {
			advice: "Save it as .xlsx or CSV, without a password.",
		});
	if (signature === zipSignature) return readWorkbookList(content, fileName);
	return parseClassList(decodeText(content, fileName), fileName);
}

/** @throws QuorateError `usage`, `lab-invalid`, `lab-not-found` */
export const readClassListFile = (path: string): Promise<ClassList> =>
	parseClassList(readBytes(path, { fileName: path, bytesMax: tableBytesMax }), path);
