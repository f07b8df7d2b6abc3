/** Renders a task for the student: selecting a part of the drawing, causing a fault or reaching a goal state. */
import { CircleCheck, Hand, SkipForward } from "lucide-react";
import type { ReactElement } from "react";
import { strings } from "../../../strings.ts";
import { useLessonState } from "../context.ts";
import { LessonText } from "../LessonText.tsx";
import { currentInput } from "../state/lesson-state.ts";
import type { BlockProps } from "./block-props.ts";
import { Hints } from "./Hints.tsx";
import { SavedAnswer } from "./SavedAnswer.tsx";

const labels = strings.lesson;
const icons = { open: Hand, done: CircleCheck, revealed: CircleCheck, skipped: SkipForward } as const;
const classes = { open: "goal", done: "goal is-done", revealed: "goal is-done", skipped: "goal is-skipped" } as const;

const selectionName = (text: string): string => text.replace(/^node /, "");

/** Why an open task is not done yet; empty before the first attempt. */
function taskFeedback({ block, verdict, clock, answer, warning }: BlockProps<"task">["progress"]): string {
	if (warning !== null) return strings.assignment.warnings[warning];
	if (verdict === null) return "";
	if (block.kind === "select")
		return labels.wrongSelection(answer?.text.startsWith("node ") === true ? selectionName(answer.text) : null);
	return clock?.isExhausted === true ? labels.exhausted : labels.notReached;
}

export function Goal({ block, progress, index }: BlockProps<"select" | "wait" | "task">): ReactElement {
	const state = useLessonState((lessonState) => lessonState);
	const { status } = progress;
	const isAssignedSelection = state.isAssigned && block.kind === "select";
	const selected = currentInput(state, progress).text;
	const feedback = status === "open" ? taskFeedback(progress) : "";
	const Icon = icons[status];
	return (
		<div className={classes[status]}>
			<Icon className="goal-sign" aria-hidden="true" />
			<div className="goal-body">
				<LessonText text={block.text} blockIndex={index} />
				{isAssignedSelection && selected !== "" && <p>{strings.assignment.selected(selectionName(selected))}</p>}
				{isAssignedSelection && <SavedAnswer progress={progress} />}
				{feedback !== "" && (
					<p role="status">
						{feedback}
					</p>
				)}
				{status !== "open" && !isAssignedSelection && (
					<div className="goal-body" role="status">
						<strong className={status === "skipped" ? "" : "tone-good"}>{labels.status[status]}</strong>
						{status === "skipped" && block.kind !== "select" && !state.isAssigned && <p>{labels.solutionShown}</p>}
						{block.feedback !== undefined && <LessonText text={block.feedback} blockIndex={index + 1} />}
					</div>
				)}
				{status === "open" && <Hints hints={block.hints} index={index} />}
			</div>
		</div>
	);
}
