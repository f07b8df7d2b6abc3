/** The order of options in new assignments, in their later editions, and in those of releases. */
import { expect, test } from "vitest";
import type { AssignmentKey } from "../../../src/application/assignment/assignment.ts";
import { questionsOf } from "../../../src/application/assignment/questions.ts";
import { optionTexts } from "../../../src/application/lesson/editions/layout.ts";
import type { Lesson } from "../../../src/application/lesson/lesson.ts";
import { makeTestAssignment, trustingTester } from "../../support/teaching/assignment.ts";
import { plan } from "../../support/teaching/corrections.ts";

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
