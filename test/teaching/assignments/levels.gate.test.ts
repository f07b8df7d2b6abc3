// Also runs under Wine.
/** Marks programs by levels, with the key in format-5/. If a test here fails, change the product and not those files. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { LessonSimulator } from "../../../src/engine/lesson/lesson-simulator.ts";
import { type CodeToTest, testCode } from "../../../src/engine/program-test/program-tests.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { markHandIn } from "../../../src/main/teaching/assignment/mark-hand-in.ts";
import { createPlanCache } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { ProgramMarker } from "../../../src/main/teaching/marking/program-marks.ts";
import { readAssignment, readKey } from "../../../src/teaching/assignment/assignment.ts";
import { type MarkedHandIn, markedHandIn } from "../../../src/teaching/assignment/marked-hand-in.ts";
import { withPointsMax } from "../../../src/teaching/assignment/points.ts";
import type { ProgramVerdict } from "../../../src/teaching/assignment/program-verdict.ts";
import { counterCode } from "../../support/teaching/exercise.ts";

const pathOf = (name: string): string => join(import.meta.dirname, "../../fixtures/assignments/format-5", name);
const keyText = readFileSync(pathOf("rising-numbers.key.json"), "utf8");
const key = readKey(keyText, "key");

/** @param code replaces that of the hand-in */
function mark(
	code?: string,
	runTest: (toTest: CodeToTest) => ProgramVerdict = (toTest) => testCode(engineContext, toTest),
): Promise<MarkedHandIn> {
	const file = { path: pathOf("forgetful.quorate"), file: "", hash: "", platformId: null, name: "" };
	const result = markHandIn(file, key, new LessonSimulator(engineContext, createPlanCache()));
	const questions = result.questions.map((question) => ({ ...question, answer: code ?? question.answer }));
	return new ProgramMarker(key, async (toTest) => runTest(toTest)).mark({ ...result, questions });
}

test("an assignment with levels has format 5, and opens", () => {
	const assignment = readAssignment(readFileSync(pathOf("rising-numbers.assignment.json"), "utf8"), "assignment");
	expect(assignment).toEqual(key.assignment);
	expect(assignment.version).toBe(5);
});

test("a key whose last level is not the full test is refused", () => {
	const edited = keyText.replaceAll('"test":null', '"test":{"kinds":[],"scenario":[]}');
	expect(() => readKey(edited, "key")).toThrow("expected the full test as the last of at least two levels");
});

test("a program that fails only after a crash gets the points of the level without faults", async () => {
	const result = await mark();
	expect(markedHandIn.parse(result)).toEqual(result);
	expect(result).toMatchObject({ flags: [], questions: [{ state: "partly", points: 0.5, pointsMax: 2 }] });
	const [question] = result.questions;
	expect(question?.test?.levels).toMatchObject([
		{ id: "no-faults", isPassed: true, failure: null, summary: "Passed 4 seeds: 4 runs with 0 faults." },
		{ id: "crashes", isPassed: false, failure: question?.test?.failure },
	]);
	expect(withPointsMax(question!, 10)).toMatchObject({ state: "partly", points: 2.5, pointsMax: 10 });
});

test("the solution gets all points and all levels", async () => {
	expect((await mark(counterCode.solution)).questions).toMatchObject([
		{ state: "right", points: 2, test: { levels: [{ isPassed: true }, { isPassed: true }] } },
	]);
});

test.each(["starter", "looping", "flooding", "broken"] as const)("the %s code gets no points", async (name) => {
	expect((await mark(counterCode[name])).questions).toMatchObject([
		{ state: "wrong", points: 0, test: { levels: [{ isPassed: false }, { isPassed: false }] } },
	]);
});

test("a level that could not be tested leaves the program to the teacher", async () => {
	const result = await mark(undefined, (toTest) => {
		const verdict = testCode(engineContext, toTest);
		return { ...verdict, levels: verdict.levels!.with(0, { ...verdict.levels![0]!, status: "incomplete" }) };
	});
	expect(result).toMatchObject({ flags: [{ kind: "failed" }], questions: [{ state: "toMark", points: null }] });
});
