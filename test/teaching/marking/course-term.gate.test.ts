/** A course's class list, late rule and table of marks, through the window's calls and with real hand-ins. */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { unzipSync } from "fflate/browser";
import readXlsxFile from "read-excel-file/node";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { LabClient } from "../../../src/contract/client.ts";
import type { ClassEdit } from "../../../src/contract/term-calls.ts";
import { MarkingFolder } from "../../../src/main/teaching/marking/marking-folder.ts";
import type { AssignmentKey } from "../../../src/teaching/assignment/assignment.ts";
import { editMark } from "../../../src/teaching/marking/attempts.ts";
import { createUnlistedStudent } from "../../../src/teaching/marking/authorship.ts";
import { deriveClassResults, type StudentResult } from "../../../src/teaching/marking/class-results.ts";
import type { Change } from "../../../src/teaching/marking/overrides.ts";
import { noLateRule } from "../../../src/teaching/marking/rules.ts";
import { buildPageFirst } from "../../browser/one-file/page-fixture.ts";
import { openKey, type TestLab, testLab } from "../../support/hosts/lab-window.ts";
import { createHandIn, goodAnswers, makeTestAssignment } from "../../support/teaching/assignment.ts";
import { CourseAuthor } from "../../support/teaching/course.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { pool } from "./course.ts";

const first = await makeTestAssignment({ title: "Week 1", seeds: 1, groupSize: 2 });
const second = await makeTestAssignment({ title: "Week 2", seeds: 1, groupSize: 2 });
const list = "Name,Student number,Group\nAna Ruiz,041001,Team Heron\nBen Okoro,41002,Team Heron\nCleo Varga,41003,";
const onePointADay = { latePenalty: { amount: 10, unit: "percent", per: "day" }, graceMinutes: 0 } as const;

let lab: TestLab;
let client: LabClient;
let author: CourseAuthor;
let course: string;

buildPageFirst();
beforeEach(async () => {
	lab = testLab();
	client = lab.connectClient();
	author = new CourseAuthor(lab.folder);
	course = author.course;
	for (const key of [first, second]) {
		await openKey(client, JSON.stringify(key));
		author.add("assignment", key.assignment.id);
	}
});
afterEach(() => lab.close());

const idOf = (key: AssignmentKey) => ({ assignment: key.assignment.id });
const folderOf = (key: AssignmentKey): MarkingFolder => MarkingFolder.in(lab.folder, key.assignment.id);
const downloaded = (ticket: string): Buffer => readFileSync(lab.service.files.get(ticket).path);

async function readList(table: string, id = course): Promise<ClassEdit> {
	const request = { course: id, table: new TextEncoder().encode(table), name: "class.csv" };
	return { students: (await client.call("teaching.readClassList", request)).students };
}

async function setClass(table: string, edit: ClassEdit = { lateRule: onePointADay }, id = course): Promise<void> {
	await client.call("teaching.editClass", { course: id, edit: { ...(await readList(table, id)), ...edit } });
}

/** The hand-in has 4 of 10 points, and one written answer to mark. */
async function handIn(key: AssignmentKey, name: string, number: string): Promise<void> {
	const scratch = new TempFolder();
	const path = createHandIn({ folder: scratch.path, key, student: { name, number }, answers: goodAnswers });
	await folderOf(key).add(path, { name: `${number}.quorate`, download: number });
	scratch.remove();
	await folderOf(key).mark({ pool, onProgress: () => {}, onBug: (error) => expect.unreachable(String(error)) });
}

async function resultOf(key: AssignmentKey, name: string): Promise<StudentResult> {
	const { students } = deriveClassResults((await client.call("marking.continue", idOf(key))).records);
	return students.find(({ student }) => student.name === name) ?? expect.unreachable(name);
}

const save = (key: AssignmentKey, ...changes: Change[]) => client.call("marking.save", { ...idOf(key), changes });

async function give(key: AssignmentKey, name: string, { points, daysLate = 0 }: { points: number; daysLate?: number }) {
	const { student, attempts, bases } = await resultOf(key, name);
	const written = attempts[0]!.marks.find(({ question }) => question === "why")!;
	const lateness = { kind: "daysLate", student, days: daysLate, basis: bases.daysLate } as const;
	await save(key, editMark(attempts[0]!, written, { points }), lateness);
}

