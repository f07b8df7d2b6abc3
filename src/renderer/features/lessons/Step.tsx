/** The current step's text, questions and main button: in the left pane of a lesson, or inside the workbench. */

import { ArrowLeft, X } from "lucide-react";
import { lazy, type ReactElement, Suspense, useContext, useEffect, useRef } from "react";
import { isDesign, labTextOf, type ProgramBlock, programBlocksOf } from "../../../teaching/lesson/exercise.ts";
import { type BlockProgress, isRunBlock } from "../../../teaching/lesson/progress/progress.ts";
import { isQuestion } from "../../../teaching/lesson/questions/question-kinds.ts";
import { requiredStepCount } from "../../../teaching/lesson/step-count.ts";
import { FoldButton } from "../../parts/FoldButton.tsx";
import { isFocusLost } from "../../parts/focus.ts";
import { Scroll } from "../../parts/Scroll.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { Workbench } from "../workbench/Workbench.tsx";
import { Goal } from "./blocks/Goal.tsx";
import { Options } from "./blocks/Options.tsx";
import { ProgramTask } from "./blocks/ProgramTask.tsx";
import { viewOf } from "./blocks/question-views.ts";
import { Result } from "./blocks/Result.tsx";
import { TryTask } from "./blocks/TryTask.tsx";
import { FormerAnswer } from "./Changes.tsx";
import { useLesson, useLessonState } from "./context.ts";
import { LanguageChoice, useChosenLanguage } from "./LanguageChoice.tsx";
import { LessonText, TermExplainerContext } from "./LessonText.tsx";
import { MoreText } from "./MoreText.tsx";
import { StepFooter } from "./StepFooter.tsx";
import { listPendingSteps } from "./state/lesson-state.ts";
import { isBlockVisible, openBlockIndex } from "./state/step-view.ts";
import { useFollowedText } from "./text-scroll.ts";
import { WalkAgainButton, WalkthroughText } from "./walkthrough/WalkthroughText.tsx";

const labels = strings.lesson;
const DesignEditor = lazy(async () => ({
	default: (await import("../lab-editor/design/DesignEditor.tsx")).DesignEditor,
}));

export function Step(): ReactElement {
	const walk = useLessonState((state) => state.walk);
	return (
		<section className="lesson-step" aria-label={labels.stepLabel}>
			<StepIndicator />
			<Scroll label={labels.text} className="lesson-words scroll">
				{walk === null ? <StepText /> : <WalkthroughText walk={walk} />}
			</Scroll>
			<TermDefinition />
			<StepFooter />
		</section>
	);
}

/** A step with a `program` block: the workbench takes the whole page, and shows the step's text beside the editor. */
export function ProgramStep({ block }: { readonly block: ProgramBlock }): ReactElement {
	// Each language has its own source.
	useChosenLanguage(block);
	const lesson = useLesson();
	const source = lesson.codeSourceOf(block);
	const isInherited = useStore(source.store, (state) => state.isInherited);
	const description = (
		<div className="lesson-words lesson-program-task">
			<StepText />
			<TermDefinition />
		</div>
	);
	const actions = (
		<div className="lesson-program-actions">
			<BackButton />
			<StepFooter />
		</div>
	);
	if (isDesign(block))
		return (
			<Suspense fallback={<div />}>
				<DesignEditor
					source={source}
					taskText={labTextOf(lesson.state.lesson, block)}
					description={description}
					actions={actions}
					feedback={
						!lesson.state.isAssigned && (
							<LessonText text={block.feedback} blockIndex={lesson.state.step.blocks.length} />
						)
					}
				/>
			</Suspense>
		);
	const header = (
		<div>
			<LanguageChoice block={block} />
			{isInherited && <p className="lesson-inherited tone-warning">{strings.lesson.program.inherited}</p>}
		</div>
	);
	return <Workbench source={source} description={description} actions={actions} header={header} />;
}

/** Whether the block is the open question or task. A program's long description is read from its top instead. */
const isAsking = ({ status, block }: BlockProgress): boolean =>
	status === "open" && block.kind !== "program" && block.kind !== "walkthrough" && !isRunBlock(block);

