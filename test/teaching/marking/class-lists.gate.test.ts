// Also runs under Wine.
import * as fc from "fast-check";
import { strToU8, zipSync } from "fflate/browser";
import { describe, expect, test } from "vitest";
import { parseClassList } from "../../../src/main/teaching/marking/class-list-file.ts";
import { readClassList } from "../../../src/teaching/marking/class-list.ts";
import { StudentDirectory } from "../../../src/teaching/marking/directory.ts";
import type { Upload } from "../../../src/teaching/marking/uploads.ts";
import { buildHandIn, Course, moodlePath } from "./course.ts";
import { buildWorkbook, listRows, textCell } from "./workbooks.ts";

const odsType = "application/vnd.oasis.opendocument.spreadsheet";
const ana = buildHandIn("Ana Ruiz", {}, "0041001");
const ben = buildHandIn("Ben Okoro", {}, "0041002");

describe("student numbers from a spreadsheet", () => {
	test.each([
		["without leading zeros", "name;number\r\nAna Ruiz;41001\r\nBen Okoro;41002\r\n"],
		["with decimals and exponents", "ID,Name\n41001.0,Ana Ruiz\n4.1002E+04,Ben Okoro\n,Total"],
		["with thousands separators", "name;number\nAna Ruiz;41.001\nBen Okoro;41 002"],
		["in wide digits, or missing", "name,number\nAna Ruiz,４１００１\nBen Okoro,#N/A"],
		["rounded", "name,number\nAna Ruiz,4.1E+04\nBen Okoro,4.1E+04"],
		["in a workbook", buildWorkbook({ Notes: `<row r="1">${textCell("A1", "Term 2")}</row>`, Class: listRows })],
	])("match the hand-ins %s", async (_, list) => {
		const course = new Course({ ana, ben });
		const printed = await course.mark({ roster: course.write("list", list) });
		expect(course.columns(["name", "points", "status", "remarks"])).toEqual([
			"Ana Ruiz|4|marked|",
			"Ben Okoro|4|marked|",
		]);
		expect(printed).toContain("Columns used");
	});

	test("that differ from a hand-in's are given as the reason why it is unmatched", async () => {
		const course = new Course({ ana });
		const printed = await course.mark({ roster: course.write("list.csv", "name;number\nAna Ruiz;41007") });
		expect(printed).toContain("The class list has this name with another number.");
		expect(printed).not.toContain("--roster");
	});

	test("cause a warning in Moodle's gradebook, which needs the zeros", async () => {
		const course = new Course({ ana });
		const roster = course.write("list.csv", "name;number\nAna Ruiz;41001");
		expect(await course.mark({ for: "moodle-gradebook", roster })).toContain("needs the exact student number");
	});

	test("never give one listed student the hand-ins of two students, or of another one", async () => {
		const person = fc.record({
			name: fc.constantFrom("Ana Ruiz", "Ben Okoro"),
			number: fc.constantFrom("41", "041", "0041", "42", "042"),
			losesZeros: fc.boolean(),
		});
		const people = fc.uniqueArray(person, { minLength: 1, selector: ({ number }) => number });
		const property = fc.property(people, (authors) => {
			const rows = authors.map(({ name, number, losesZeros }) => [name, losesZeros ? String(Number(number)) : number]);
			const { roster } = readClassList([["name", "number"], ...rows]);
			const uploads = authors.map((student) => ({ uploader: null, result: { work: "w", student } }));
			const directory = new StudentDirectory(roster, uploads as unknown as readonly Upload[]);
			const matchedIds = authors.flatMap((author, index) => {
				const [match, ...others] = directory.candidates(author);
				if (match === undefined || others.length > 0) return [];
				expect([match.name, match.number]).toEqual(rows[index]);
				return match.id;
			});
			expect(new Set(matchedIds).size).toBe(matchedIds.length);
			if (new Set(authors.map(({ number }) => Number(number))).size === authors.length)
				expect(matchedIds).toHaveLength(authors.length);
		});
		await fc.assert(property, { seed: 36, numRuns: 500 });
	});
});

describe("a workbook", () => {
	test("is read from its first sheet with students, and the notes name the others", async () => {
		const { roster, notes } = await parseClassList(buildWorkbook({ A: listRows, B: listRows }), "list.xlsx");
		expect(roster.map(({ student }) => student.number)).toEqual(["41001", "41002"]);
		expect(notes.slice(-2)).toEqual(["Sheet used: “A”.", "Left out: the students in “B”."]);
	});

	test.each([
		["is too large", () => Buffer.concat([buildWorkbook({ A: listRows }), Buffer.alloc(4_000_000)]), "at most 4000000"],
		["unpacks to too much", () => buildWorkbook({ A: " ".repeat(32_000_001) }), "unpacks to more than"],
		["has a far cell", () => buildWorkbook({ A: `<row r="900000">${textCell("XFD900000", "x")}</row>` }), "cells"],
		["is truncated", () => buildWorkbook({ A: listRows }).subarray(0, 200), "cannot be read as an Excel workbook"],
		["is another archive", () => zipSync({ "content.xml": strToU8("<a/>") }), "another format"],
		["is OpenDocument", () => zipSync({ mimetype: strToU8(odsType) }, { level: 0 }), "(.ods)"],
		[
			"has an open quotation mark",
			() => strToU8('name,number\n"Ana,1'),
			/quotation mark is misplaced or missing, near line 2$/,
		],
		["is a web page", () => strToU8("<html><table><tr><td>Ana Ruiz"), "is a web page"],
		["has the old format", () => Buffer.from("d0cf11e0a1b11ae1", "hex"), "(.xls)"],
	])("is refused if it %s", async (_, build, message) => {
		await expect(parseClassList(build(), "list.xlsx")).rejects.toThrow(message);
	});
});

