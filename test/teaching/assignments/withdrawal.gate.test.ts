/** Questions that are withdrawn from a key, and brought back before an edition is published without them. */
import { expect, test } from "vitest";
import { planCorrection } from "../../../src/main/teaching/assignment/correct-assignment.ts";
import type { AssignmentKey } from "../../../src/teaching/assignment/assignment.ts";
import { noChoices } from "../../../src/teaching/assignment/correction/correction.ts";
import { questionsOf } from "../../../src/teaching/assignment/questions.ts";
import { correctKey } from "../../../src/teaching/marking/key-correction.ts";
import { listKeyQuestions } from "../../../src/teaching/marking/question-list.ts";
import { firstSeeds } from "../../support/depth.ts";
import { drawsOf } from "../../support/programs/random-modules.ts";
import { makeTestAssignment, pingLesson, trustingTester } from "../../support/teaching/assignment.ts";
import { plan } from "../../support/teaching/corrections.ts";

const key = await makeTestAssignment({ seeds: 1 });
const names = ["answers", "who", "order", "why", "cut"].map((id) => `one-link/${id}`);
const setDropped = (from: AssignmentKey, question: string, drop: boolean) => correctKey(from, { question, drop });
const askedIds = ({ assignment }: AssignmentKey) =>
	questionsOf(assignment.parts[0]!.cases[0]!.lesson).map(({ id }) => id);

test.each(firstSeeds(5, 100))("withdrawals that are undone in any order lose no correction, with seed %i", (seed) => {
	const below = drawsOf(seed);
	const withdrawn = new Set<string>();
	let [present, neverWithdrawn] = [key, key];
	for (let step = 0; step < 12; step++) {
		const question = names[below(names.length)]!;
		const isCorrectable = !withdrawn.has(question) && names.indexOf(question) < 2;
		if (isCorrectable && below(2) === 0) {
			const correction = { question, answer: String(1 + below(2)) };
			[present, neverWithdrawn] = [correctKey(present, correction), correctKey(neverWithdrawn, correction)];
		} else if (withdrawn.delete(question)) present = setDropped(present, question, false);
		else if (withdrawn.size < names.length - 1) {
			withdrawn.add(question);
			present = setDropped(present, question, true);
		}
		expect(listKeyQuestions(present).map(({ state }) => state === "withdrawn")).toEqual(
			names.map((name) => withdrawn.has(name)),
		);
	}
	for (const question of withdrawn) present = setDropped(present, question, false);
	expect(present.assignment).toEqual(key.assignment);
	expect(present.parts[0]?.cases).toEqual(neverWithdrawn.parts[0]?.cases);
	expect(plan(present, pingLesson).review.effects).toEqual([]);
});

test.each(names)("the withdrawal of %s outlasts a saved edition, and ends with a published one", async (question) => {
	const withdrawn = setDropped(key, question, true);
	const save = (text: string) => {
		const lessons = [{ text, fileName: "lesson.md", id: "one-link", language: "en" }];
		return planCorrection({ key: withdrawn, lessons, choices: noChoices, stage: "saving" });
	};
	expect(save(pingLesson).review.effects).toEqual([]);
	const saved = await save(pingLesson.replace("## Two nodes", "## Both nodes")).verify(trustingTester);
	expect(askedIds(saved)).toEqual(askedIds(key));
	expect(questionsOf(setDropped(saved, question, false).parts[0]!.cases[0]!)).toEqual(
		questionsOf(key.parts[0]!.cases[0]!),
	);

	const published = await plan(withdrawn, pingLesson).verify(trustingTester);
	expect(published.assignment.changes).toMatchObject([{ kind: "withdrawn", question: question.split("/")[1] }]);
	expect(() => setDropped(published, question, false)).toThrow("cannot be undone");
	expect(plan(published, pingLesson).review.effects).toEqual([]);
});

test("a question that an earlier release dropped does not return with the answer from before its correction", () => {
	const corrected = correctKey(key, { question: "one-link/who", answer: "1" });
	const { cases } = setDropped(corrected, "one-link/who", true).parts[0]!;
	const released = { ...corrected, parts: [{ ...corrected.parts[0]!, cases }] };
	expect(() => setDropped(released, "one-link/who", false)).toThrow("cannot be undone");
});
