/** Test fixture: an assignment whose written question has three criteria and 2 points, and three hand-ins. */
import { readFileSync } from "node:fs";
import type { AssignmentKey } from "../../../src/teaching/assignment/assignment.ts";
import type { Lesson, LessonBlock } from "../../../src/teaching/lesson/lesson.ts";
import { createHandIn, makeTestAssignment, pingLesson } from "../../support/teaching/assignment.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { moodlePath } from "./course.ts";

const criteria = "- names the **latency**\n- says that the question and the answer both travel\n- names the server";
export const criteriaKey = await makeTestAssignment({
	seeds: 1,
	lesson: pingLesson.replace("takes time.", `takes time.\n\n${criteria}`),
});

/** The key with other criteria for its written question, and the same hand-ins. */
export function withCriteria(
	key: AssignmentKey,
	texts: readonly string[],
	finish = (block: LessonBlock) => block,
): AssignmentKey {
	const change = (block: LessonBlock): LessonBlock =>
		block.kind === "write" ? finish({ ...block, criteria: texts }) : block;
	const changeLesson = (lesson: Lesson): Lesson => ({
		...lesson,
		steps: lesson.steps.map((step) => ({ ...step, blocks: step.blocks.map(change) })),
	});
	return { ...key, parts: key.parts.map((part) => ({ ...part, cases: part.cases.map(changeLesson) })) };
}

const folder = new TempFolder();
export const criteriaHandIns = Object.fromEntries(
	[1, 2, 3].map((id) => {
		const student = { name: `Student ${id}`, number: `4100${id}` };
		return [
			moodlePath(student.name, id),
			readFileSync(createHandIn({ folder: folder.path, key: criteriaKey, student })),
		];
	}),
);
folder.remove();