/** For each student: the name, both assignments, the total and the points so far. */
async function table(id = course): Promise<readonly string[]> {
	const { ticket } = await client.call("teaching.exportTerm", { course: id, format: "csv" });
	const rows: string[][] = parse(downloaded(ticket), { bom: true });
	return rows.slice(1).map(([name, , , ...cells]) => [name, ...cells.slice(0, -2)].join("|"));
}

function filesIn(folder: string): ReadonlyMap<string, Buffer> {
	const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
	return new Map(files.map(({ parentPath, name }) => [join(parentPath, name), readFileSync(join(parentPath, name))]));
}

test("the table equals one worked out by hand, and reading it stores nothing", async () => {
	await setClass(list);
	await save(second, { kind: "extension", student: (await resultOf(second, "Cleo Varga")).student, days: 2 });
	expect(await table()).toEqual(["Ana Ruiz||||", "Ben Okoro||||", "Cleo Varga||||"]);
	await handIn(first, "Ana Ruiz, Ben Okoro", "041001, 41002");
	await handIn(first, "Cleo Varga", "41003");
	await handIn(second, "Ana Ruiz", "041001");
	await handIn(second, "Cleo Varga", "41003");
	await handIn(second, "Dan Moss", "77");
	await give(first, "Ana Ruiz", { points: 2 });
	await give(first, "Cleo Varga", { points: 1, daysLate: 2 });
	await give(second, "Cleo Varga", { points: 1.5, daysLate: 3 });
	await give(second, "Dan Moss", { points: 0 });
	const before = filesIn(join(lab.folder, ".marking"));
	expect(await table()).toEqual([
		"Ana Ruiz|6|to mark||6",
		"Ben Okoro|6|no submission||6",
		"Cleo Varga|3|4.5|7.5|7.5",
		"Dan Moss|no submission|4||4",
	]);
	expect(filesIn(join(lab.folder, ".marking"))).toEqual(before);

	await save(second, { kind: "anonymity", isOn: true });
	expect(await table()).toEqual(["Ana Ruiz|6|||6", "Ben Okoro|6|||6", "Cleo Varga|3|||3"]);
	await save(second, { kind: "anonymity", isOn: false });
	await client.call("marking.correct", { ...idOf(first), correction: { question: "one-link/who", points: "5" } });
	expect((await table())[2]).toBe("Cleo Varga||4.5||4.5");
	await client.call("marking.run", idOf(first));
	expect((await table())[2]).toBe("Cleo Varga|5.4|4.5|9.9|9.9");
});

test("names and numbers stay text in both files, and points are numbers", async () => {
	await setClass('Name,Number,Group\n"=HYPERLINK(""x"")",007,@team');
	await handIn(first, "Ana Ruiz", "041001");
	await give(first, "Ana Ruiz", { points: 0.5 });
	const exported = async (format: "csv" | "xlsx") =>
		downloaded((await client.call("teaching.exportTerm", { course, format })).ticket);
	const [sheet] = await readXlsxFile(await exported("xlsx"));
	expect(sheet?.data.map((row) => row.slice(0, 7))).toEqual([
		["name", "number", "group", "Week 1 (of 10)", "Week 2 (of 10)", "total", "points so far"],
		["Ana Ruiz", "041001", null, 4.5, null, null, 4.5],
		['=HYPERLINK("x")', "007", "@team", "no submission", null, null, null],
	]);
	expect((await exported("csv")).toString()).toContain(`"'=HYPERLINK(""x"")",007,'@team,no submission`);
});

test("a worksheet gives the course only names, numbers and groups, and an anonymous one is refused", async () => {
	const header = "Identifier,Full name,ID number,Email address,Status,Group,Grade,Maximum grade,Last modified (grade)";
	const row = "Participant 5,Ana Ruiz,041001,ana@example.org,Submitted for grading - 3 days late,Team Heron,,10,-";
	await setClass(`${header}\n${row}`);
	expect(JSON.parse(readFileSync(join(lab.folder, ".course-plans/classes", `${course}.json`), "utf8"))).toEqual({
		version: 1,
		students: [{ name: "Ana Ruiz", number: "041001", group: "Team Heron" }],
		lateRule: onePointADay,
	});
	await handIn(first, "Ana Ruiz", "041001");
	expect(await resultOf(first, "Ana Ruiz")).toMatchObject({ points: 4, lateness: null });
	const anonymous = "Identifier,Status,Grade,Maximum grade,Last modified (grade)\nParticipant 5,No submission,,10,-";
	await expect(readList(anonymous)).rejects.toThrow("anonymous");
});

