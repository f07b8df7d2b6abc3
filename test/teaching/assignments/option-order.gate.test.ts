// Also runs under Wine.
/** The order of options in new assignments, in their later editions, and in those of releases. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { type AssignmentKey, readKey } from "../../../src/teaching/assignment/assignment.ts";
import { copyKey } from "../../../src/teaching/assignment/copy-key.ts";
import { questionsOf } from "../../../src/teaching/assignment/questions.ts";
import { readCourse } from "../../../src/teaching/course/course.ts";
import { optionTexts } from "../../../src/teaching/lesson/editions/layout.ts";
import type { Lesson } from "../../../src/teaching/lesson/lesson.ts";
import { makeTestAssignment, trustingTester } from "../../support/teaching/assignment.ts";
import { mark, plan } from "../../support/teaching/corrections.ts";

const questionCount = 40;
const questions = Array.from(
	{ length: questionCount },
	(_, number) =>
		`:::choice{#q${number}}\nWhich?\n\n- [x] Right ${number}\n- [ ] Apple\n- [ ] Pear\n- [ ] Plum\n- [ ] None of these\n:::`,
);
const steps = questions.map((question, number) => `## Step ${number}\n\n${question}`);
const lesson = `---\ntitle: Fruit\nsummary: Choices.\nlab: ping\n---\n\n${steps.slice(0, 20).join("\n\n")}\n\n${questions.slice(20).join("\n\n")}\n`;

const ordersIn = (shown: Lesson): readonly (readonly string[])[] =>
	questionsOf(shown)
		.filter(({ kind }) => kind === "choice")
		.map(optionTexts);
const studentsOrders = ({ assignment }: AssignmentKey) => ordersIn(assignment.parts[0]!.cases[0]!.lesson);

const key = await makeTestAssignment({ lesson, seeds: 1 });

test("the right option is in every place but the last, and the key has the students' order", () => {
	const orders = studentsOrders(key);
	const places = orders.map((order) => order.findIndex((text) => text.startsWith("Right")));
	expect(new Set(places)).toEqual(new Set([0, 1, 2, 3]));
	expect(places.filter((place) => place === 0).length).toBeLessThan(questionCount / 2);
	expect(new Set(orders.map((order) => order.at(-1)))).toEqual(new Set(["None of these"]));
	expect(ordersIn(key.parts[0]!.cases[0]!)).toEqual(orders);
});

test("a later edition keeps the order, although an option is reworded and the author's order changes", async () => {
	const edited = lesson.replaceAll("- [ ] Apple\n- [ ] Pear", "- [ ] Pear\n- [ ] Apples");
	const next = await plan(key, edited).verify(trustingTester);
	const expected = studentsOrders(key).map((order) => order.map((text) => text.replace("Apple", "Apples")));
	expect(studentsOrders(next)).toEqual(expected);
});

test("the next edition of a released assignment keeps the author's order", async () => {
	// Releases never set this.
	const parts = key.parts.map(({ isShuffled: _, ...part }) => part);
	const next = await plan({ ...key, parts }, lesson).verify(trustingTester);
	expect(new Set(studentsOrders(next).map((order) => order.slice(1).join()))).toEqual(
		new Set(["Apple,Pear,Plum,None of these"]),
	);
});

const samples = "test/fixtures/assignments";
const quiz = readFileSync(`${samples}/format-13/quiz/lesson.md`, "utf8");
const readSample = (folder: string): AssignmentKey =>
	readKey(readFileSync(`${samples}/${folder}/quiz.key.json`, "utf8"), "sample");
const statesOf = (folder: string, marking: AssignmentKey): readonly string[] =>
	mark(`${samples}/${folder}/hand-in.quorate`, marking).questions.map(({ state }) => state);
const meaningfulOrders = [
	["A crash", "A cut link", "Both A and B", "A faster disk"],
	["0", "1", "2", "3", "4"],
];

test("a new assignment keeps the positions that an option names, and sorts numbers", async () => {
	const made = await makeTestAssignment({ lesson: quiz, seeds: 1 });
	expect(studentsOrders(made)).toEqual(meaningfulOrders);
	expect(ordersIn(made.parts[0]!.cases[0]!)).toEqual(meaningfulOrders);
	expect(plan(made, quiz).review.effects).toEqual([]);
});

test("an author can ask for a fixed order", async () => {
	const fixed = await makeTestAssignment({ lesson: lesson.replaceAll(/\{#q\d+/g, "$& order=fixed"), seeds: 1 });
	expect(new Set(studentsOrders(fixed).map((order) => order.slice(1).join()))).toEqual(
		new Set(["Apple,Pear,Plum,None of these"]),
	);
});

test("a file that release 0.7.0 has shuffled keeps its order and its marks in the next edition", async () => {
	const released = readSample("shuffled-ee29046e");
	expect(studentsOrders(released)).not.toEqual(meaningfulOrders);
	expect(plan(released, quiz).review.effects).toEqual([]);
	const next = await plan(released, `${quiz}\nThat was all.\n`).verify(trustingTester);
	expect(studentsOrders(next)).toEqual(studentsOrders(released));
	expect(statesOf("shuffled-ee29046e", next)).toEqual(["right", "right"]);
});

test("a fixed order repairs such a file in its next edition, and earlier answers keep their options", async () => {
	const released = readSample("shuffled-ee29046e");
	const next = await plan(released, quiz.replace("{#both", "$& order=fixed")).verify(trustingTester);
	expect(studentsOrders(next)).toEqual([meaningfulOrders[0], studentsOrders(released)[1]]);
	expect(statesOf("shuffled-ee29046e", next)).toEqual(["right", "right"]);
});

test("the next term's copy of such a file has the author's positions and sorted numbers", () => {
	const copy = copyKey(readSample("shuffled-ee29046e"), "0".repeat(16));
	expect(studentsOrders(copy)).toEqual(meaningfulOrders);
	expect(ordersIn(copy.parts[0]!.cases[0]!)).toEqual(meaningfulOrders);
	expect(copy.assignment.version).toBe(14);
	expect(plan(copy, quiz).review.effects).toEqual([]);
});

test("the samples of format 13 and course format 5 open with their order", () => {
	const sample = readSample("format-13");
	const course = readCourse(readFileSync("test/fixtures/courses/format-5.course.json", "utf8"), "sample");
	expect([sample.version, sample.assignment.version, course.version]).toEqual([13, 13, 5]);
	expect(studentsOrders(sample)).toEqual(meaningfulOrders);
	expect(course.assignments).toEqual([sample.assignment]);
	expect(statesOf("format-13", sample)).toEqual(["right", "right"]);
});
