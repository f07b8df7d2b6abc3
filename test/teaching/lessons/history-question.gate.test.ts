// Also runs under Wine.
/** A `history` question from its source to its marks. orders.test.ts tests the search. */
import { afterAll, describe, expect, test } from "vitest";
import { exportableQuestions } from "../../../src/main/teaching/lesson-export/filled-lesson.ts";
import { teacherDocument } from "../../../src/main/teaching/lesson-export/teacher-page.ts";
import { describeMistake, readQuestionState } from "../../../src/renderer/features/lessons/history/question-state.ts";
import { canShowVerdicts, chooseMainAction } from "../../../src/renderer/features/lessons/state/lesson-state.ts";
import { assert } from "../../../src/shared/errors.ts";
import { readKey } from "../../../src/teaching/assignment/assignment.ts";
import { findQuestion } from "../../../src/teaching/assignment/questions.ts";
import { correctKey } from "../../../src/teaching/marking/key-correction.ts";
import { createHandIn, makeTestAssignment, trustingTester } from "../../support/teaching/assignment.ts";
import { mark, plan } from "../../support/teaching/corrections.ts";
import { filledLesson } from "../../support/teaching/filled-lessons.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { parseTestLesson, setUpTab } from "./lesson-page.ts";
import type { LessonTab } from "./lesson-tab.ts";

const lesson = `---
title: Histories
summary: Two histories.
lab: ping
---

## Old

:::history{#old model=sequential verdict=sequential}
Find an order.

- Ann writes x = 1 from 0 to 4
- Bob reads x = 0 from 5 to 8
- Cat reads x = 0 from 5 to 8

> Both reads come first.
:::

## Stale

:::history{#stale model=linearizable verdict=sequential}
Find an order.

- Ann writes y = 1 from 0 to 4
- Bob reads y = 0 from 4 to 8
:::
`;

const folder = new TempFolder();
afterAll(() => folder.remove());
let tab: LessonTab;
setUpTab((newTab) => {
	tab = newTab;
});

const catLine = "- Cat reads x = 0 from 5 to 8";
const manyReads = (count: number, client: (index: number) => string): string =>
	Array.from({ length: count }, (_, index) => {
		const start = 2 * (index % 8);
		return `- ${client(index)} reads x = 0 from ${start} to ${start + 2}`;
	}).join("\n");

test.each([
	["verdict=sequential", "verdict=linearizable", 9, "this history is sequentially consistent, but not linearizable"],
	["verdict=sequential", "verdict=causal", 9, "so expected verdict=sequential"],
	[" verdict=sequential", "", 9, "verdict"],
	["Cat reads x = 0", "Cat reads x = 7", 9, "not even causally consistent"],
	["model=sequential", "model=eventual", 9, "expected model=linearizable, sequential or causal"],
	["model=sequential", "model=causal", 9, "client=Ann or Bob or Cat"],
	["model=sequential", "model=causal client=Ann", 9, "only one operation"],
	["model=sequential", "model=sequential client=Ann", 9, "only model=causal has a client"],
	[catLine, "- Cat read 0", 14, 'expected an operation such as "Ann writes x = 1 from 0 to 3"'],
	[catLine, "- Bob reads x = 0 from 7 to 9", 14, 'overlaps "Bob reads x = 0 from 5 to 8"'],
	[catLine, "- Cat reads x = 0 from 8 to 5", 14, "at least 2 after the start"],
	[catLine, "- Cat reads x = 0 from 5 to 17", 14, "expected times from 0 to 16"],
	[catLine, "- Cat writes x = 1 from 5 to 8", 14, "x = 1 is written twice"],
	[catLine, "- Cat writes x = 0 from 5 to 8", 14, "x starts as 0"],
	[catLine, manyReads(3, (index) => `C${index}`), 16, "at most 4 clients"],
	[catLine, manyReads(9, (index) => `C${index % 2}`), 22, "at most 10 operations"],
	["- Bob reads y = 0 from 4 to 8\n", "", 21, "at least two operations"],
	["\n## Stale\n", "\n::run[Start]{until=1s}\n\n## Stale\n", 19, "no other history, run, drawing or task"],
])("a mistake in the source is reported with its line: %#", (original, replacement, line, message) => {
	const parse = (): unknown => parseTestLesson(lesson.replace(original, replacement));
	expect(parse).toThrow(`:${line}:`);
	expect(parse).toThrow(message);
});

