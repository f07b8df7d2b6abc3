/** Renders a task for the student: selecting a part of the drawing, causing a fault or reaching a goal state. */
import { CircleCheck, CircleX, Hand, SkipForward } from "lucide-react";
import type { ReactElement } from "react";
import { strings } from "../../../strings.ts";
import { useLessonState } from "../context.ts";
import { LessonText } from "../LessonText.tsx";
import { chooseMainAction, currentInput } from "../state/lesson-state.ts";
import { deadEndReason, remarkText, selectionName, taskFeedback } from "../task-feedback.ts";
import type { BlockProps } from "./block-props.ts";
import { Hints } from "./Hints.tsx";
import { SavedAnswer } from "./SavedAnswer.tsx";
import "./goal.css";

const labels = strings.lesson;
const icons = { open: Hand, done: CircleCheck, revealed: CircleCheck, skipped: SkipForward } as const;
const classes = { open: "goal", done: "goal is-done", revealed: "goal is-done", skipped: "goal is-skipped" } as const;

export function Goal({ block, progress, index }: BlockProps<"select" | "wait" | "task">): ReactElement {
	const state = useLessonState((lessonState) => lessonState);
	const { status, deadEnd } = progress;
	const isAssignedSelection = state.isAssigned && block.kind === "select";
	const selected = currentInput(state, progress).text;
	const feedback = status === "open" && deadEnd === null ? taskFeedback(state, progress) : "";
	const remark = remarkText(state);
	const Icon = deadEnd === null ? icons[status] : CircleX;
	return (
		<div className={deadEnd === null ? classes[status] : "goal is-stuck"}>
			<Icon className="goal-sign" aria-hidden="true" />
			<div className="goal-body">
				<LessonText text={block.text} blockIndex={index} />
				{isAssignedSelection && selected !== "" && <p>{strings.assignment.selected(selectionName(selected))}</p>}
				{isAssignedSelection && <SavedAnswer progress={progress} />}
				{feedback !== "" && (
					<div className="goal-body" role="status">
						<p>{feedback}</p>
						{remark !== undefined && <LessonText text={remark} blockIndex={index + 1} />}
					</div>
				)}
				{deadEnd !== null && (
					<div className="goal-body" role="alert">
						<strong>{labels.deadEnd.title}</strong>
						<LessonText text={deadEndReason(deadEnd)} blockIndex={index + 1} />
						{chooseMainAction(state).kind === "skip" && <p>{labels.deadEnd.inherited}</p>}
					</div>
				)}
				{status !== "open" && !isAssignedSelection && (
					<div className="goal-body" role="status">
						<strong className={status === "skipped" ? "" : "tone-good"}>{labels.status[status]}</strong>
						{status === "skipped" && block.kind !== "select" && !state.isAssigned && <p>{labels.solutionShown}</p>}
						{block.feedback !== undefined && <LessonText text={block.feedback} blockIndex={index + 1} />}
					</div>
				)}
				{status === "open" && deadEnd === null && <Hints hints={block.hints} index={index} attemptIndex={index + 1} />}
			</div>
		</div>
	);
}
