/** Builds Excel workbooks for tests of class lists. */
import { strToU8, zipSync } from "fflate/browser";

/** A minimal workbook. Each sheet is given as the XML of its rows. */
export function buildWorkbook(sheets: { readonly [name: string]: string }): Uint8Array {
	const entries = Object.entries(sheets);
	const relationship = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
	const sheetList = entries.map(([name], index) => `<sheet name="${name}" sheetId="${index + 1}" r:id="s${index}"/>`);
	const targets = entries.map(
		(_, index) => `<Relationship Id="s${index}" Type="${relationship}/worksheet" Target="worksheets/${index}.xml"/>`,
	);
	const parts = [
		["xl/workbook.xml", `<workbook xmlns:r="${relationship}"><sheets>${sheetList.join("")}</sheets></workbook>`],
		["xl/_rels/workbook.xml.rels", `<Relationships>${targets.join("")}</Relationships>`],
		...entries.map(([, rows], index) => [
			`xl/worksheets/${index}.xml`,
			`<worksheet xmlns:r="${relationship}"><sheetData>${rows}</sheetData></worksheet>`,
		]),
	];
	return zipSync(Object.fromEntries(parts.map(([path, xml = ""]) => [path, strToU8(xml)])), { level: 1 });
}

export const textCell = (address: string, text: string): string =>
	`<c r="${address}" t="inlineStr"><is><t>${text}</t></is></c>`;
/** A heading, two students whose numbers have lost their zeros, and a total. */
export const listRows = `<row r="2">${textCell("A2", "Name")}${textCell("B2", "SID")}</row>
<row r="3">${textCell("A3", "Ana Ruiz")}<c r="B3"><v>41001</v></c></row>
<row r="4">${textCell("A4", "Ben Okoro")}<c r="B4"><v>4.1002E4</v></c></row>
<row r="5">${textCell("A5", "Total")}<c r="B5"><f>COUNT(B3:B4)</f><v>2</v></c></row>`;

/** Texts that a spreadsheet or a library may take for something else. */
export const awkwardTexts: readonly string[] = [
	"0501",
	"12345678901234567890",
	"1e3",
	"3/4",
	"TRUE",
	"=1+1",
	"@SUM(A1)",
	"'quoted",
	" <b>&amp; ",
	"bell\u0007\tand\nbreak",
	"_x0041_",
	"_x005F_x0041 _x005F_",
	"constructor",
	"__proto__",
	"Zoë 李 😀",
	"x".repeat(32_767),
];
