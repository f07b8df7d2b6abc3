/** The lesson page: the step on the left, the run's drawing on the right, and the time bar below it. */

import * as Menu from "@radix-ui/react-dropdown-menu";
import { Ellipsis, Presentation, Wrench } from "lucide-react";
import { type ReactElement, useEffect, useMemo, useState } from "react";
import glossary from "../../../../docs/reference/glossary.md?raw";
import { errorSentences, QuorateError } from "../../../shared/errors.ts";
import { positionOnPath } from "../../../teaching/lesson/lesson-order.ts";
import type { BlockProgress } from "../../../teaching/lesson/progress/progress.ts";
import { isQuestion } from "../../../teaching/lesson/questions/question-kinds.ts";
import { useApp } from "../../parts/context.ts";
import { NoticeRows } from "../../parts/Notices.tsx";
import { TopBar } from "../../parts/TopBar.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { coursePath } from "../start/state/course-path.ts";
import { moveFocusInDrawing } from "./arrow-focus.ts";
import { viewOf } from "./blocks/question-views.ts";
import { PendingStepNotice } from "./Changes.tsx";
import { LessonContext, useLesson, useLessonState } from "./context.ts";
import { wouldRevealAnswer } from "./hidden-fault.ts";
import { useKeptFocus } from "./input-focus.ts";
import { InvitingStage } from "./invitation/InvitingStage.tsx";
import { TermExplainerContext } from "./LessonText.tsx";
import { ProgramStep, Step } from "./Step.tsx";
import { Summary } from "./Summary.tsx";
import type { LessonController } from "./state/lesson-controller.ts";
import { displayedRunPoint, visibleProgram, visibleStageQuestion } from "./state/step-view.ts";
import { TimeBar } from "./TimeBar.tsx";
import { type Term, Terms } from "./terms.ts";
import { useClicker } from "./use-clicker.ts";
import { useKeptPrompt } from "./use-kept-prompt.ts";
import { WalkBar } from "./walkthrough/WalkthroughText.tsx";
import "./lesson.css";
import "./program.css";
import "./summary.css";
import "../../views/drawing/drawing.css";

const labels = strings.lesson;

export function LessonScreen({ lesson }: { readonly lesson: LessonController }): ReactElement {
	const terms = useMemo(() => new Terms(lesson.state.lesson.terms, glossary), [lesson]);
	const [openTerm, setOpenTerm] = useState<Term | null>(null);
	const termExplainer = useMemo(() => ({ terms, openTerm, setOpenTerm }), [terms, openTerm]);
	useEffect(() => {
		const refresh = (): void => void lesson.refresh();
		window.addEventListener("focus", refresh);
		return () => window.removeEventListener("focus", refresh);
	}, [lesson]);
	useClicker(lesson);
	return (
		<LessonContext value={lesson}>
			<TermExplainerContext value={termExplainer}>
				<Page />
			</TermExplainerContext>
		</LessonContext>
	);
}

function Page(): ReactElement {
	const app = useApp();
	const lesson = useLessonState((state) => state.lesson);
	const isOnSummary = useLessonState((state) => state.isOnSummary);
	const isAssigned = useLessonState((state) => state.isAssigned);
	const canExplore = useLessonState(
		(state) => state.work.isDone && state.run !== null && state.activity !== "running" && !wouldRevealAnswer(state),
	);
	const program = useLessonState((state) => visibleProgram(state.step));
	const lessonNumber = useStore(app.store, ({ courses, allLessons: lessons }) =>
		positionOnPath(lessons, lesson.id, coursePath({ courses, lessons }, lesson.id)),
	);
	useKeptPrompt();
	const title = lessonNumber === 0 ? lesson.title : `${lessonNumber}. ${lesson.title}`;
	const body = isOnSummary ? (
		<Summary />
	) : program !== undefined ? (
		<main className="lesson-program" tabIndex={-1}>
			<ProgramStep key={program.id} block={program} />
		</main>
	) : (
		<StepAndStage />
	);
	const isPreview = useLessonState((state) => state.isPreview);
	if (isPreview) return <div className="lesson-screen">{body}</div>;
	return (
		<div className="lesson-screen">
			<TopBar
				back={{ label: isAssigned ? strings.assignment.back : labels.all, onClick: () => app.lessons.leave() }}
				title={title}
			>
				{canExplore && (
					<button type="button" className="button" onClick={() => void app.lessons.explore()}>
						<Wrench aria-hidden="true" /> {labels.explore}
					</button>
				)}
				{(program === undefined || isOnSummary) && <MoreMenu />}
			</TopBar>
			<div>
				<NoticeRows />
				<SaveWarning />
				<PendingStepNotice />
			</div>
			{body}
		</div>
	);
}

