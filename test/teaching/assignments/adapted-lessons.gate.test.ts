/** Assignments made from a teacher's copy of a built-in lesson. */
import { expect, test } from "vitest";
import { listLessonWarnings, makeAssignment } from "../../../src/main/teaching/assignment/new-assignment.ts";
import { parseWithLabs, readListedLessonText } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { questionsOf } from "../../../src/teaching/assignment/questions.ts";
import { pingLesson, trustingTester } from "../../support/teaching/assignment.ts";

const text = { ...readListedLessonText("quorum"), id: "copy" };
const copy = { text, isOpen: false, questions: [] };
const extraSteps = parseWithLabs(text).lesson.steps.filter(({ isOptional }) => isOptional);
const extraIds = questionsOf({ steps: extraSteps }).map(({ id }) => id);

async function optionalQuestionIds(points: { [question: string]: number }): Promise<readonly string[]> {
	const { assignment } = await makeAssignment({ title: "Copy", seeds: 1, points, lessons: [copy] }, trustingTester);
	const steps = assignment.parts.flatMap(({ cases }) => cases.flatMap(({ lesson }) => lesson.steps));
	return questionsOf({ steps: steps.filter(({ isOptional }) => isOptional) }).map(({ id }) => id);
}

test("the extra part stays optional only if it gives no points", async () => {
	expect(extraIds).toHaveLength(1);
	expect(await optionalQuestionIds({})).toEqual([]);
	expect(await optionalQuestionIds({ [`copy/${extraIds[0]}`]: 0 })).toEqual(extraIds);
});

test("only questions copied from a built-in lesson are reported as public", () => {
	expect(listLessonWarnings([copy])).toEqual([expect.stringMatching(/2 questions .* public/)]);
	expect(listLessonWarnings([{ ...copy, text: { ...text, text: pingLesson } }])).toEqual([]);
});

test("a warning names its lesson by title, or by file for the command line", () => {
	const lessons = [{ ...copy, text: { ...text, text: `${pingLesson}\n![A ring](ring.png)\n` } }];
	expect(listLessonWarnings(lessons)).toEqual([expect.stringMatching(/^“One link”, line \d+: .*ring.png/)]);
	expect(listLessonWarnings(lessons, { namesFiles: true })).toEqual([expect.stringContaining(text.fileName)]);
});
