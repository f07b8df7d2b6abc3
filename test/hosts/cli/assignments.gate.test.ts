import { mkdirSync, readFileSync, truncateSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type AssignmentKey, readKey } from "../../../src/teaching/assignment/assignment.ts";
import { assignCases } from "../../../src/teaching/assignment/student.ts";
import { parseCsv } from "../../support/exports/strict-csv.ts";
import { type CliOutput, runCli } from "../../support/hosts/command-line.ts";
import { createHandIn, goodAnswers, makeTestAssignment, pingLesson } from "../../support/teaching/assignment.ts";
import { edit, forge } from "../../support/teaching/forged-hand-in.ts";
import {
	gradescopeSchema,
	readCanvasGradebook,
	readMoodleWorksheet,
} from "../../support/teaching/gradebook-readers.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

const unusualNames = [
	'=HYPERLINK("http://example.org")',
	'Grace "Amazing" Hopper',
	"Núñez, José Ångström",
	"+Ada",
	"李小龍",
];
const names = [...unusualNames, ...[1, 2, 19, 20, 21, 22, 23, 24, 25].map((number) => `Student ${number}`)];
const namesWithoutDefect = names.slice(0, 7);
const idOf = (name: string): string => String(1_000 + names.indexOf(name));

/** Moodle's folder name for a student's submission. */
const folderOf = (name: string): string =>
	`${name.replaceAll(/["/:?*<>|\\]/g, "")}_${idOf(name)}_assignsubmission_file`;

let key: AssignmentKey;
const keyFile = folder.file("one-link.key.json");
const handInsFolder = folder.file("hand-ins");
const marksPath = folder.file("marks.csv");
const mark = (...args: readonly string[]) =>
	runCli(["mark", handInsFolder, "--key", keyFile, "--out", marksPath, "--with-answers", ...args]);

type Table = readonly (readonly string[])[];
const readTable = (path: string): Table => parseCsv(readFileSync(path, "utf8").replace("\ufeff", ""));

/** Defects of the last seven hand-ins, and the remark expected for each. */
const defects: readonly { readonly name: string; readonly remark: RegExp; make(path: string): Promise<void> | void }[] =
	[
		{
			name: "Student 19",
			remark: /Events in the file were changed/,
			make: (path) => forge(path, { records: (words) => words.set([1], 4) }),
		},
		{
			name: "Student 20",
			remark: /do not match the seal/,
			make: (path) =>
				edit(path, `UPDATE fields SET value = replace(value, '"chosen":[0]', '"chosen":[1]') WHERE name = 'handIn'`),
		},
		{
			name: "Student 21",
			remark: /commands in the file do not give these events/,
			make: (path) => forge(path, { commands: (commands) => commands.filter(({ origin }) => origin !== "user") }),
		},
		{ name: "Student 22", remark: /end of the file is missing/, make: (path) => truncateSync(path, 9_000) },
		{ name: "Student 23", remark: /that of another student/, make: () => {} },
		{ name: "Student 24", remark: /another assignment: Two links/, make: () => {} },
		{
			name: "Student 25",
			remark: /Not marked: this file has session format 7/,
			make: (path) => edit(path, "PRAGMA user_version = 7"),
		},
	];

