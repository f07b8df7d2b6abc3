// Also runs under Wine.
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import * as fc from "fast-check";
import { afterEach, beforeEach, expect, test } from "vitest";
import { makeAssignment } from "../../../src/main/teaching/assignment/new-assignment.ts";
import { readListedLessonText } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { MarkingFolder } from "../../../src/main/teaching/marking/marking-folder.ts";
import { QuorateError } from "../../../src/shared/errors.ts";
import { courseJson, readCourse } from "../../../src/teaching/course/course.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { makeTestAssignment, pingLesson, trustingTester } from "../../support/teaching/assignment.ts";
import { CourseAuthor, courseFixture, quizLesson } from "../../support/teaching/course.ts";
import { designs, taskFiles } from "../../support/teaching/design-task.ts";
import { exerciseFiles, twoLanguageFiles } from "../../support/teaching/exercise.ts";
import { TempFolder } from "../../support/temp-folder.ts";

// Points for the task would need a newer format.
const key = await makeTestAssignment({ seeds: 1, points: { "one-link/cut": 0 } });
const fixtureJson = readFileSync(courseFixture, "utf8");
const repeating = (source: string): string => quizLesson.replace("lab: ping", `lab: ping\nrepeats: ${source} who`);
let folder: TempFolder;
let author: CourseAuthor;
beforeEach(() => {
	folder = new TempFolder();
	author = new CourseAuthor(folder.file("teacher"));
});
afterEach(() => folder.remove());

async function assign(id: string, languages?: readonly ["python"]): Promise<void> {
	const lessons = [{ text: readListedLessonText(id, "en", author), isOpen: false, questions: [] }];
	const made = await makeAssignment({ title: "Test", seeds: 1, points: {}, lessons, languages }, trustingTester);
	author.addAssignment(made.assignment);
}

test("a course has programs, pictures and translations, but no solution, note or assigned answer", () => {
	author.addLesson("quiz", `${quizLesson}\n![A dot](dot.svg)\n`);
	const dot = '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><circle r="4"/></svg>';
	author.write("lessons/quiz", { "lesson.de.md": quizLesson, "dot.svg": dot });
	author.write("lessons/rising", exerciseFiles);
	author.add("lesson", "rising");
	author.write("labs/counter", exerciseFiles);
	author.add("lab", "counter");
	author.addAssignment(key.assignment);
	expect(author.check()).toEqual([]);
	const course = author.publish();
	expect(course.lessons.map(({ id, language }) => `${id} ${language}`)).toEqual(["quiz en", "quiz de", "rising en"]);
	expect(course.lessons[0]?.pictures).toHaveProperty(["dot.svg"]);
	expect(course.labs[0]?.text).toContain(JSON.stringify(exerciseFiles["judge.js"]));
	expect(courseJson(course)).not.toMatch(/secret|quorate-key|Because the answer/);
});

test.each([
	["the same lesson, even if rewritten", "one-link", quizLesson],
	["a renamed copy", "copy", pingLesson.replace("One link", "Other").replaceAll("{#", "{#new-")],
	["a lesson that repeats its question", "quiz", repeating("one-link")],
	["a lesson that repeats a question of its copy", "quiz", repeating("copy")],
])("an assignment is refused beside %s", (_, id, text) => {
	for (const name of ["one-link", "copy"]) author.write(`lessons/${name}`, { "lesson.md": pingLesson });
	author.addLesson(id, text);
	author.addAssignment(key.assignment);
	expect(() => author.publish()).toThrow(/Practice lessons contain their answers/);
});