describe("a classmate's student number", () => {
	const files = {
		[moodlePath("Ana Ruiz", 51)]: ana,
		[moodlePath("Ben Okoro", 52)]: buildHandIn("Ben Okoro", {}, "0041001"),
	};

	test.each([
		"Identifier,Full name,ID number,Grade,Maximum grade\nParticipant 51,Ana Ruiz,0041001,,10\nParticipant 52,Ben Okoro,0041002,,10",
		"ID,Name,ID-Nummer,Bewertung,Bestwertung,Geändert\nTeilnehmer/in51,Ana Ruiz,41001,,10,-\nTeilnehmer/in52,Ben Okoro,41002,,10,-",
	])("is a hint for the student who typed it, and changes no mark (%#)", async (list) => {
		const course = new Course(files);
		await course.mark({ roster: course.write("list.csv", list) });
		expect(course.columns(["name", "points", "remarks"])).toEqual([
			"Ana Ruiz|4|",
			expect.stringMatching(/^Ben Okoro\|4\|This hand-in has the student number of Ana Ruiz\./),
		]);
		expect(course.pages().join()).not.toContain("student number");
	});

	test("is a hint for both students if no class list says whose it is", async () => {
		const course = new Course(files);
		await course.mark();
		expect(course.columns(["remarks"])).toEqual([
			expect.stringContaining("Ben Okoro typed the same student number"),
			expect.stringContaining("Ana Ruiz typed the same student number"),
		]);
	});

	test("is no hint if the classmate is a partner", async () => {
		const course = new Course({ [moodlePath("Ben Okoro", 52)]: buildHandIn("Ben Okoro, Ana Ruiz", {}, "0041001") });
		await course.mark({
			roster: course.write("list.csv", "name,number,team\nAna Ruiz,0041001,A\nBen Okoro,0041002,A"),
		});
		expect(course.columns(["points", "remarks"])).toEqual(["4|", "4|"]);
	});
});

describe("two hand-ins with the same name and no number", () => {
	const files = { "a.quorate": buildHandIn("Ana Ruiz"), "b.quorate": buildHandIn("Ana Ruiz", { who: "1" }) };

	test.each([
		["without a list", undefined],
		["if the list has the name twice", "name\nAna Ruiz\nAna Ruiz"],
	])("stay apart %s", async (_, list) => {
		const course = new Course(files);
		await course.mark(list === undefined ? {} : { roster: course.write("list.csv", list) });
		expect(course.columns(["points", "status"])).toEqual(expect.arrayContaining(["4|unmatched", "2|unmatched"]));
	});

	test("count for the only listed student, with a remark until the teacher assigns one", async () => {
		const course = new Course(files);
		await course.mark({ roster: course.write("list.csv", "name\nAna Ruiz") });
		expect(course.rows()).toMatchObject([{ points: "4", remarks: expect.stringContaining("started separately") }]);
		expect(await course.mark({ assign: ["b.quorate=Ana Ruiz"] })).not.toContain("started separately");
	});
});

describe("a class list from Brightspace", () => {
	const list = [
		"OrgDefinedId,Username,Last Name,First Name,End-of-Line Indicator",
		"#0041001,#aruiz,Ruiz,Ana,#",
		"#0041002,#bokoro,Okoro,Ben,#",
		"#0041003,#cdahl,Dahl,Cem,#",
	].join("\r\n");
	/** Earlier releases ignored the column, as this one ignores an unknown heading. */
	const formerList = list.replace("OrgDefinedId", "Unknown");
	const columns = ["name", "number", "points", "status"];

	test("tells students with the same name apart by their numbers", async () => {
		const course = new Course({ ana, other: buildHandIn("Ana Ruiz", { who: "1" }, "0041002") });
		const printed = await course.mark({ roster: course.write("list.csv", list.replace("Okoro,Ben", "Ruiz,Ana")) });
		expect(printed).toContain("“OrgDefinedId” (student number)");
		expect(course.columns(columns)).toEqual([
			"Ana Ruiz|0041001|4|marked",
			"Ana Ruiz|0041002|2|marked",
			"Cem Dahl|0041003||no submission",
		]);
	});

	test("adds its numbers to a class that was marked without them, and keeps the teacher's totals", async () => {
		const course = new Course({ ana, ben });
		await course.mark({ roster: course.write("list.csv", formerList), set: ["Ben Okoro=9"] });
		await course.mark({ roster: course.write("list.csv", list) });
		expect(course.columns(columns)).toEqual([
			"Ana Ruiz|0041001|4|marked",
			"Ben Okoro|0041002|9|marked",
			"Cem Dahl|0041003||no submission",
		]);
	});

	test.each([
		["typed another number", buildHandIn("Ben Okoro", {}, "77")],
		["typed a longer name", buildHandIn("Ben Obi Okoro", {}, "0041002")],
	])("changes no earlier result of a student who %s", async (_, handIn) => {
		const course = new Course({ ana, handIn });
		await course.mark({ roster: course.write("list.csv", formerList) });
		const before = course.read("marks.csv");
		expect(await course.mark({ roster: course.write("list.csv", list) })).toContain("so they are not used");
		expect(course.read("marks.csv")).toBe(before);
	});
});
