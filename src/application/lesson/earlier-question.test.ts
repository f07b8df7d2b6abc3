import { expect, test } from "vitest";
import type { ActionLog, LessonAction } from "./action-log.ts";
import { withApplicableOpening } from "./earlier-question.ts";
import type { Lesson } from "./lesson.ts";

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
	["does not appear in a lesson that was begun without it", "first", [input("draft", "why")], false],
])("the opening question %s", (_, finishedLesson, log, isAsked) => {
	const { earlier } = withApplicableOpening(lesson, log, (id) => id === finishedLesson);
	expect(earlier !== null).toBe(isAsked);
});
