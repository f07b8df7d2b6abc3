/** Describes a student's progress as lines of text that do not depend on a lesson's wording, drawings or walkthroughs. */
import type { LessonWork } from "../../../src/teaching/lesson/progress/lesson-work.ts";
import type { BlockProgress, StepProgress } from "../../../src/teaching/lesson/progress/progress.ts";

const freeKinds = ["text", "note", "show", "result", "walkthrough"];

function describeBlock({ key, status, answer, verdict }: BlockProgress): string {
	const input = answer === null ? [] : [...answer.chosen, answer.text];
	const result = verdict === null ? "" : "problem" in verdict ? "unreadable" : verdict.isRight ? "right" : "wrong";
	return [key, status, ...input, result].filter((part) => part !== "").join(" ");
}

export function describeStep({ index, isOptional, blocks }: StepProgress): string {
	const described = blocks.filter(({ block }) => !freeKinds.includes(block.kind)).map(describeBlock);
	return `${isOptional ? "extra step" : "step"} ${index}: ${described.join(", ")}`;
}

export const describePosition = ({ isDone }: LessonWork, step: StepProgress): string =>
	`${isDone ? "finished, " : ""}${describeStep(step)}`;
