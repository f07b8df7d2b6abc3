// Also runs under Wine.
import { zipSync } from "fflate/browser";
import { expect, test } from "vitest";
import { parseClassList } from "../../../src/main/teaching/marking/class-list-file.ts";
import { formatCsvTable, parseTable } from "../../../src/main/teaching/marking/tables.ts";
import { stableHash } from "../../../src/teaching/lesson/shuffle.ts";
import { buildHandIn, Course } from "./course.ts";

/** The parser would refuse the second row, so an error about the size shows that it never ran. */
const longTable = (rows: number): string => `name,number\n"a"b,1\n${"a,1\n".repeat(rows)}`;

test("a class list, a gradebook and texts.csv with too many rows are refused before they are parsed", async () => {
	const course = new Course({ "a.quorate": buildHandIn("Student 1") });
	const path = course.write("long.csv", longTable(100_000));
	await expect(course.mark({ roster: path })).rejects.toThrow("the limit is 100,000 rows");
	await expect(course.mark({ for: "moodle", fill: path })).rejects.toThrow("the limit is 100,000 rows");
	course.write("marks/texts.csv", longTable(500_000));
	await expect(course.mark()).rejects.toThrow("the limit is 500,000 rows");
});

test("one row with too many cells is refused", () => {
	expect(() => parseTable(`a${",".repeat(8_000_000)}`, "list")).toThrow("8,000,000 cells");
});

test("a workbook with too many rows is refused before it is parsed", async () => {
	const sheet = Buffer.from(`<sheetData>${"<row><c><v>1</v></c></row>".repeat(100_001)}`);
	const workbook = zipSync({ "xl/workbook.xml": Buffer.from("x"), "xl/worksheets/sheet1.xml": sheet });
	await expect(parseClassList(workbook, "list")).rejects.toThrow("more than 100,000 rows");
});

test("the limit counts the rows of random tables exactly, and ignores empty rows at the end", () => {
	const pieces = ["a", ",", '"', "\n", "\r\n", ""];
	for (let seed = 0; seed < 200; seed++) {
		const cell = (place: string): string =>
			[1, 2, 3].map((part) => pieces[stableHash(`${seed} ${place} ${part}`) % pieces.length]).join("");
		const table = Array.from({ length: 1 + (seed % 7) }, (_, row) => [cell(`${row}a`), "x", cell(`${row}b`)]);
		const text = `${formatCsvTable({ table, separator: "," }, String)}${",,\n".repeat(seed % 3)}`;
		expect(parseTable(text, "list", table.length).table, `seed ${seed}`).toEqual(table);
		expect(() => parseTable(text, "list", table.length - 1), `seed ${seed}`).toThrow("too large");
	}
});