test("nothing that is published or copied changes by a byte when the course gets a list and a rule", async () => {
	const publishAll = async (): Promise<readonly string[]> => {
		const pages = [undefined, { areAnswersOff: true }, { areAnswersOff: true, platform: { reportsCompletion: true } }];
		const files: Uint8Array[] = [];
		for (const page of pages) {
			const request = { course, shown: [], confirmed: [], ...(page && { page }) };
			const bytes = downloaded((await client.call("coursePlans.publish", request)).ticket);
			files.push(...(page?.platform === undefined ? [bytes] : Object.values(unzipSync(bytes))));
		}
		files.push(downloaded((await client.call("marking.download", { ...idOf(first), kind: "assignment" })).file.ticket));
		return files.map((bytes) => createHash("sha256").update(bytes).digest("hex"));
	};
	const before = await publishAll();
	await setClass(list);
	expect(await publishAll()).toEqual(before);

	await client.call("teaching.try", { id: course });
	const copy = await client.call("teaching.copyCourse", { id: course, title: "Next", weeks: 26 });
	const withNames = [...filesIn(lab.folder)].filter(([, bytes]) => /Okoro|041001|Heron/.test(bytes.toString("latin1")));
	expect(withNames.map(([path]) => path)).toEqual([join(lab.folder, ".course-plans", "classes", `${course}.json`)]);
	expect(await client.call("teaching.term", { course: copy.id })).toMatchObject({
		settings: { students: null, lateRule: noLateRule },
		table: { rows: [] },
	});
	await client.call("teaching.delete", { id: course });
	expect([...filesIn(lab.folder).values()].some((bytes) => bytes.includes("Okoro"))).toBe(false);
});

test("an assignment's own list and rule come first, until the teacher returns to the course's", async () => {
	await handIn(first, "Cleo Varga", "41003");
	await client.call("marking.roster", { ...idOf(first), table: Buffer.from('Name\n"Varga, Cleo"') });
	await save(first, { kind: "latePenalty", penalty: { amount: 0.5, unit: "points", per: "handIn" } });
	await give(first, "Varga, Cleo", { points: 2, daysLate: 3 });
	const edit = { ...(await readList(list)), lateRule: onePointADay };
	expect(await client.call("teaching.previewClass", { course, edit })).toEqual({ effects: [] });
	await setClass(list);
	expect((await table())[2]).toBe("Cleo Varga|5.5|||5.5");
	await save(first, { kind: "latePenalty", penalty: { amount: 0, unit: "points", per: "handIn" } });
	expect((await table())[2]).toBe("Cleo Varga|6|||6");
	await save(first, { kind: "latePenalty", penalty: null });
	await client.call("teaching.useCourseList", idOf(first));
	expect(await resultOf(first, "Cleo Varga")).toMatchObject({ points: 3, student: { number: "41003" } });
});

test("a list that is replaced in mid-term keeps extensions, shows whose points change, and loses no marks", async () => {
	await setClass(list);
	await save(second, { kind: "extension", student: (await resultOf(second, "Cleo Varga")).student, days: 2 });
	await handIn(first, "Ana Ruiz, Ben Okoro", "041001, 41002");
	await give(first, "Ana Ruiz", { points: 2 });
	const next = "Name,Student number\nBen Okoro,41002\nCleo Varga-Lind,41003\nEli Novak,41009";
	expect(await client.call("teaching.previewClass", { course, edit: await readList(next) })).toMatchObject({
		effects: [{ title: "Week 1", count: 1, changes: [{ student: "Ben Okoro", before: 6, after: null }] }],
	});
	expect((await table())[1]).toBe("Ben Okoro|6|||6");
	await setClass(next, {});
	expect(await resultOf(second, "Cleo Varga-Lind")).toMatchObject({ extension: 2 });
	expect(await table()).toEqual([
		"Ana Ruiz|6|||6",
		"Ben Okoro|unconfirmed partner|||",
		"Cleo Varga-Lind|no submission|||",
		"Eli Novak|no submission|||",
	]);
});

test("an extension for a typed name waits for that student's hand-in, also when a list comes first", async () => {
	const student = createUnlistedStudent({ name: "cleo varga", number: "" }, "");
	for (const key of [first, second]) await save(key, { kind: "extension", student, days: 2 });
	await handIn(first, "Cleo Varga", "41003");
	expect(await resultOf(first, "Cleo Varga")).toMatchObject({ extension: 2 });
	await setClass(list);
	for (const key of [first, second]) expect(await resultOf(key, "Cleo Varga")).toMatchObject({ extension: 2 });
});