test("a course warns while its assignment lacks a change to the lesson in the library", () => {
	author.write("lessons/one-link", { "lesson.md": pingLesson });
	author.addAssignment(key.assignment);
	expect(author.check()).toEqual([]);
	author.write("lessons/one-link", { "lesson.md": pingLesson.replace("Who answers?", "Who replies?") });
	expect(author.check()).toEqual([expect.stringMatching(/^warning: .*open the assignment's key/)]);
});

test("a copy of an exercise is recognised when only its second language is assigned", async () => {
	for (const name of ["rising", "copy"]) author.write(`lessons/${name}`, { ...exerciseFiles, ...twoLanguageFiles });
	author.add("lesson", "copy");
	await assign("rising", ["python"]);
	expect(author.check()).toEqual([expect.stringMatching(/^error: .* same question/)]);
});

/** As in the window, whose library keeps the key. */
async function assignWithKey(id: string): Promise<void> {
	const lessons = [{ text: readListedLessonText(id, "en", author), isOpen: false, questions: [] }];
	const made = await makeAssignment({ title: "Test", seeds: 1, points: {}, lessons }, trustingTester);
	MarkingFolder.in(author.library, made.assignment.id).open(made);
	author.addAssignment(made.assignment);
}

const leak = (subject: string): RegExp => new RegExp(`^error: ${subject} has the model solution`);

test("an assigned exercise is refused beside a lab that runs its solution, but not beside its starter code", async () => {
	author.write("lessons/rising", exerciseFiles);
	author.write("labs/counter", exerciseFiles);
	author.add("lab", "counter");
	await assignWithKey("rising");
	expect(author.check()).toEqual([]);
	author.write("labs/counter", { "counter.js": `\n${exerciseFiles["solution.js"]}` });
	expect(author.check()).toEqual([expect.stringMatching(leak("The lab “counter”"))]);
});

test("an assigned design task is refused beside its model, also under other names or in a practice lesson", async () => {
	author.write("lessons/canteen", taskFiles);
	author.write("labs/shop", { "lab.yaml": designs.oneRegion });
	author.add("lab", "shop");
	await assignWithKey("canteen");
	expect(author.check()).toEqual([]);
	author.write("labs/shop", { "lab.yaml": designs.right.replaceAll("web-1", "first") });
	expect(author.check()).toEqual([expect.stringMatching(leak("The lab “shop”"))]);
	author.drop("lab", "shop");
	author.addLesson("quiz", `${quizLesson.replace("lab: ping", "lab: shop")}\n::run[Start]{until=1s}\n`);
	expect(author.check()).toEqual([expect.stringMatching(leak("A lab of the lesson “Quiz”"))]);
});

test("an assignment has no names of pictures, and is still recognised as a copy of its lesson", async () => {
	const svg = (width: number): string => `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="9"/>`;
	const text = quizLesson.replace("] two", "] ![A](wrong.svg)").replace("] three", "] ![B](right.svg)");
	for (const id of ["quiz", "copy"])
		author.write(`lessons/${id}`, { "lesson.md": text, "wrong.svg": svg(1), "right.svg": svg(2) });
	await assign("quiz");
	expect(author.check()).toEqual([]);
	const course = author.publish();
	expect(Object.keys(course.assignments[0]?.parts[0]?.pictures ?? {})).toHaveLength(2);
	expect(courseJson(course)).not.toMatch(/(right|wrong)\.svg/);
	author.add("lesson", "copy");
	expect(author.check()).toEqual([expect.stringMatching(/^error: .* same question/)]);
});

test.each([
	["an answer", ':::number{#done answer="latest jobs.job done before 4s"}\nHow many?\n:::'],
	["a goal", ':::task{#done condition="latest jobs.job done >= 1 before 4s" solution="crash laptop"}\nDo it.\n:::'],
	["a chart", ":::chart[Done]\n- Done: `latest jobs.job done before 4s`\n:::"],
])("a period that %s would ignore is in no assignment or course", async (_, block) => {
	const lesson = quizLesson.replace("lab: ping", "lab: server-on-fire");
	author.addLesson("quiz", `${lesson}\n::run[Start]{until=7s}\n\n## Later\n\n${block}\n`);
	expect(author.check()).toEqual([expect.stringMatching(/^error: .* remove its period/)]);
	await expect(assign("quiz")).rejects.toThrow("remove its period");
	author.write("lessons/quiz", {
		"lesson.md": `${lesson}\n::run[Start]{until=7s}\n\n## Later\n\n{latest jobs.job done before 4s}\n`,
	});
	expect(author.check()).toEqual([]);
});

test("a question from a lesson outside the course is left out", () => {
	author.write("lessons/one-link", { "lesson.md": pingLesson });
	author.addLesson("quiz", repeating("one-link"));
	expect(author.publish().lessons[0]?.earlier).toBeNull();
	author.add("lesson", "one-link");
	expect(author.publish().lessons[0]?.earlier?.lesson).toBe("one-link");
});

test("assigned built-in questions give only a warning", async () => {
	author.add("lesson", "load-balancer");
	author.addLesson("adapted", readListedLessonText("load-balancer").text);
	await assign("load-balancer");
	expect(author.check()).toEqual([expect.stringMatching(/^warning: .* public/)]);
});

test("assigning a practice lesson of the last edition gives a warning", () => {
	author.addLesson("one-link", pingLesson);
	author.publish();
	author.drop("lesson", "one-link");
	author.addAssignment(key.assignment);
	expect(author.check()).toEqual([expect.stringMatching(/^warning: The last edition had answers/)]);
});

test("a broken or deleted lesson prevents saving", () => {
	author.addLesson("quiz", "No head");
	expect(() => author.publish()).toThrow(/expected the head/);
	rmSync(folder.file("teacher/lessons"), { recursive: true });
	expect(() => author.publish()).toThrow(/no longer in your library/);
});

test("a reopened course keeps material that the library lacks, and an older file does not turn it back", () => {
	const first = readCourse(fixtureJson, "course");
	author.add("lab", "ping");
	author.plans.reopen(first);
	const second = author.publish();
	const items = [...first.items, { kind: "lab", id: "ping", title: "ping" }];
	expect(second).toEqual({ ...first, version: 6, edition: 2, items });
	expect(author.plans.reopen(first).relation).toBe("older");
	expect(author.publish()).toEqual(second);
});

test("quorate course lists format 1 under the ids that hold students' progress", async () => {
	const { code, out } = await runCli(["course", courseFixture]);
	expect(code).toBe(0);
	expect(out).toContain("Networks, edition 1\n1. Quiz (lesson quiz-27ad1e3f)");
});

test.each([
	[{ version: 7 }, /course format 7/],
	[{ id: "../outside" }, /damaged/],
	[{ assignments: [key] }, /damaged/],
	[{ assignments: [] }, /expected one copy/],
	[{ items: [{ kind: "lab", id: "ping", title: "" }] }, /not listed/],
	[{ lessons: [] }, /neither in the file/],
	[{ labs: [{ id: "counter", text: "nodes: 3", guide: "" }] }, /error: counter/],
])("quorate course rejects unusable file %#", async (change, message) => {
	writeFileSync(folder.file("a.json"), JSON.stringify({ ...JSON.parse(fixtureJson), ...change }));
	const { code, out, err } = await runCli(["course", folder.file("a.json")]);
	expect([code, out + err]).toEqual([2, expect.stringMatching(message)]);
});

test("a damaged file is either refused with a message or read exactly", async () => {
	const isHandled = (at: number, length: number, inserted: string): void => {
		const json = fixtureJson.slice(0, at) + inserted + fixtureJson.slice(at + length);
		try {
			expect(readCourse(json, "course")).toEqual(JSON.parse(json));
		} catch (error) {
			if (!(error instanceof QuorateError)) throw error;
		}
	};
	await fc.assert(fc.property(fc.nat(fixtureJson.length), fc.nat(20), fc.string(), isHandled), {
		seed: 1,
		numRuns: 300,
	});
});
