/** The footer of a step: its main button, and the buttons that skip or restart a task. */

import {
	ArrowRight,
	Check,
	Footprints,
	Hand,
	LoaderCircle,
	type LucideIcon,
	Play,
	RotateCcw,
	SkipForward,
} from "lucide-react";
import type { ReactElement } from "react";
import { isDesign } from "../../../teaching/lesson/exercise.ts";
import type { LessonBlock } from "../../../teaching/lesson/lesson.ts";
import { findOpenBlock, isTaskBlock } from "../../../teaching/lesson/progress/progress.ts";
import { buildNextStepActions } from "../../../teaching/lesson/progress/student-actions.ts";
import { isQuestion } from "../../../teaching/lesson/questions/question-kinds.ts";
import { useApp } from "../../parts/context.ts";
import { strings } from "../../strings.ts";
import { viewOf } from "./blocks/question-views.ts";
import { useLesson, useLessonState } from "./context.ts";
import { revealInput } from "./input-focus.ts";
import { singleClick } from "./single-click.ts";
import {
	canPostpone,
	canSkipRun,
	chooseMainAction,
	findSkippedStep,
	isAtEnd,
	type LessonState,
} from "./state/lesson-state.ts";
import { openBlockIndex } from "./state/step-view.ts";
import { isAtLastMoment } from "./state/walk.ts";
import { walkthroughStrings as walkLabels } from "./strings/walkthrough.ts";
import { WalkExits } from "./walkthrough/WalkthroughText.tsx";

const labels = strings.lesson;
const { go } = labels;

function incompleteLabel(block: LessonBlock): string {
	if (isQuestion(block)) return viewOf(block).incompleteLabel(block);
	if (block.kind === "predict") return go.choose;
	return block.kind === "try" ? go.number : go.act;
}

function describeMainButton(state: LessonState): {
	readonly text: string;
	readonly icon: LucideIcon;
	readonly isDisabled?: boolean;
} {
	const { activity, isAssigned, step, walk } = state;
	if (activity === "starting" || activity === "running")
		return { text: go[activity], icon: LoaderCircle, isDisabled: true };
	if (walk?.isAsking === true) return { text: walkLabels.skipQuestion, icon: SkipForward };
	if (walk !== null)
		return isAtLastMoment(walk) ? { text: walkLabels.done, icon: Check } : { text: walkLabels.next, icon: ArrowRight };
	const action = chooseMainAction(state);
	if (action.kind === "next") {
		const skipped = findSkippedStep(state);
		if (skipped !== undefined) return { text: go.toStep(skipped + 1), icon: ArrowRight };
		if (buildNextStepActions(state, step).at(-1)?.kind === "next") return { text: go.next, icon: ArrowRight };
		return isAssigned && isAtEnd(state)
			? { text: strings.assignment.toAssignment, icon: ArrowRight }
			: { text: go.finish, icon: Check };
	}
	if (action.kind === "restart") return { text: labels.restartStep, icon: RotateCcw };
	if (action.kind === "skip") return { text: labels.skip, icon: SkipForward };
	const { block } = action.target;
	if (block.kind === "walkthrough") return { text: block.title, icon: Footprints };
	if (action.kind === "rejected")
		return { text: block.kind === "try" ? go.otherValue : go.otherAnswer, icon: Hand, isDisabled: true };
	if (block.kind === "program") {
		const firstStep = isDesign(block) ? strings.design.changeFirst : go.writeProgram;
		return { text: isAssigned ? firstStep : go.passTest, icon: Hand, isDisabled: true };
	}
	if (action.kind === "incomplete") return { text: incompleteLabel(block), icon: Hand, isDisabled: true };
	if ("button" in block) return { text: block.button, icon: Play };
	return { text: isQuestion(block) && !isAssigned ? viewOf(block).submitLabel : go.give, icon: Check };
}

export function StepFooter(): ReactElement {
	const app = useApp();
	const lesson = useLesson();
	const state = useLessonState((lessonState) => lessonState);
	const { step, activity, isAssigned, walk } = state;
	const { text, icon: Icon, isDisabled = false } = describeMainButton(state);
	const action = chooseMainAction(state);
	const openBlock = walk === null ? findOpenBlock(step) : undefined;
	const hasTask =
		walk === null && step.blocks.slice(0, openBlockIndex(step) + 1).some(({ block }) => isTaskBlock(block));
	const canRestart = hasTask && action.kind !== "restart" && action.kind !== "skip";
	// A selection is a task too, and offers its solution after its hints.
	const hasOpenQuestion = openBlock !== undefined && isQuestion(openBlock.block) && !isTaskBlock(openBlock.block);
	const isSkippable =
		isTaskBlock(openBlock?.block) || openBlock?.block.kind === "program" || (hasOpenQuestion && isAssigned);
	const canSkip = isSkippable && action.kind !== "skip";
	const isAnimating = canSkipRun(state);
	const press = (): void => {
		if (isAssigned && isAtEnd(state) && walk === null) app.lessons.leave();
		else if (!isDisabled) void lesson.performMainAction();
		else if (activity === "idle" || activity === "saving") revealInput(lesson);
	};
	return (
		<footer className="lesson-foot">
			<button
				type="button"
				className={isDisabled || walk?.isAsking === true ? "button go" : "button go is-ready"}
				aria-disabled={activity !== "idle"}
				aria-busy={activity !== "idle"}
				onClick={walk === null || walk.isAsking || isAtLastMoment(walk) ? singleClick(press) : press}
			>
				{Icon !== ArrowRight && <Icon className={Icon === LoaderCircle ? "turning" : ""} aria-hidden="true" />} {text}
				{Icon === ArrowRight && <Icon aria-hidden="true" />}
			</button>
			{walk !== null && <WalkExits walk={walk} />}
			{(canRestart || canSkip) && (
				<div className={isAnimating ? "lesson-exits is-hidden" : "lesson-exits"}>
					{canRestart && (
						<button type="button" className="button quiet" onClick={singleClick(() => lesson.restartStep())}>
							<RotateCcw aria-hidden="true" /> {labels.restartStep}
						</button>
					)}
					{canSkip && (
						<button type="button" className="button quiet" onClick={singleClick(() => lesson.skip())}>
							<SkipForward aria-hidden="true" /> {labels.skip}
						</button>
					)}
				</div>
			)}
			{openBlock !== undefined && !canSkip && canPostpone(state) && (
				<button type="button" className="button quiet" onClick={singleClick(() => lesson.openStep(step.index + 1))}>
					{labels.changes.later}
				</button>
			)}
			{hasOpenQuestion && openBlock.verdict !== null && (
				<button type="button" className="button quiet" onClick={singleClick(() => lesson.revealSolution())}>
					{labels.showAnswer}
				</button>
			)}
			{!isDisabled && walk === null && action.kind === "run" && action.prediction !== null && (
				<p className="soft">{labels.changeUntilRun}</p>
			)}
		</footer>
	);
}