test("removing an assignment from its course keeps its marks, and adding it reports the marks that change", async () => {
	await setClass(list);
	await handIn(first, "Ana Ruiz, Ben Okoro", "041001, 41002");
	await give(first, "Ben Okoro", { points: 2, daysLate: 1 });
	const item = { kind: "assignment", id: first.assignment.id, title: "Week 1" } as const;
	expect(await client.call("coursePlans.edit", { course, edit: { kind: "remove", item } })).not.toHaveProperty(
		"effects",
	);
	expect(await resultOf(first, "Ben Okoro")).toMatchObject({ points: 5 });
	await setClass(list, { lateRule: noLateRule });
	const { effects } = await client.call("coursePlans.edit", { course, edit: { kind: "add", item } });
	expect(effects).toMatchObject([{ changes: [{ student: "Ben Okoro", before: 5, after: 6 }] }]);
	await client.call("coursePlans.edit", { course, edit: { kind: "add", item }, confirmed: effects });
	expect(await resultOf(first, "Ben Okoro")).toMatchObject({ points: 6 });
	await setClass(list);
	await client.call("teaching.delete", { id: course });
	expect(await resultOf(first, "Ben Okoro")).toMatchObject({ points: 5 });
	await client.call("marking.remove", idOf(first));
	expect([...filesIn(lab.folder).values()].some((bytes) => bytes.includes("Varga"))).toBe(false);
});

test("two courses that share an assignment each show their own students, and the first late rule stays", async () => {
	const evening = new CourseAuthor(lab.folder, "0000000000000001");
	evening.add("assignment", first.assignment.id);
	await setClass(list);
	const stricter = { latePenalty: { amount: 5, unit: "points", per: "handIn" }, graceMinutes: 0 } as const;
	await setClass("Name,Number,Group\nDan Moss,77,Team Heron", { lateRule: stricter }, evening.course);
	await handIn(first, "Ana Ruiz, Ben Okoro", "041001, 41002");
	await handIn(first, "Dan Moss", "77");
	await give(first, "Ana Ruiz", { points: 2 });
	await give(first, "Dan Moss", { points: 2, daysLate: 1 });
	expect(await table()).toEqual(["Ana Ruiz|6|||6", "Ben Okoro|6|||6", "Cleo Varga|no submission|||"]);
	expect(await table(evening.course)).toEqual(["Dan Moss|5|5|5"]);
	const { table: shown } = await client.call("teaching.term", { course: evening.course });
	expect(shown.columns[0]?.warnings).toContainEqual(expect.stringContaining("late rule"));
});

test("a missing key leaves every total open, and a damaged class list stops the marking", async () => {
	await setClass(list);
	await handIn(first, "Cleo Varga", "41003");
	await give(first, "Cleo Varga", { points: 2 });
	folderOf(second).remove();
	expect((await table())[2]).toBe("Cleo Varga|6|||6");
	writeFileSync(join(lab.folder, ".course-plans/classes", `${course}.json`), "{");
	await expect(client.call("marking.continue", idOf(first))).rejects.toThrow("is damaged");
});

test("a stored class list of format 1 opens", async () => {
	const fixture = readFileSync(join(import.meta.dirname, "../../fixtures/courses/format-1.class.json"));
	author.write(".course-plans/classes", { [`${course}.json`]: fixture });
	const { records } = await client.call("marking.continue", idOf(first));
	expect(deriveClassResults(records)).toMatchObject({
		rules: { ...onePointADay, graceMinutes: 15 },
		students: [{ student: { name: "Ana Ruiz", number: "041001" } }],
	});
});

test("a dropped question leaves a column's maximum, with and without hand-ins", async () => {
	await handIn(first, "Cleo Varga", "41003");
	for (const key of [first, second])
		await client.call("marking.correct", { ...idOf(key), correction: { question: "one-link/why", drop: true } });
	await client.call("marking.run", idOf(first));
	expect((await client.call("teaching.term", { course })).table).toMatchObject({
		columns: [{ pointsMax: 8 }, { pointsMax: 8 }],
		rows: [{ total: { points: 4, pointsMax: 8, isFinal: false } }],
	});
});
