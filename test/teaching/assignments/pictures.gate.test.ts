// Also runs under Wine.
/** Pictures, formulas and links in assignments and exports. Never change the JSON files in format-9-pictures/. */
import { readFileSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { strFromU8, unzipSync } from "fflate";
import { expect, test } from "vitest";
import { planCorrection } from "../../../src/main/teaching/assignment/correct-assignment.ts";
import { makeAssignment } from "../../../src/main/teaching/assignment/new-assignment.ts";
import { parseWithLabs, readLesson, readLessonText } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { exportLessons } from "../../../src/main/teaching/lesson-export/export-lessons.ts";
import { lessonTextOf } from "../../../src/main/teaching/marking/lesson-source.ts";
import type { AssignmentKey } from "../../../src/teaching/assignment/assignment.ts";
import { readAssignment, readKey } from "../../../src/teaching/assignment/assignment.ts";
import { noChoices } from "../../../src/teaching/assignment/correction/correction.ts";
import { assignCases } from "../../../src/teaching/assignment/student.ts";
import { copyFolder } from "../../support/copy-folder.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { testNeeding } from "../../support/system-needs.ts";
import { pingLesson, trustingTester } from "../../support/teaching/assignment.ts";
import { Course } from "../marking/course.ts";

const pathOf = (name: string): string =>
	join(import.meta.dirname, "../../fixtures/assignments/format-9-pictures", name);
const text = readLessonText(pathOf("ring/lesson.md"));
const ring = readFileSync(pathOf("ring/ring.svg"), "base64");
const keys = readFileSync(pathOf("ring/keys.png"), "base64");
const copiesIn = (file: unknown) => [ring, keys].map((picture) => JSON.stringify(file).split(picture).length - 1);
const settings = { title: "Ring", seeds: 2, points: {} };

test("an assignment has each picture once, and those of the answers only in its key", async () => {
	const key = await makeAssignment({ ...settings, lessons: [{ text, isOpen: false, questions: [] }] }, trustingTester);
	expect(key.parts[0]?.cases).toHaveLength(2);
	expect(copiesIn(key.assignment)).toEqual([1, 0]);
	expect(copiesIn(key)).toEqual([1, 1]);
});

test("a key whose pictures are too large for the marking screen is refused", async () => {
	const pictureFiles = {
		...text.pictureFiles,
		"ring.svg": Buffer.concat([Buffer.from(ring, "base64"), Buffer.alloc(1_000_000, " ")]),
	};
	const lessons = [..."abcd"].map((id) => ({ text: { ...text, id, pictureFiles }, isOpen: false, questions: [] }));
	await expect(makeAssignment({ ...settings, lessons }, trustingTester)).rejects.toThrow(/With its pictures/);
});

test("the pictures of a saved assignment reach the student and the feedback page", async () => {
	const path = pathOf("ring.assignment.json");
	const assignment = readAssignment(readFileSync(path, "utf8"), path);
	expect(copiesIn(assignCases(assignment, { name: "Ada", number: "" }))).toEqual([1, 0]);
	const course = new Course();
	course.write("key.json", readFileSync(pathOf("ring.key.json")));
	expect(readKey(readFileSync(pathOf("ring.key.json"), "utf8"), "key").assignment).toEqual(assignment);
	const answers = course.write("answers.yaml", "ring:\n  keys: 1\n  why: They are large.\n");
	await runCli(["assignment", "work", path, "--name", "Ada", "--answers", answers, "--out", course.file("in")]);
	await course.mark();
	const [page] = course.pages();
	expect(copiesIn(page)).toEqual([1, 1]);
	expect(page).toMatch(/<msup><mn>2<\/mn><mn>1[26]<\/mn>/);
});

test("a key's lesson finds its pictures again, and an earlier release's key keeps their names in a correction", async () => {
	const correct = (key: AssignmentKey, lesson: typeof text) =>
		planCorrection({ key, lessons: [lesson], choices: noChoices }).review;
	const key = await makeAssignment({ ...settings, lessons: [{ text, isOpen: false, questions: [] }] }, trustingTester);
	const fromKey = lessonTextOf(key, 0, key.parts[0]!.source!);
	expect(Object.keys(fromKey.pictureFiles ?? {}).toSorted()).toEqual(["keys.png", "ring.svg"]);
	expect(correct(key, fromKey).edition).toBeNull();
	expect(correct(readKey(readFileSync(pathOf("ring.key.json"), "utf8"), "key"), text).effects).toEqual([]);
});

test("every export has the pictures, formulas and addresses", () => {
	const parsed = parseWithLabs(text);
	const page = strFromU8(exportLessons([parsed], "page"));
	const moodle = strFromU8(exportLessons([parsed], "moodle"));
	const qti = unzipSync(exportLessons([parsed], "qti"));
	const item = strFromU8(qti["items/ring-keys.xml"]!);
	for (const document of [page, moodle, item]) {
		expect(document).toContain("https://example.org/paper?a=1&amp;b=2");
		expect(document).toMatch(/<math [^>]*MathML"><msup><mn>2<\/mn><mn>12</);
	}
	expect(copiesIn(page)).toEqual([2, 2]);
	const [, name] = /@@PLUGINFILE@@\/(\w+\.png)/.exec(moodle)!;
	expect(moodle).toContain(`</text><file name="${name}" path="/" encoding="base64">${keys}<`);
	const [, svg] = /src="(\w+\.svg)"/.exec(item)!;
	expect(strFromU8(qti["imsmanifest.xml"]!)).toContain(`<file href="items/${svg}"/>`);
	expect(strFromU8(qti[`items/${svg}`]!)).toContain(`href="data:image/svg+xml;base64,${ring}"`);
});

test("an earlier question brings its own pictures", () => {
	const course = new Course();
	copyFolder(pathOf("ring"), course.file("lessons/ring"));
	course.write("lessons/next/lesson.md", pingLesson.replace("lab: ping", "lab: ping\nrepeats: ring why"));
	expect(copiesIn(readLesson("next", "en", { library: course.path }).lesson.earlier)).toEqual([0, 1]);
});

testNeeding("symlinks", "the check warns about a picture that is a link to another folder", async () => {
	const course = new Course();
	copyFolder(pathOf("ring"), course.file("ring"));
	rmSync(course.file("ring/keys.png"));
	symlinkSync(pathOf("ring/keys.png"), course.file("ring/keys.png"));
	const { out } = await runCli(["lessons", course.file("ring/lesson.md"), "--seeds", "1"]);
	expect(out).toMatch(/lesson.md:26:26: warning: .*no file keys.png.*PASS with 2 warnings/s);
});
