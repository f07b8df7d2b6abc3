/** Detects input that does not count, because another tab answered its question first. Pure. */
import { type ActionLog, type AnswerInput, isSameAnswer } from "../../../../teaching/lesson/progress/action-log.ts";
import type { LessonProgress } from "../../../../teaching/lesson/progress/progress.ts";

/** The latest input of one tab for each question. The log cannot tell, because all tabs share it. */
export class TabInputs {
	readonly #byBlock = new Map<string, AnswerInput>();

	note(actions: ActionLog): void {
		for (const action of actions)
			if (action.kind === "draft" || action.kind === "answer") this.#byBlock.set(action.block, action);
	}

	/** Forgets the input for questions that have an answer. @returns whether one of those answers differs from it */
	settle(progress: LessonProgress): boolean {
		let isSuperseded = false;
		for (const { key, status, answer } of progress.flatMap(({ blocks }) => blocks)) {
			const input = this.#byBlock.get(key);
			if (input === undefined || status !== "done" || answer === null) continue;
			this.#byBlock.delete(key);
			isSuperseded ||= !isSameAnswer(answer, input);
		}
		return isSuperseded;
	}
}
