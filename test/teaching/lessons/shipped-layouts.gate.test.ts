// Also runs under Wine.
/** Saved progress still finds every step and option that the built-in lessons had in 0.5.0 and 0.6.0. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { lessonIds, shippedLessons } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import {
	type Rewordings,
	readRewordings,
	shippedHistory,
} from "../../../src/main/teaching/lesson-catalog/lesson-history.ts";
import { required } from "../../../src/shared/errors.ts";
import type { Layout } from "../../../src/teaching/lesson/editions/history.ts";
import { digestTexts, stampStep } from "../../../src/teaching/lesson/editions/layout.ts";
import { findOptions, findStep } from "../../../src/teaching/lesson/editions/resolve-work.ts";
import type { Lesson } from "../../../src/teaching/lesson/lesson.ts";

const acceptedDigests = (texts: Readonly<Record<string, string | null>> = {}): readonly string[] =>
	Object.keys(texts).flatMap((text) => (texts[text] === null ? digestTexts([text]) : []));

const shipped = (id: string): Lesson =>
	required(
		shippedLessons().find((lesson) => lesson.id === id),
		id,
	);

/** @param released by default, the layout of 0.5.0 */
function findLosses(present: Lesson, rewordings: Rewordings, released?: Layout): readonly string[] {
	const lesson = { ...present, history: shippedHistory(present, rewordings) };
	const frozen = released ?? lesson.history.unstamped ?? { steps: [], questions: {} };
	const { headings, options = {} } = rewordings[lesson.id] ?? {};
	const matches = frozen.steps.map((_, index) => findStep(lesson, required(stampStep(frozen, index), "a step")));
	const steps = frozen.steps.flatMap(({ heading }, index) => {
		const isKept = matches[index] !== undefined && matches.indexOf(matches[index]) === index;
		return isKept || acceptedDigests(headings).includes(heading) ? [] : `step ${index + 1}`;
	});
	// An opening question is checked in the lesson that it comes from.
	const questions = Object.entries(frozen.questions).filter(([key]) => !key.startsWith("earlier-"));
	const lostOptions = questions.flatMap(([key, question]) =>
		findOptions(lesson, key, question.options).flatMap((position, index) => {
			const isAccepted = acceptedDigests(options[key]).includes(question.options[index] as string);
			return position >= 0 || isAccepted ? [] : `option ${index + 1} of ${key}`;
		}),
	);
	return [...steps, ...lostOptions];
}

test.each(lessonIds())("%s has its steps and options of 0.5.0, or declares what became of them", (id) => {
	expect(findLosses(shipped(id), readRewordings()), "see docs/development/change-a-lesson.md").toEqual([]);
});

const stampedLayouts: { readonly [id: string]: Layout } = JSON.parse(
	readFileSync(new URL("../../fixtures/progress/release-7043e85d/layouts.json", import.meta.url), "utf8"),
);

test.each(Object.entries(stampedLayouts))(
	"%s has its steps and options of 0.6.0, or declares what became of them",
	(id, layout) => {
		expect(findLosses(shipped(id), readRewordings(), layout), "see docs/development/change-a-lesson.md").toEqual([]);
	},
);

test.each(["New", null])("a changed option or heading is a loss until it is declared as %s", (successor) => {
	const lesson = shipped("raft");
	const question = required(
		lesson.steps.flatMap(({ blocks }) => blocks).find((block) => block.kind === "predict"),
		"a question",
	);
	const option = required(question.options[0], "an option");
	const reworded = { ...question, options: question.options.with(0, { ...option, text: "New" }) };
	const textStep = required(
		lesson.steps.find(({ blocks }) => blocks.every((block) => !("id" in block))),
		"a step without a question",
	);
	const steps = lesson.steps.map((step) => ({
		...step,
		heading: step === textStep ? "New" : step.heading,
		blocks: step.blocks.map((block) => (block === question ? reworded : block)),
	}));
	const edited = { ...lesson, steps: steps.toReversed() };
	expect(findLosses(edited, {})).toEqual([`step ${lesson.steps.indexOf(textStep) + 1}`, `option 1 of ${question.id}`]);
	const declared = {
		headings: { [textStep.heading]: successor },
		options: { [question.id]: { [option.text]: successor } },
	};
	expect(findLosses(edited, { raft: declared })).toEqual([]);
});
