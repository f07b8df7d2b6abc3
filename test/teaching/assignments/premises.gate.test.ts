// Also runs under Wine.
/** Changes of the text above a question. The expected points were worked out by hand. */
import { afterAll, expect, test } from "vitest";
import type { AssignmentKey } from "../../../src/teaching/assignment/assignment.ts";
import { isRespelling } from "../../../src/teaching/assignment/correction/premise.ts";
import { listCorrectableQuestions } from "../../../src/teaching/marking/correctable-questions.ts";
import { correctKey } from "../../../src/teaching/marking/key-correction.ts";
import { makeTestAssignment, trustingTester } from "../../support/teaching/assignment.ts";
import { mark, Pupil, plan } from "../../support/teaching/corrections.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

const question = "one-link/majority";
const lessonWith = (step: string): string => `---\ntitle: Quiz\nsummary: Quiz.\nlab: ping\n---\n\n${step}\n`;
const five = lessonWith(
	"## A majority\n\nA cluster has five voters.\n\n:::number{#majority answer=3}\nHow many votes are a majority?\n:::\n\nThat was all.",
);
const seven = five.replace("five", "seven");
const first = await makeTestAssignment({ lesson: five, seeds: 1 });

function handIn(name: string, key: AssignmentKey, answer: string): string {
	const pupil = new Pupil(name, key);
	pupil.answer("majority", answer);
	return pupil.handIn(folder.path);
}
const ida = handIn("Ida", first, "3");
const outcome = (path: string, key: AssignmentKey) =>
	mark(path, key).questions.map(({ points, needsDecision }) => (needsDecision ? "undecided" : points))[0];
const earlierOf = (key: AssignmentKey) => listCorrectableQuestions(key)[0]?.earlier ?? [];

test("a changed premise is shown, and by default answers stay and nothing waits for a decision", async () => {
	const { review, verify } = plan(first, seven);
	expect(review.rewordings).toMatchObject([
		{ premise: { before: "A majority\nA cluster has five voters.", after: "A majority\nA cluster has seven voters." } },
	]);
	expect(review.effects.join()).not.toContain("changes no mark");
	const second = await verify(trustingTester);
	expect(second.assignment.parts[0]?.cases[0]?.lesson.history?.replaced).toBeUndefined();
	expect(mark(ida, second).questions).toEqual(mark(ida, first).questions);
	expect(earlierOf(second)).toEqual([]);
});

test.each([
	["the text above it", five, seven],
	["its heading", five.replace("A majority", "Five"), five.replace("A majority", "Seven")],
	["its own text", five.replace("a majority?", "most of five?"), five.replace("a majority?", "most of seven?")],
])("an answer that is fixed one edition after %s marks each edition as it was asked", async (name, before, after) => {
	const original = await makeTestAssignment({ lesson: before, seeds: 1 });
	const second = await plan(original, after, { keepsReworded: true }).verify(trustingTester);
	const paths = [handIn(`Ida ${name}`, original, "3"), handIn(`Max ${name}`, second, "4")];
	const fix = plan(second, after.replace("answer=3", "answer=4"), { confirmed: [question] });
	expect(fix.review.effects.at(-1)).toMatch(/Edition 1 asked it in other words: .*five/i);
	for (const third of [await fix.verify(trustingTester), correctKey(second, { question, answer: "4" })]) {
		expect(paths.map((path) => outcome(path, third))).toEqual(["undecided", 2]);
		expect(earlierOf(third).map(({ decision }) => decision)).toEqual(["wrongKey", "undecided"]);
		const decided = (decision: "newQuestion" | "wrongKey") => correctKey(third, { question, earlier: 2, decision });
		expect(paths.map((path) => outcome(path, decided("newQuestion")))).toEqual([2, 2]);
		expect(paths.map((path) => outcome(path, decided("wrongKey")))).toEqual([0, 2]);
	}
});

test("a premise that changes along with the answer is part of the decision", async () => {
	const lesson = seven.replace("answer=3", "answer=4");
	expect(plan(first, lesson).review.answers).toMatchObject([
		{
			inKey: "3",
			inLesson: "4",
			premise: { before: expect.stringContaining("five"), after: expect.stringContaining("seven") },
		},
	]);
	expect(outcome(ida, await plan(first, lesson, { replaced: [question] }).verify(trustingTester))).toBe(2);
	expect(outcome(ida, await plan(first, lesson, { confirmed: [question] }).verify(trustingTester))).toBe(0);
});

test("a corrected spelling, or a premise that the teacher has confirmed, asks for no later decision", async () => {
	const plans = [plan(first, five.replace("cluster", "clustter")), plan(first, seven, { confirmed: [question] })];
	for (const { verify } of plans)
		expect(outcome(ida, correctKey(await verify(trustingTester), { question, answer: "4" }))).toBe(0);
});

test.each([
	["five voters", "nine voters"],
	["a majority", "a minority"],
	["is synchronous", "is asynchronous"],
	["after 100 ms", "after 1000 ms"],
	["can crash", "can not crash"],
])("“%s” to “%s” is no matter of spelling", (before, after) => {
	expect(isRespelling({ before, after })).toBe(false);
});

test("text below the question, and new line breaks above it, are no change of its premise", () => {
	for (const lesson of [five.replace("That was", "That is"), five.replace("has five", "has\nfive")])
		expect(plan(first, lesson).review).toMatchObject({ rewordings: [], affectsWork: false });
});

test("of a long premise, the changed paragraph and the last one are shown", async () => {
	const long = five.replace("five voters.", `five voters.\n\n${"It has a long story. ".repeat(30)}\n\nAll are up.`);
	const key = await makeTestAssignment({ lesson: long, seeds: 1 });
	expect(plan(key, long.replace("five", "seven")).review.rewordings[0]?.premise?.after).toBe(
		"…\nA cluster has seven voters.\n…\nAll are up.",
	);
});

test("options that move under “Both A and B” are shown as a change of the question", async () => {
	const choice = (options: string): string =>
		lessonWith(`## One\n\n:::choice{#which}\nWhich?\n\n${options}\n- [x] Both A and B\n:::`);
	const key = await makeTestAssignment({ lesson: choice("- [ ] Crash\n- [ ] Cut\n- [ ] Disk"), seeds: 1 });
	expect(plan(key, choice("- [ ] Disk\n- [ ] Cut\n- [ ] Crash")).review.rewordings).toMatchObject([
		{ before: "Which? / Crash / Cut / Disk / Both A and B", after: "Which? / Disk / Cut / Crash / Both A and B" },
	]);
});