beforeAll(async () => {
	const lesson = folder.file("one-link/lesson.md");
	mkdirSync(dirname(lesson));
	writeFileSync(lesson, pingLesson);
	const created = await runCli([
		"assignment",
		"new",
		lesson,
		"--title",
		"One link",
		"--seeds",
		"6",
		"--out",
		folder.path,
	]);
	expect(created).toMatchObject({ code: 0, err: "" });
	key = readKey(readFileSync(keyFile, "utf8"), "key");
	const otherKey = await makeTestAssignment({ title: "Two links", seeds: 1 });
	for (const name of names) {
		const defect = defects.find((candidate) => candidate.name === name);
		const student = { name, number: "" };
		const { assignment } = key;
		const studentWithOtherSeed =
			names.find(
				(candidate) =>
					assignCases(assignment, { name: candidate, number: "" })[0]?.seed !==
					assignCases(assignment, student)[0]?.seed,
			) ?? "";
		const path = createHandIn({
			folder: handInsFolder,
			key: name === "Student 24" ? otherKey : key,
			student,
			answers: name === "Student 20" ? { ...goodAnswers, who: "1" } : goodAnswers,
			fileName: join(folderOf(name), "One link.quorate"),
			...(name === "Student 23" ? { casesOfStudent: { name: studentWithOtherSeed, number: "" } } : {}),
		});
		await defect?.make(path);
	}
});

test("a student works on the assignment from the command line and sees no solutions", async () => {
	const assignment = folder.file("one-link.assignment.json");
	const preview = await runCli(["assignment", "work", assignment, "--name", "Ada"]);
	expect(preview).toMatchObject({ code: 0, err: "" });
	expect(preview.out).toContain("Who answers?\n\n1. client-1\n2. server-1");
	expect(preview.out).not.toContain("takes time");
	const answers = folder.file("answers.yaml");
	writeFileSync(answers, "one-link:\n  who: 2\n  cut: cut client-1 server-1\n  whi: 1\n");
	expect(await runCli(["assignment", "work", assignment, "--name", "Ada", "--answers", answers])).toMatchObject({
		code: 2,
		err: expect.stringContaining('there is no question "one-link/whi"'),
	});
});

