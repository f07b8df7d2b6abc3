// Also runs under Wine.
import { existsSync, readFileSync } from "node:fs";
import { zipSync } from "fflate/browser";
import readXlsxFile from "read-excel-file/node";
import { expect, test } from "vitest";
import { formatWorkbook } from "../../../src/main/teaching/marking/workbook.ts";
import { buildHandIn, Course, moodlePath, pool } from "./course.ts";
import { awkwardTexts } from "./workbooks.ts";

const noReplay = { ...pool, run: () => expect.unreachable("a hand-in was replayed") };

async function readSheet(bytes: Uint8Array): Promise<readonly (readonly unknown[])[]> {
	const [sheet] = await readXlsxFile(Buffer.from(bytes), { trim: false });
	return sheet?.data ?? [];
}

test("--out marks.xlsx writes a workbook with the values of the CSV file; only points are numbers", async () => {
	const course = new Course({ a: buildHandIn("Mira Holt", {}, "0501"), b: buildHandIn("Tom Vance", {}, "502") });
	await course.mark({ set: ["Mira Holt:one-link/why=1.5"] });
	await course.mark({ out: "marks.XLSX" });
	const [header, ...rows] = await readSheet(readFileSync(course.file("marks.XLSX")));
	expect(header).toEqual(Object.keys(course.rows()[0] ?? {}));
	expect(rows.map((row) => row.map((cell) => String(cell ?? "")))).toEqual(course.rows().map(Object.values));
	expect(rows.map((row) => row.slice(0, 11))).toEqual([
		["Mira Holt", "0501", 5.5, 10, 0, null, null, 2, null, 1.5, 2],
		["Tom Vance", "502", 4, 10, 1, null, null, 2, null, "to mark", 2],
	]);
});

test("text stays text in a workbook, and is cut only at Excel's limit", async () => {
	const table = [...awkwardTexts, "a\r\nb\u0000", "y".repeat(40_000)].map((text) => [text]);
	expect(await readSheet(await formatWorkbook(table, "Marks"))).toEqual(table.with(-1, [`${"y".repeat(32_766)}…`]));
	expect(await readSheet(await formatWorkbook([["M\ufffdller"]], "Marks"))).toEqual([["M?ller"]]);
});

test.each([
	["table", "marks.ods", ".csv or .xlsx"],
	["moodle", "marks.xlsx", ".csv"],
	["canvas", "marks.json", ".csv"],
	["gradescope", "marks.csv", ".json"],
])("--for %s refuses %s before anything is marked", async (format, out, types) => {
	const course = new Course({ a: buildHandIn("Student 1") });
	await expect(course.mark({ for: format, out }, noReplay)).rejects.toMatchObject({
		advice: `Use a name that ends in ${types}.`,
	});
	expect([out, "marks"].filter((name) => existsSync(course.file(name)))).toEqual([]);
});

test("a second export uses the results and the texts.csv of the first", async () => {
	const course = new Course({ [moodlePath("Student 1", 1)]: buildHandIn("Student 1") });
	await course.mark();
	course.editTexts(() => ({ points: "1.5" }));
	await course.mark({ for: "moodle", out: "upload/moodle.csv" }, noReplay);
	expect(course.columns(["Grade"], "upload/moodle.csv")).toEqual(["5.5"]);
	course.editTexts(() => ({ points: "2" }));
	await course.mark({ out: "final.csv", merge: true }, noReplay);
	expect(course.columns(["points"], "final.csv")).toEqual(["6"]);
	expect(["upload/moodle", "final"].filter((name) => existsSync(course.file(name)))).toEqual([]);
});

test("another class with the same key and the same file names gets its own folder", async () => {
	const course = new Course({ "a/1.quorate": buildHandIn("Student 1"), "b/1.quorate": buildHandIn("Student 2") });
	for (const input of ["a", "b"]) await course.mark({ input: `in/${input}`, out: `${input}.csv` });
	await course.mark({ input: "in/a", out: "again.csv" }, noReplay);
	expect(["a/texts.csv", "b/texts.csv", "again.csv"].flatMap((file) => course.columns(["name"], file))).toEqual([
		"Student 1",
		"Student 2",
		"Student 1",
	]);
});

test("another class's download under the same name gets its own folder", async () => {
	const course = new Course({ "download.zip": zipSync({ "1.quorate": buildHandIn("Student 1") }) });
	await course.mark({ out: "a.csv" });
	course.write("in/download.zip", zipSync({ "another.quorate": buildHandIn("Student 2") }));
	await course.mark({ out: "b.csv" });
	expect(["a", "b"].flatMap((name) => course.columns(["name"], `${name}/texts.csv`))).toEqual([
		"Student 1",
		"Student 2",
	]);
});

test("0 for a missing submission does not replace the grade from another section's export", async () => {
	const course = new Course({
		"a/ruizana_1_9_a.quorate": buildHandIn("Ana Ruiz"),
		"b/okoroben_2_9_a.quorate": buildHandIn("Ben Okoro"),
	});
	const rows = ["Student,ID,Section,One link (5)", "Points Possible,,,10", "Ana Ruiz,1,A,", "Ben Okoro,2,B,"];
	const flags = { for: "canvas", fill: course.write("grades.csv", rows.join("\n")) };
	await course.mark({ ...flags, input: "in/a", out: "a.csv" });
	const fill = course.write("grades.csv", rows.with(2, "Ana Ruiz,1,A,4").join("\n"));
	const printed = await course.mark({ ...flags, fill, input: "in/b", out: "b.csv", missing: "zero" });
	expect(printed).toMatch(/Ana Ruiz.* keeps “4”/);
	expect(course.columns(["Student", "One link (5)"], "b.csv")).not.toContain("Ana Ruiz|0");
});
