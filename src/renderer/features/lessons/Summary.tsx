/**
 * The page after the required part of a lesson: what was learned, its textbook terms, a real system, and where to go
 * next.
 */

import { ArrowLeft, ArrowRight, Check, RotateCcw } from "lucide-react";
import { type ReactElement, useContext, useEffect, useRef, useState } from "react";
import { programBlocksOf } from "../../../teaching/lesson/exercise.ts";
import { extraPartTitle, type LessonListing } from "../../../teaching/lesson/lesson-listing.ts";
import { useApp } from "../../parts/context.ts";
import { Scroll } from "../../parts/Scroll.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { entryIcons } from "../start/Finder.tsx";
import { RepeatDialog } from "../start/RepeatDialog.tsx";
import { coursePath, findClosedItem } from "../start/state/course-path.ts";
import { useLesson, useLessonState } from "./context.ts";
import { Experiment } from "./Experiment.tsx";
import { LectureNote } from "./LectureNote.tsx";
import { LessonText, TermExplainerContext } from "./LessonText.tsx";
import { singleClick } from "./single-click.ts";

const labels = strings.lesson.summary;

function ExerciseButton({ exercise }: { readonly exercise: LessonListing }): ReactElement {
	const app = useApp();
	const kind = exercise.isDesign ? "design" : "exercise";
	const Icon = entryIcons[kind];
	return (
		<button type="button" className="button" onClick={singleClick(() => app.lessons.open(exercise.id))}>
			<Icon aria-hidden="true" /> {strings.startPage.kinds[kind]}: {exercise.title}
		</button>
	);
}

export function Summary(): ReactElement {
	const app = useApp();
	const controller = useLesson();
	const { id, title, recap, goals, terms, steps, lecture, experiment } = useLessonState((state) => state.lesson);
	const stepIndex = useLessonState(({ step }) => step.index);
	const hasOptionalAhead = steps.some(({ isOptional }, index) => isOptional && index > stepIndex);
	const skippedCount = useLessonState(
		({ progress }) => progress.flatMap(({ blocks }) => blocks).filter(({ status }) => status === "skipped").length,
	);
	const glossary = useContext(TermExplainerContext)?.terms;
	const isExercise = programBlocksOf(steps).length > 0;
	const lessons = useStore(app.store, (state) => state.lessons);
	const inCourse = coursePath(app.state, id);
	const path = inCourse ?? lessons.filter((listed) => !listed.isExercise || listed.id === id);
	const isOpen = (listed: { readonly id: string }): boolean =>
		findClosedItem(app, { kind: "lesson", id: listed.id }) === undefined;
	const nextLesson = path.slice(path.findIndex((listed) => listed.id === id) + 1).find(isOpen);
	// A course has its exercises where the teacher put them.
	const exercises = lessons.filter((listed) => listed.isExercise && listed.follows === id && !inCourse).filter(isOpen);
	const learned = recap?.learned ?? goals;
	const textbookTerms = recap?.called ?? Object.keys(terms);
	const [isRepeating, setRepeating] = useState(false);
	const headingRef = useRef<HTMLHeadingElement>(null);
	const isPreview = useLessonState((state) => state.isPreview);
	useEffect(() => (isPreview ? undefined : headingRef.current?.focus()), [isPreview]);
	return (
		<main className="lesson-summary" tabIndex={-1}>
			<Scroll label={labels.title} className="summary-body scroll">
				<header>
					<h2 ref={headingRef} tabIndex={-1}>
						{labels.title}
					</h2>
					{skippedCount > 0 && <p className="soft">{labels.skipped(skippedCount)}</p>}
				</header>
				<div className="summary-column">
					{learned.length > 0 && (
						<section>
							<h3>{recap === undefined ? labels.goals : labels.learned}</h3>
							<ul>
								{learned.map((line) => (
									<li key={line} className="lesson-goal-line">
										<Check className="lesson-goal-sign" aria-hidden="true" />{" "}
										<LessonText text={line} blockIndex={0} isInline />
									</li>
								))}
							</ul>
						</section>
					)}
					{experiment !== undefined && <Experiment experiment={experiment} />}
					{recap !== undefined && (
						<section>
							<h3>{labels.realSystem}</h3>
							<LessonText text={recap.realSystem} blockIndex={0} isInline />
						</section>
					)}
				</div>
				{textbookTerms.length > 0 && (
					<section>
						<h3>{labels.termsHeading}</h3>
						<dl>
							{textbookTerms.map((term) => (
								<div key={term}>
									<dt>{term}</dt>
									<dd>
										<LessonText text={glossary?.find(term)?.text ?? ""} blockIndex={0} isInline />
									</dd>
								</div>
							))}
						</dl>
					</section>
				)}
				{lecture !== undefined && <LectureNote lecture={lecture} />}
			</Scroll>
			<footer className="summary-foot">
				<div className="summary-offers">
					{hasOptionalAhead && (
						<button type="button" className="button" onClick={singleClick(() => controller.openOptional())}>
							<entryIcons.practice aria-hidden="true" /> {labels.optional}: {extraPartTitle({ steps })}
						</button>
					)}
					{!isPreview && exercises.map((exercise) => <ExerciseButton key={exercise.id} exercise={exercise} />)}
				</div>
				<button type="button" className="button quiet" onClick={singleClick(() => controller.back())}>
					<ArrowLeft aria-hidden="true" /> {labels.back}
				</button>
				{!isExercise && !isPreview && (
					<button type="button" className="button quiet" onClick={singleClick(() => setRepeating(true))}>
						<RotateCcw aria-hidden="true" /> {labels.repeat}
					</button>
				)}
				{!isPreview && (
					<button
						type="button"
						className="button primary"
						onClick={singleClick(() =>
							nextLesson === undefined ? app.lessons.leave() : app.lessons.open(nextLesson.id),
						)}
					>
						{nextLesson === undefined ? labels.allLessons : labels.next(nextLesson.title)}{" "}
						<ArrowRight aria-hidden="true" />
					</button>
				)}
			</footer>
			{isRepeating && <RepeatDialog lesson={{ id, title }} onClose={() => setRepeating(false)} />}
		</main>
	);
}
