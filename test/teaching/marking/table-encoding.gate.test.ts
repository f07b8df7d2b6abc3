// Also runs under Wine.
/** A spreadsheet's plain CSV has its computer's code page, which the file does not name. */
import { expect, test } from "vitest";
import { parseClassList } from "../../../src/main/teaching/marking/class-list-file.ts";
import { buildHandIn, Course, moodlePath, worksheetHeader } from "./course.ts";

function encode(text: string, codePage: string): Uint8Array {
	const characters = new TextDecoder(codePage).decode(Uint8Array.from({ length: 256 }, (_, byte) => byte));
	return Uint8Array.from(text, (character) => characters.indexOf(character));
}

test.each([
	["windows-1250", ["Student Novák", "Student Dvořák"], "Student Dvoøák"],
	["windows-1250", ["Student Wójcik", "Student Łącki"], "Student £¹cki"],
	["windows-1254", ["Student Öztürk", "Student Yılmaz"], "Student Yýlmaz"],
	["windows-1252", ["Student Plain", "Student Müller"], "Student Müller"],
])("a class list in %s with %j gets a warning that shows %s", async (codePage, names, shown) => {
	const bytes = encode(["Remark;Name", ...names.map((name) => `§ 1;${name}`)].join("\r\n"), codePage);
	const { warnings } = await parseClassList(bytes, "class.csv");
	expect(warnings).toEqual([expect.stringMatching(new RegExp(`^class.csv .*Windows-1252.*“${shown}”.*“CSV UTF-8”`))]);
});

test.each([
	["ASCII", Buffer.from("Name\nStudent Plain")],
	["UTF-8", Buffer.from("Name\nStudent Dvořák")],
	["UTF-16", Buffer.from("\ufeffName\nStudent Dvořák", "utf16le")],
])("a class list in %s gets none", async (_, bytes) => {
	expect((await parseClassList(bytes, "class.csv")).warnings).toEqual([]);
});

test("the command line warns about a class list, a gradebook and texts.csv", async () => {
	const course = new Course({ [moodlePath("Ana Ruiz", 1)]: buildHandIn("Ana Ruiz") });
	const write = (name: string, text: string): string => course.write(name, encode(text, "windows-1250"));
	const roster = write("class.csv", "Name\nAna Ruiz\nStudent Čech");
	expect(await course.mark({ roster })).toMatch(/class\.csv is not in UTF-8.*“Student Èech”/);

	const rows = ["Participant 1,Ana Ruiz,,,10,-,", "Participant 2,Student Čech,,,10,-,"];
	const fill = write("worksheet.csv", [worksheetHeader, ...rows].join("\n"));
	expect(await course.mark({ for: "moodle", fill })).toMatch(/worksheet\.csv is not in UTF-8.*“Student Èech”/);

	course.editTexts(() => ({ points: "2", comment: "Dobře" }));
	write("marks/texts.csv", course.read("marks/texts.csv"));
	expect(await course.mark()).toMatch(/texts\.csv is not in UTF-8.*“Dobøe”/);
	expect(await course.mark()).not.toContain("UTF-8");
});