describe("in practice", () => {
	const displayed = (key: string) => {
		const progress = tab.block(key);
		assert(progress.block.kind === "history", "a history");
		const { placement, mistake } = readQuestionState(tab.lesson.state, progress, progress.block);
		return { placement, feedback: mistake && describeMistake(progress.block, mistake) };
	};

	test("an unfinished placement survives a reload, and cannot be submitted", async () => {
		await tab.practise(parseTestLesson(lesson), 1);
		await tab.lesson.edit(tab.block("old"), { chosen: [2, 0], text: "3 17" });
		await tab.reload();
		expect(Object.fromEntries(displayed("old").placement.moments)).toEqual({ 0: 17, 2: 3 });
		expect(chooseMainAction(tab.lesson.state).kind).toBe("incomplete");
	});

	test("a wrong order names the read, and a placement follows its operations when the author reorders them", async () => {
		await tab.practise(parseTestLesson(lesson), 1);
		await tab.answer({ chosen: [1, 0, 2], text: "1 2 3" });
		const feedback = "Cat reads x = 0, but in your order this read would return 1.";
		expect(displayed("old").feedback).toBe(feedback);
		await tab.openLesson(parseTestLesson(lesson.replace(`${catLine}\n`, "").replace("- Ann", `${catLine}\n- Ann`)));
		expect(displayed("old").feedback).toBe(feedback);
		await tab.answer({ chosen: [0, 2, 1], text: "1 2 3" });
		expect(tab.block("old").status).toBe("done");
	});

	test("the right answer that no order exists hides the moments of an earlier attempt", async () => {
		await tab.practise(parseTestLesson(lesson), 2);
		await tab.answer({ chosen: [0, 1], text: "10 30" });
		expect(displayed("stale").placement.moments.size).toBe(2);
		await tab.answer({ chosen: [0, 1], text: "none 10 30" });
		expect(tab.block("stale").status).toBe("done");
		expect(displayed("stale").placement).toEqual({ moments: new Map(), deniesOrder: true });
	});

	test("the drawing of a run shows no verdict until the step's question is answered", async () => {
		await tab.practise("consistency", 3);
		expect(canShowVerdicts(tab.lesson.state)).toBe(false);
		await tab.answer({ chosen: [0] });
		expect(canShowVerdicts(tab.lesson.state)).toBe(true);
		expect(canShowVerdicts({ ...tab.lesson.state, isAssigned: true })).toBe(false);
	});
});

describe("in an assignment", async () => {
	const key = await makeTestAssignment({ lesson, seeds: 1 });
	let studentCount = 0;
	const handIn = (answers: { readonly [question: string]: string }): string =>
		createHandIn({ folder: folder.path, key, student: { name: `Student ${++studentCount}`, number: "" }, answers });

	test("the file has neither verdict nor feedback", () => {
		expect(readKey(JSON.stringify(key), "key")).toEqual(key);
		const question = findQuestion(key.assignment.parts[0]!.cases[0]!.lesson, "old");
		expect(question).toEqual({
			kind: "history",
			id: "old",
			text: "Find an order.",
			model: "sequential",
			operations: expect.any(Array),
			feedback: "",
		});
	});

	test.each([
		["2, 3, 1", "none", [2, 2]],
		["3, 2, 1", "2, 1", [2, 0]],
		["2, 1, 3", "1, 2", [0, 0]],
		["none", "None", [0, 2]],
	])("the answers %s and %s get the points %j", (old, stale, points) => {
		expect(mark(handIn({ old, stale }), key).questions.map((question) => question.points)).toEqual(points);
	});

	test("an answer sheet with an incomplete order is refused", () => {
		expect(() => handIn({ old: "2, 1" })).toThrow("expected each operation of the order once, or none");
	});

	test("a placement from the page is marked, and the mark says that other orders are right too", async () => {
		await tab.openAssignment(key);
		await tab.answer({ chosen: [2, 1, 0], text: "0 5 9" });
		expect((await tab.handIn(key)).questions[0]).toMatchObject({
			state: "right",
			asked: expect.stringContaining("Ann writes x = 1 from 0 to 4; Bob reads x = 0 from 5 to 8; Cat reads x = 0"),
			answer: "Cat reads x = 0, Bob reads x = 0, Ann writes x = 1",
			expected: "Any order that fits, such as: Bob reads x = 0, Cat reads x = 0, Ann writes x = 1",
		});
	});

	test("after a correction of the model, an earlier answer is marked as it was asked", async () => {
		const path = handIn({ old: "2, 3, 1" });
		const corrected = await plan(key, lesson.replace("model=sequential", "model=linearizable")).verify(trustingTester);
		expect(mark(path, corrected).questions[0]).toMatchObject({ state: "right", askedIn: 1 });
		expect(() => correctKey(key, { question: "one-link/old", answer: "1, 2, 3" })).toThrow("follow from the history");
	});
});

test("Moodle and QTI leave histories out, and the teacher's page has their operations and answers", () => {
	const filled = filledLesson("consistency-by-hand");
	expect(exportableQuestions(filled).map(({ id }) => id)).toEqual(["models"]);
	const page = teacherDocument([filled]);
	expect(page).toContain("Ann writes x = 1 from 0 to 10; Bob reads x = 0 from 5 to 9");
	expect(page).toContain("such as: Bob reads x = 0, Ann writes x = 1, Cat reads x = 1");
	expect(page).toContain("No such order exists.");
});
