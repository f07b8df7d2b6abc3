/** The stages of the shipped Raft project continue the student's code, in the lesson and in assignments. Runs no program. */
import { describe, expect, test } from "vitest";
import { makeAssignment } from "../../../src/main/teaching/assignment/new-assignment.ts";
import { parseWithLabs, readLessonText } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { required } from "../../../src/shared/errors.ts";
import { type ProgramLanguage, programLanguages } from "../../../src/shared/program/language.ts";
import { currentCode, inLanguage, programBlocksOf, starterCode } from "../../../src/teaching/lesson/exercise.ts";
import type { Lesson } from "../../../src/teaching/lesson/lesson.ts";
import { type ActionLog, languageField } from "../../../src/teaching/lesson/progress/action-log.ts";
import { foldLog } from "../../../src/teaching/lesson/progress/lesson-work.ts";
import { editorLanguage, inheritedCode } from "../../../src/teaching/lesson/progress/stages.ts";
import { trustingTester } from "../../support/teaching/assignment.ts";

const text = readLessonText("resources/lessons/exercise-raft/lesson.md");

async function assigned(languages: readonly ProgramLanguage[] | undefined): Promise<Lesson> {
	const lessons = [{ text, isOpen: false, questions: [] }];
	const key = await makeAssignment({ title: "Raft", seeds: 1, points: {}, languages, lessons }, trustingTester);
	return required(key.assignment.parts[0]?.cases[0]?.lesson, "the assigned lesson");
}

describe.each(programLanguages)("in %s", (language) => {
	test.each<[string, () => Promise<Lesson>]>([
		["the lesson", async () => parseWithLabs(text).lesson],
		["an assignment", () => assigned(undefined)],
		["an assignment in one language", () => assigned([language])],
	])("each stage of %s starts from the one before, and saved code stays", async (_, load) => {
		const lesson = await load();
		const blocks = programBlocksOf(lesson.steps).slice(0, 3);
		const stages = blocks.map((block) => inLanguage(block, language));
		const written = (block: string, code: string): ActionLog[number] => ({
			kind: "code",
			block,
			text: code,
			...languageField(stages[0]?.file ?? ""),
		});

		const early = foldLog([written("election", "first")]);
		expect(blocks.map((block) => editorLanguage(lesson, block, early))).toEqual([language, language, language]);
		expect(stages.map((stage) => inheritedCode(lesson, stage, early))).toEqual([undefined, "first", "first"]);

		const later = foldLog([written("log", "second"), written("election", "first")]);
		expect(stages.map((stage) => inheritedCode(lesson, stage, later))).toEqual([undefined, undefined, "second"]);
		// Marking reads only a stage's own code.
		expect(stages.map((stage) => currentCode(lesson, stage, later.blocks.get(stage.id)))).toEqual([
			"first",
			"second",
			starterCode(lesson, required(stages[2], "the third stage")),
		]);
	});
});
