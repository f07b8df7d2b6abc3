// Also runs under Wine.
import { readFileSync } from "node:fs";
import { zipSync } from "fflate/browser";
import { expect, test } from "vitest";
import { MarkingFolder } from "../../../src/main/teaching/marking/marking-folder.ts";
import { ProgressDatabase } from "../../../src/main/teaching/progress/progress-database.ts";
import { buildHandIn, Course, key, moodlePath, pool } from "./course.ts";

const assignment = key.assignment.id;
const student = { name: "Student Two", number: "0041002" };
const work = "0123456789abcdef";
const common = { format: "quorate-progress", people: ["Student Two"], lesson: null, savedMs: 1 };

function progress(version = 2, changes = {}): string {
	const works = [{ assignment, work, student, isActive: true, lessons: [], ...changes }];
	return JSON.stringify({ ...common, version, id: work, lessons: [], works });
}

const format1 = JSON.stringify({
	...common,
	version: 1,
	lessons: {},
	assignments: { [assignment]: { student, work, lessons: {} } },
});

function setUp(files: ConstructorParameters<typeof Course>[0]) {
	const course = new Course({ "a.quorate": buildHandIn("Student One", {}, "0041001"), ...files });
	const roster = course.write(
		"class.csv",
		"name,number\nStudent One,0041001\nStudent Two,0041002\nStudent Three,0041003",
	);
	return {
		course,
		mark: (flags = {}) => course.mark({ roster, missing: "zero", ...flags }),
		rows: () => course.columns(["name", "points", "status"]),
	};
}

const others = ["Student One|4|marked", "Student Three|0|no submission"];
const heldBack = [...others, "Student Two||unreadable"];
const withWork = "progress file with work";

test.each<[string, string | Uint8Array, string]>([
	...[2, 3, 4, 5].map((version): [string, string, string] => [`v${version}.json`, progress(version), withWork]),
	["library/.learners/a.json", format1, withWork],
	["renamed.quorate", progress(), withWork],
	["utf-16.txt", Buffer.from(`\ufeff${progress()}`, "utf16le"), withWork],
	["nested.zip", zipSync({ "a.zip": zipSync({ a: Buffer.from(progress()) }) }), withWork],
	[moodlePath("Student Two", 2, "a.json"), progress(), withWork],
	["wrong-number.json", progress(2, { student: { ...student, number: "0041001" } }), withWork],
	["pair.json", progress(2, { student: { name: "Student One, Student Two", number: "" } }), withWork],
	["last-week.json", progress(2, { assignment: work }), "progress file without work"],
	["cut Student Two.json", progress().slice(0, 80), "cannot be read"],
	["newer Student Two.json", progress(99), "cannot be read"],
	["two_student/counter.py", "x = 1", "a program"],
	["41002.yaml", "a: 1", "answer sheet"],
	["Student Two.pdf", "%PDF", "not a hand-in"],
])("%s holds back only its own student's 0, with a remark", async (path, content, remark) => {
	const { mark, rows } = setUp({ [path]: content });
	expect(await mark()).toMatch(new RegExp(`LOOK Student Two .*${remark}`));
	expect(rows()).toEqual(heldBack);
});

test("a progress database names its students, unless it has a view in place of their table", async () => {
	const { course, mark, rows } = setUp({});
	const database = new ProgressDatabase(course.file("in"));
	database.write((tables) =>
		tables.execute(`INSERT INTO learners (id, people, saved_ms) VALUES ('a', '[]', 0);
			INSERT INTO works (learner, work, assignment, name, number, is_active)
			VALUES ('a', 'b', '${assignment}', 'Student Two', '', 1), ('a', 'c', 'other', 'Student Three', '', 1)`),
	);
	const bytes = readFileSync(database.path);
	await mark();
	expect(rows()).toEqual(heldBack);
	expect(readFileSync(database.path).equals(bytes)).toBe(true);
	database.write((tables) => tables.execute("ALTER TABLE works RENAME TO old; CREATE VIEW works AS SELECT * FROM old"));
	expect(await mark()).toContain("Work without a name may be this student's: .progress.db");
});

test("a session that was not handed in holds back the 0", async () => {
	const path = "../../fixtures/progress/format-1/library/All or nothing-few-transactions 2026-12-25 12.55.quorate";
	const { mark, rows } = setUp({ "Student Two.quorate": readFileSync(new URL(path, import.meta.url)) });
	expect(await mark()).toMatch(/LOOK Student Two .*No 0 is given yet/);
	expect(rows()).toEqual(expect.arrayContaining(others));
});

test("other work of a student with a hand-in changes nothing in the table", async () => {
	const { course, mark } = setUp({ "b/b.quorate": buildHandIn(student.name, {}, student.number) });
	await mark({ attempt: "latest" });
	const before = course.read("marks.csv");
	course.write("in/z.json", progress());
	course.write("in/b/counter.js", "x");
	await mark();
	expect(course.read("marks.csv")).toBe(before);
});

test("a program without a name puts a remark on each 0 until it is assigned or excluded", async () => {
	const { mark, rows } = setUp({ "counter.js": "x" });
	expect((await mark()).match(/may be this student's: counter.js/g)).toHaveLength(2);
	expect(await mark({ assign: ["counter.js=Student Two"] })).not.toContain("may be this student's");
	expect(rows()).toEqual(heldBack);
	expect(await mark({ assign: ["counter.js=nobody"] })).not.toContain("counter.js");
});

test("anonymous marking reports a progress file without its name, and the feedback says what to send", async () => {
	const { course, mark } = setUp({ "Student Two.json": progress() });
	const printed = await mark({ anonymous: "on" });
	expect(printed).toContain(withWork);
	expect(printed + course.read("marks.csv") + course.pages().join()).not.toContain("Student Two");
	expect(course.pages().join()).toContain("You sent your progress file");
});

test("the window scans a class again if an earlier release skipped one of its files", async () => {
	const course = new Course({ "hand-ins/a.json": progress(), "hand-ins/.DS_Store": "x" });
	const folder = new MarkingFolder(course.file("in"));
	folder.open(key);
	await folder.mark({ pool, onProgress: () => {}, onBug: () => expect.unreachable() });
	const { isComplete, records } = folder.view();
	const earlierScan = JSON.stringify(records.files, (field, value) => (field === "otherWork" ? undefined : value));
	course.write("in/marks/files.json", earlierScan);
	expect([isComplete, folder.view().isComplete]).toEqual([true, false]);
});
