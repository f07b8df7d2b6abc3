/**
 * Tests that a student can continue lesson work from format 1, which saved a snapshot of the answers instead of an
 * action log.
 */

import { expect, test } from "vitest";
import { LessonSimulator } from "../../../src/engine/lesson/lesson-simulator.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { createPlanCache, readLesson } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { withoutAnswers } from "../../../src/teaching/assignment/questions.ts";
import type { ActionLog, ActionOf } from "../../../src/teaching/lesson/progress/action-log.ts";
import { deriveProgress } from "../../../src/teaching/lesson/progress/engine.ts";
import { foldLog } from "../../../src/teaching/lesson/progress/lesson-work.ts";
import type { BlockProgress } from "../../../src/teaching/lesson/progress/progress.ts";

const simulator = new LessonSimulator(engineContext, createPlanCache());
const { lesson } = readLesson("commit");
const givenAnswer = { chosen: [], text: "", isGiven: true, wasShown: false, run: null };
/** Builds the action that restores a snapshot. `hands` is the stored name for class vote counts. */
const restoreAction = (answers: ActionOf<"restore">["answers"]): ActionOf<"restore"> => ({
	kind: "restore",
	step: 6,
	reached: 6,
	isDone: true,
	answers,
	hands: {},
});

function deriveBlock(
	key: string,
	log: ActionLog,
	{ isAssigned }: { readonly isAssigned: boolean },
): BlockProgress | undefined {
	const lessonCase = { lesson: isAssigned ? withoutAnswers(lesson, "") : lesson, seed: 42, isAssigned };
	return simulator
		.run(deriveProgress(lessonCase, foldLog(log)), [])
		.flatMap(({ blocks }) => blocks)
		.find((block) => block.key === key);
}

test("a restored practice task stays done, and the lesson's own solution is applied to its run", () => {
	const waitBlock = deriveBlock("wait:1", [restoreAction({})], { isAssigned: false });
	expect([waitBlock?.status, waitBlock?.after?.commands.map(({ line }) => line)]).toEqual([
		"done",
		["crash coordinator", "restart coordinator"],
	]);
});

test("the commands of a restored run replace the lesson's own commands instead of being added to them", () => {
	const run = {
		seed: 42,
		atUs: 12_000_000,
		commands: [
			{ atUs: 4_180_000, line: "crash coordinator" },
			{ atUs: 9_500_000, line: "restart coordinator" },
		],
	};
	expect(
		deriveBlock("alone", [restoreAction({ alone: { ...givenAnswer, text: "Mine", run } })], { isAssigned: true })
			?.before,
	).toMatchObject(run);
});

test("an assigned task whose recorded session is missing shows a warning until the student restarts the task", () => {
	const log = [restoreAction({ majority: givenAnswer })];
	expect(deriveBlock("majority", log, { isAssigned: true })).toMatchObject({
		status: "open",
		warning: "runMissing",
		verdict: null,
	});
	expect(
		deriveBlock("majority", [...log, { kind: "restart", blocks: ["majority"] }], { isAssigned: true })?.warning,
	).toBeNull();
});

test("restoring a snapshot replaces a draft from an earlier snapshot, but not a draft that the student typed", () => {
	const snapshot = (text: string) => restoreAction({ alone: { ...givenAnswer, isGiven: false, text } });
	const draftText = (log: ActionLog) => foldLog(log).blocks.get("alone")?.draft?.text;
	expect(draftText([snapshot("old"), snapshot("new")])).toBe("new");
	expect(draftText([{ kind: "draft", block: "alone", chosen: [], text: "typed" }, snapshot("old")])).toBe("typed");
});
