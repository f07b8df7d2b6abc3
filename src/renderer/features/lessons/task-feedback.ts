/** The sentences that tell a student why an open task is not done. Pure. */
import type { BlockProgress, DeadEnd } from "../../../teaching/lesson/progress/progress.ts";
import { strings } from "../../strings.ts";
import type { LessonState } from "./state/lesson-state.ts";

const labels = strings.lesson;

export const selectionName = (text: string): string => text.replace(/^node /, "");

/** The response to the student's latest input; empty before the first. */
export function taskFeedback({ missedClick, work }: LessonState, progress: BlockProgress): string {
	const { key, block, verdict, answer, warning } = progress;
	if (missedClick?.kind === "nothing") return labels.nothingSelected;
	if (missedClick?.kind === "wrongKind") return labels.wrongKind(missedClick.selected, missedClick.expected);
	if (warning !== null) return strings.assignment.warnings[warning];
	if (verdict === null) return "";
	if (block.kind !== "select") return labels.notReached;
	const node = answer?.text.startsWith("node ") === true ? selectionName(answer.text) : null;
	return labels.wrongSelection(node, work.blocks.get(key)?.attempts.length ?? 0);
}

/** Markdown: the author's immediate response to the latest attempt at the open block. */
export const remarkText = ({ values, missedClick }: LessonState): string | undefined =>
	missedClick === null ? values.remarks.find(({ isHint }) => !isHint)?.text : undefined;

/** Markdown. Empty for a declared dead end in an assignment, which omits the author's explanation. */
export function deadEndReason(deadEnd: DeadEnd): string {
	switch (deadEnd.kind) {
		case "declared":
			return deadEnd.text;
		case "failedPart":
			return labels.deadEnd.failedPart(deadEnd.part);
		case "exhausted":
			return labels.deadEnd.exhausted;
	}
}