function StepAndStage(): ReactElement {
	const pageRef = useKeptFocus();
	const isClassView = useLessonState((state) => state.isClassView);
	const walk = useLessonState((state) => state.walk);
	const hasRun = useLessonState((state) => displayedRunPoint(state, state.step) !== null);
	const stageQuestion = useLessonState((state) => visibleStageQuestion(state.step));
	const isTextOnly = !hasRun && stageQuestion === undefined;
	const layoutClass = `${isClassView ? "is-class" : ""} ${isTextOnly ? "is-alone" : ""}`;
	return (
		<main ref={pageRef} className={`lesson ${layoutClass}`} tabIndex={-1} onKeyDown={moveFocusInDrawing}>
			<Step />
			{stageQuestion && <QuestionStage key={stageQuestion.key} progress={stageQuestion} />}
			{hasRun && <InvitingStage />}
			{hasRun && (walk === null ? <TimeBar /> : <WalkBar walk={walk} />)}
		</main>
	);
}

function SaveWarning(): ReactElement | null {
	const error = useLessonState((state) => state.saveError);
	if (error === null) return null;
	return (
		<p className="lesson-unsaved" role="alert">
			<strong>{labels.unsaved}</strong>{" "}
			{error instanceof QuorateError ? errorSentences(error).join(" ") : error.message}
		</p>
	);
}

function MoreMenu(): ReactElement {
	const app = useApp();
	const lesson = useLesson();
	const isLocked = useLessonState(wouldRevealAnswer);
	const hasRun = useLessonState(({ run, activity }) => run !== null && activity === "idle");
	const isClassView = useLessonState((state) => state.isClassView);
	const canExplore = !isLocked && hasRun;
	return (
		<Menu.Root modal={false}>
			<Menu.Trigger asChild>
				<button type="button" className="button quiet icon" aria-label={labels.menu} title={labels.menu}>
					<Ellipsis aria-hidden="true" />
				</button>
			</Menu.Trigger>
			<Menu.Portal>
				<Menu.Content className="menu" align="end" collisionPadding={8}>
					<Menu.Item
						className="menu-item"
						aria-disabled={!canExplore}
						onSelect={(event) => (canExplore ? void app.lessons.explore() : event.preventDefault())}
					>
						<Wrench size={16} aria-hidden="true" />
						<span>
							{labels.explore}
							{isLocked && <small className="menu-why">{labels.exploreLater}</small>}
						</span>
					</Menu.Item>
					<Menu.Item className="menu-item" onSelect={() => lesson.classView.toggle()}>
						<Presentation size={16} aria-hidden="true" /> {isClassView ? labels.classViewEnd : labels.classView}
					</Menu.Item>
				</Menu.Content>
			</Menu.Portal>
		</Menu.Root>
	);
}

function QuestionStage({ progress }: { readonly progress: BlockProgress }): ReactElement | null {
	const { block } = progress;
	if (!isQuestion(block)) return null;
	const View = viewOf(block).Stage;
	return View === undefined ? null : <View block={block} progress={progress} />;
}