describe("fourteen hand-ins, seven of them defective,", () => {
	let firstOutput: CliOutput;
	let automaticMarks: Table;
	let textsToMark: Table;
	let finalMarks: Table;

	// The teacher marks the class, gives points for the free-text answers, and marks again.
	beforeAll(async () => {
		const textsPath = folder.file("marks/texts.csv");
		firstOutput = await mark();
		automaticMarks = readTable(marksPath);
		textsToMark = readTable(textsPath);
		const [header = [], ...rows] = textsToMark;
		const pointsColumn = header.indexOf("points");
		const commentColumn = header.indexOf("comment");
		// Spreadsheets in some locales write semicolons and decimal commas.
		const filled = [
			header,
			...rows.map((row) => row.with(pointsColumn, "1,5").with(commentColumn, "Good; <b>short</b>")),
		];
		writeFileSync(
			textsPath,
			filled.map((row) => row.map((cell) => `"${cell.replaceAll('"', '""')}"`).join(";")).join("\r\n"),
		);
		expect((await mark()).code).toBe(0);
		finalMarks = readTable(marksPath);
	});

	test("are all marked, with a specific remark for each defect", () => {
		const { code, out: stdout } = firstOutput;
		expect(code).toBe(0);
		expect(stdout).toContain("14 students (11 marked, 1 waiting, 2 unreadable)");
		expect(stdout.split("\n").filter((line) => /^(LOOK|WAITING)/.test(line)).length).toBe(7);
		const [header = [], ...rows] = automaticMarks;
		const columnIndex = (column: string): number => header.indexOf(column);
		expect(rows.length).toBe(14);
		const rowOf = (name: string) =>
			rows.find((row) => row[columnIndex("file")]?.replace(/^'/, "").startsWith(folderOf(name)) === true) ?? [];
		for (const { name, remark } of defects) expect(rowOf(name)[columnIndex("remarks")], name).toMatch(remark);
		for (const name of namesWithoutDefect)
			expect([rowOf(name)[columnIndex("points")], rowOf(name)[columnIndex("remarks")]], name).toEqual(["4", ""]);
		// An unmarkable hand-in gets an empty cell, not 0.
		for (const name of ["Student 22", "Student 24", "Student 25"])
			expect(rowOf(name)[columnIndex("points")], name).toBe("");
		// Names are escaped against formula injection.
		expect(rowOf(unusualNames[0] ?? "")[columnIndex("name")]).toBe(`'${unusualNames[0]}`);
	});

	test("get the teacher's points for free-text answers, and a feedback page each", () => {
		const [header = [], ...rows] = textsToMark;
		expect(rows[0]?.slice(header.indexOf("answer"), header.indexOf("answer") + 2)).toEqual([
			goodAnswers.why,
			"Because the answer takes time.",
		]);
		const [columns = [], firstRow = []] = finalMarks;
		expect(firstRow[columns.indexOf("points")]).toBe("5.5");
		const page = readFileSync(folder.file(`marks/feedback/${folderOf("Student 1")}/feedback.html`), "utf8");
		expect(page).toContain("5.5 of 10 points");
		expect(page).toContain("Good; &lt;b&gt;short&lt;/b&gt;");
		expect(page).not.toContain("Student 2");
	});

	test("fill Moodle's worksheet, but are not exported to Canvas with Moodle ids", async () => {
		const worksheet = folder.file("worksheet.csv");
		const quote = (cell: string): string => `"${cell.replaceAll('"', '""')}"`;
		const columns = ["Identifier", "Full name", "Grade", "Maximum grade", "Last modified (grade)", "Feedback comments"];
		const rows = names.map((name) => [`Participant ${idOf(name)}`, name, "", "10.00", "-", ""]);
		writeFileSync(worksheet, [columns, ...rows].map((row) => `${row.map(quote).join(",")}\r\n`).join(""));
		expect((await mark("--for", "moodle", "--fill", worksheet)).code).toBe(0);
		const moodle = readMoodleWorksheet(readFileSync(marksPath, "utf8"));
		expect([...moodle.values()].map(({ name }) => name)).toEqual(names.map((name) => name.replace(/^[=+]/, "'$&")));
		for (const name of namesWithoutDefect) expect(moodle.get(idOf(name))?.points, name).toBe(5.5);
		expect(moodle.get(idOf("Student 25"))).toEqual({ name: "Student 25", points: null, comment: "" });
		expect((await mark("--for", "canvas")).err).toContain("Student 1 is left out");
		expect(readCanvasGradebook(readFileSync(marksPath, "utf8"), "One link").size).toBe(0);
	});

	test("get the same marks when marked in parts and merged", async () => {
		// The table depends on the class list, which filling a worksheet stores.
		expect((await mark()).code).toBe(0);
		const singleRunMarks = readTable(marksPath);
		const mergedPath = folder.file("parted.csv");
		const args = ["--key", keyFile, "--out", mergedPath];
		for (const part of [1, 2])
			expect((await runCli(["mark", handInsFolder, ...args, "--part", `${part}/2`])).out).toContain(
				"7 hand-ins marked",
			);
		mkdirSync(folder.file("parted"), { recursive: true });
		writeFileSync(folder.file("parted/texts.csv"), readFileSync(folder.file("marks/texts.csv")));
		expect((await runCli(["mark", "--merge", ...args])).code).toBe(0);
		expect(readTable(mergedPath)).toEqual(singleRunMarks);
	});

	test("are marked one by one for Gradescope", async () => {
		const resultsPath = folder.file("results.json");
		const studentFolder = join(handInsFolder, folderOf("Student 1"));
		expect(
			(
				await runCli([
					"mark",
					studentFolder,
					"--key",
					keyFile,
					"--for",
					"gradescope",
					"--with-answers",
					"--out",
					resultsPath,
				])
			).code,
		).toBe(0);
		const report = gradescopeSchema.parse(JSON.parse(readFileSync(resultsPath, "utf8")));
		// The score includes the free-text points that the teacher gave, although --out differs.
		expect(report).toMatchObject({
			score: 5.5,
			tests: [{}, { name: "Who answers?", score: 2, max_score: 2 }, {}, { output: goodAnswers.why }, { score: 2 }],
		});
	});
});
