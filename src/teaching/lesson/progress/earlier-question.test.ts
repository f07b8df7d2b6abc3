import { expect, test } from "vitest";
import type { Lesson } from "../lesson.ts";
import type { ActionLog, LessonAction } from "./action-log.ts";
import { withApplicableOpening } from "./earlier-question.ts";

const lesson: Lesson = {
	id: "second",
	language: "en",
	title: "Second",
	minutes: 10,
	chapter: "",
	number: null,
	summary: "",
	goals: [],
	terms: {},
	steps: [{ heading: "", isOptional: false, blocks: [] }],
	earlier: {
		lesson: "first",
		title: "First",
		question: { kind: "write", id: "why", text: "Why?", start: "", model: "Because.", criteria: [] },
	},
};
const input = (kind: "draft" | "answer", block: string): LessonAction => ({ kind, block, chosen: [], text: "So." });
const openSnapshot: LessonAction = { kind: "restore", step: -1, reached: -1, isDone: false, answers: {}, hands: {} };

test.each<[string, string, ActionLog, boolean]>([
	["is asked after its lesson", "first", [], true],
	["is not asked after another lesson", "other", [], false],
	["stays once it is answered", "other", [input("answer", "earlier-why"), { kind: "next", to: 0 }], true],
	["stays once it has a draft", "other", [input("draft", "earlier-why")], true],
	["stays if it was open in a snapshot", "other", [openSnapshot], true],
	["is not asked in a repeated lesson", "first", [{ kind: "back", to: -1 }, { kind: "repeat" }], false],
	["does not appear in a lesson that was begun without it", "first", [input("draft", "why")], false],
])("the opening question %s", (_, finishedLesson, log, isAsked) => {
	const { earlier } = withApplicableOpening(lesson, log, { isFinished: (id) => id === finishedLesson, recent: null });
	expect(earlier !== null).toBe(isAsked);
});

test.each([
	["first", "why", false],
	["other", "earlier-why", false],
	["other", "why", true],
	["first", "how", true],
])("just after the lesson %s with an answer to %s, the opening question is asked: %s", (id, block, isAsked) => {
	const recent = { lesson: id, log: [input("answer", block)] };
	expect(withApplicableOpening(lesson, [], { isFinished: () => true, recent }).earlier !== null).toBe(isAsked);
});