/** Step index -1 is the review question from an earlier lesson, which precedes the lesson's own steps. */
function StepText(): ReactElement {
	const step = useLessonState((state) => state.step);
	const stepIndex = step.index;
	// The page is rebuilt when it changes to or from the workbench.
	const hasProgram = useLessonState(({ lesson }) => programBlocksOf(lesson.steps).length > 0);
	const headingRef = useRef<HTMLHeadingElement>(null);
	const textRef = useFollowedText(step);
	const previousIndex = useRef(stepIndex);
	const isPreview = useLessonState((state) => state.isPreview);
	// Move focus to the heading when the step changes, for screen readers.
	useEffect(() => {
		if (isPreview) return;
		if (previousIndex.current !== stepIndex || (stepIndex > 0 && hasProgram && isFocusLost()))
			headingRef.current?.focus({ preventScroll: true });
		previousIndex.current = stepIndex;
	}, [stepIndex, hasProgram, isPreview]);
	return (
		<>
			<MoreText side="above" />
			<div ref={textRef} className="lesson-blocks">
				<h2 ref={headingRef} tabIndex={-1}>
					<LessonText text={stepIndex < 0 ? labels.earlier(step.heading) : step.heading} blockIndex={0} isInline />
				</h2>
				{step.blocks.map(
					(progress, index) =>
						isBlockVisible(step, index) && (
							<div key={progress.key} className={isAsking(progress) ? "lesson-block is-asking" : "lesson-block"}>
								<FormerAnswer progress={progress} />
								<Block progress={progress} index={index} />
							</div>
						),
				)}
			</div>
			<MoreText side="below" />
		</>
	);
}

function BackButton(): ReactElement | null {
	const lesson = useLesson();
	const { step, progress, activity, walk } = useLessonState((state) => state);
	if (step === progress[0] || walk !== null) return null;
	return (
		<button
			type="button"
			className="button quiet icon"
			aria-label={labels.back}
			title={labels.back}
			aria-disabled={activity !== "idle"}
			onClick={() => void lesson.back()}
		>
			<ArrowLeft aria-hidden="true" />
		</button>
	);
}

/**
 * Back button, step number and one dot per required step. The review question (index -1) has a label instead of a
 * number.
 */
function StepIndicator(): ReactElement {
	const {
		lesson: { steps },
		step,
		work,
		progress,
	} = useLessonState((state) => state);
	const requiredCount = requiredStepCount(steps);
	const pendingSteps = listPendingSteps({ progress, work }).map((pending) => pending.step.index);
	const isDone = (index: number): boolean => index < work.reached && !pendingSteps.includes(index);
	return (
		<div className="lesson-steps">
			<BackButton />
			<span>
				{step.index < 0
					? labels.stepEarlier
					: step.isOptional
						? labels.stepExtra
						: labels.step(step.index + 1, requiredCount)}
			</span>
			<ol aria-hidden="true">
				{[...steps.keys()].slice(0, requiredCount).map((index) => (
					<li
						key={index}
						className={`lesson-dot ${index === step.index ? "is-here" : isDone(index) ? "is-done" : ""}`}
					/>
				))}
			</ol>
			<FoldButton key={`${step.index} ${openBlockIndex(step)}`} />
		</div>
	);
}

function Block({ progress, index }: { readonly progress: BlockProgress; readonly index: number }): ReactElement | null {
	const { block } = progress;
	if (isQuestion(block)) {
		const { Component } = viewOf(block);
		return <Component block={block} progress={progress} index={index} />;
	}
	switch (block.kind) {
		case "text":
			return <LessonText text={block.text} blockIndex={index} />;
		case "predict":
			return <Options block={block} progress={progress} index={index} />;
		case "result":
			return <Result block={block} index={index} />;
		case "try":
			return <TryTask block={block} progress={progress} index={index} />;
		case "wait":
		case "task":
			return <Goal block={block} progress={progress} index={index} />;
		case "program":
			return <ProgramTask block={block} progress={progress} index={index} />;
		case "walkthrough":
			return <WalkAgainButton title={block.title} progress={progress} />;
		case "note":
			return (
				<aside className="lesson-note" aria-label={block.title}>
					<strong>{block.title}</strong>
					<LessonText text={block.text} blockIndex={index} />
				</aside>
			);
		case "run":
		case "continue":
		case "compare":
		case "show":
			return null;
	}
}

/** The definition of the clicked term. Laid out in the flow, so that it covers no text. */
function TermDefinition(): ReactElement {
	const explainer = useContext(TermExplainerContext);
	const openTerm = explainer?.openTerm ?? null;
	return (
		<div role="status">
			{openTerm !== null && (
				<div className="lesson-explanation">
					<div>
						<strong>{openTerm.term}</strong>: <LessonText text={openTerm.text} blockIndex={0} isInline />
					</div>
					<button
						type="button"
						className="button quiet icon"
						aria-label={labels.closeTerm}
						onClick={() => explainer?.setOpenTerm(null)}
					>
						<X aria-hidden="true" />
					</button>
				</div>
			)}
		</div>
	);
}
