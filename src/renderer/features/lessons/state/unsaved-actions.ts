/** Describes the actions of a lesson that are not stored, for a student who must repeat them. Pure. */

import { inLanguage } from "../../../../teaching/lesson/exercise.ts";
import type { Lesson } from "../../../../teaching/lesson/lesson.ts";
import { type ActionLog, storedLanguage } from "../../../../teaching/lesson/progress/action-log.ts";
import type { UnsavedItem } from "../../../state/unsaved-work.ts";
import { strings } from "../../../strings.ts";

const labels = strings.unsavedWork;

/** One item with the latest text of each block, and one for all other actions. */
export function describeUnsavedActions(
	{ title: place, steps }: Pick<Lesson, "title" | "steps">,
	actions: ActionLog,
): readonly UnsavedItem[] {
	const texts = new Map<string, UnsavedItem>();
	let hasOtherActions = false;
	for (const action of actions) {
		const isTyped = action.kind === "code" || action.kind === "draft" || action.kind === "answer";
		const step = isTyped
			? steps.find(({ blocks }) => blocks.some((block) => "id" in block && block.id === action.block))
			: undefined;
		const block = isTyped
			? step?.blocks.find((candidate) => "id" in candidate && candidate.id === action.block)
			: undefined;
		if (!isTyped || step === undefined || block === undefined) hasOtherActions = true;
		else if (block.kind === "program") {
			const { file } = inLanguage(block, action.kind === "code" ? storedLanguage(action) : null);
			texts.set(`${block.id} ${file}`, { place, name: file, fileName: file, text: action.text });
		} else if (action.text === "" || block.kind === "select") {
			texts.delete(action.block);
			hasOtherActions = true;
		} else texts.set(action.block, { place, name: labels.answer(step.heading), text: action.text });
	}
	return [...texts.values(), ...(hasOtherActions ? [{ place, name: labels.otherActions, text: null }] : [])];
}
