/** The lesson path on the start screen, with each exercise after its lesson, and the card of the next lesson. */

import { ArrowRight, Check, RotateCcw, TriangleAlert } from "lucide-react";
import { Fragment, type ReactElement, useState } from "react";
import type { LessonSummary } from "../../../teaching/lesson/lesson.ts";
import { numberedLessons } from "../../../teaching/lesson/lesson-order.ts";
import { useApp } from "../../parts/context.ts";
import { Logo } from "../../parts/Logo.tsx";
import type { AppState } from "../../shell/app-state.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { ContinueCard } from "../learners/ContinueCard.tsx";
import type { Learner } from "../learners/state/learner.ts";
import { entryIcons } from "./Finder.tsx";
import { RepeatDialog } from "./RepeatDialog.tsx";
import { lessonsInCourse } from "./state/course-path.ts";
import { kindOfLesson } from "./state/finder.ts";
import { isBegun, lessonStatus } from "./state/lesson-status.ts";
import { chooseNextLesson } from "./state/next-lesson.ts";
import { ClusterThumbnail } from "./Thumbnail.tsx";
import { useListedLessons } from "./use-listed-lessons.ts";

const labels = strings.startPage;
type ListedLesson = AppState["lessons"][number];

/** A course's own lessons name no listed lab. */
type PathLesson = LessonSummary & { readonly lab?: string };

interface PathProgress {
	isDone(lesson: PathLesson): boolean;
	readonly currentLesson: PathLesson | undefined;
	readonly offeredLearner: Learner | undefined;
}

export function useLessonProgress(lessons: readonly PathLesson[]): PathProgress {
	const app = useApp();
	const learner = useStore(app.learners.store, (state) => state.current);
	// Until the student says who is working, the page knows no progress to show.
	const offeredLearner = useStore(app.learners.store, ({ current, all }) => (current === null ? all[0] : undefined));
	const isDone = ({ id }: PathLesson): boolean => app.learners.progressOf(id)?.isDone === true;
	const currentLesson = chooseNextLesson(lessons, { lastOpened: learner?.lesson, isDone });
	return { isDone, currentLesson, offeredLearner };
}

/** Asks who is working, or else offers the next of `lessons`, with its position in `numbered`. */
export function LeadCard({
	lessons,
	numbered,
}: Record<"lessons" | "numbered", readonly PathLesson[]>): ReactElement | null {
	const { currentLesson, offeredLearner } = useLessonProgress(lessons);
	if (offeredLearner !== undefined) return <ContinueCard learner={offeredLearner} />;
	const position = currentLesson === undefined ? 0 : numbered.findIndex(({ id }) => id === currentLesson.id) + 1;
	return lessons.length === 0 ? null : <NextLessonCard lesson={currentLesson} position={position} />;
}

/** An exercise is in the chapter of the lesson that it follows. */
function groupByChapter(path: readonly ListedLesson[]): ReadonlyMap<string, readonly ListedLesson[]> {
	const chapters = new Map<string | undefined, string>();
	return Map.groupBy(path, ({ id, chapter, follows, isOwn, isExercise }) => {
		const followed = isExercise ? chapters.get(follows) : undefined;
		const name = followed ?? (isOwn ? strings.building.ownLessons : chapter);
		chapters.set(id, name);
		return name;
	});
}

/** @param children the courses and assignments. They come first only if a course offers the next lesson. */
export function Lessons({ children }: { readonly children: ReactElement }): ReactElement {
	const app = useApp();
	const path = useListedLessons();
	const numbered = numberedLessons(useStore(app.store, (state) => state.allLessons));
	const invalid = useStore(app.store, (state) => state.invalidLessons);
	const courses = useStore(app.store, (state) => state.courses);
	const unreadable = useStore(app.learners.store, (state) => state.unreadable);
	const isCourseFirst = courses.some((course) => lessonsInCourse(course, path).length > 0);
	const lessons = path.filter(({ isExercise }) => !isExercise);
	const { isDone, currentLesson, offeredLearner } = useLessonProgress(lessons);
	const doneCount = lessons.filter(isDone).length;
	const renderItem = (lesson: ListedLesson): ReactElement => (
		<Fragment key={lesson.id}>
			<PathItem
				lesson={lesson}
				position={numbered.findIndex(({ id }) => id === lesson.id) + 1}
				followedPosition={lesson.isExercise ? 0 : numbered.findIndex(({ id }) => id === lesson.follows) + 1}
				isCurrent={lesson === currentLesson && offeredLearner === undefined && !isCourseFirst}
			/>
			<PracticeItem lesson={lesson} />
		</Fragment>
	);
	const head = (
		<div className="chapter-head">
			<h1>{labels.title}</h1>
			{lessons.length > 0 && offeredLearner === undefined && (
				<div className="progress">
					{labels.done(doneCount, lessons.length)}
					<span className="progress-bar">
						<span style={{ inlineSize: `${(doneCount / lessons.length) * 100}%` }} />
					</span>
				</div>
			)}
		</div>
	);
	return (
		<>
			{!isCourseFirst && head}
			{!isCourseFirst && lessons.length > 0 && <LeadCard lessons={lessons} numbered={numbered} />}
			<FileProblems summary={strings.learner.unreadable(unreadable.length)} files={unreadable} />
			{children}
			{isCourseFirst && head}
			<nav className="path" aria-label={labels.lessons}>
				{[...groupByChapter(path)].map(([chapter, group]) => (
					<section key={chapter} className="path-part">
						<h2>{chapter}</h2>
						<ol>{group.map(renderItem)}</ol>
					</section>
				))}
			</nav>
			<FileProblems summary={labels.invalidLessons(invalid.map(({ file }) => file))} files={invalid} />
		</>
	);
}

export function FileProblems({
	summary,
	files,
}: {
	readonly summary: string;
	readonly files: AppState["invalidLessons"];
}): ReactElement | null {
	if (files.length === 0) return null;
	return (
		<details className="invalid-labs">
			<summary>
				<TriangleAlert aria-hidden="true" /> {summary}
			</summary>
			<dl>
				{files.map(({ file, problem }) => (
					<div key={file}>
						<dt className="mono">{file}</dt>
						<dd>{problem}</dd>
					</div>
				))}
			</dl>
		</details>
	);
}

/** The card for the next lesson, with the screen's main button. */
function NextLessonCard({
	lesson,
	position,
}: {
	readonly lesson: PathLesson | undefined;
	readonly position: number;
}): ReactElement {
	const app = useApp();
	const lab = useStore(app.store, ({ labs }) => labs.find(({ id }) => id === lesson?.lab));
	if (lesson === undefined)
		return (
			<div className="card next">
				<div>
					<h2>{labels.allDone}</h2>
					<p>{labels.allDoneNext}</p>
					<button type="button" className="button primary go" onClick={() => app.goHome("labs")}>
						{labels.allLabs} <ArrowRight aria-hidden="true" />
					</button>
				</div>
				<Logo />
			</div>
		);
	return (
		<div className="card next">
			<div>
				<p className="soft">{labels.lesson(position)}</p>
				<h2>{lesson.title}</h2>
				<p>{lesson.summary}</p>
				<button type="button" className="button primary go" onClick={() => app.lessons.choose(lesson.id)}>
					{isBegun(app.learners.progressOf(lesson.id)) ? labels.continue : labels.start}{" "}
					<ArrowRight aria-hidden="true" />
				</button>
			</div>
			{lab === undefined ? <Logo /> : <ClusterThumbnail cluster={lab.cluster} />}
		</div>
	);
}

interface PathItemProps {
	readonly lesson: ListedLesson;
	/** Position on the path, from 1. Gaps in the lessons' own numbers are closed. 0 for an exercise. */
	readonly position: number;
	/** Of the lesson that this one continues, which explains a number that is out of order. 0 if there is none. */
	readonly followedPosition: number;
	readonly isCurrent: boolean;
}

function PathItem({ lesson, position, followedPosition, isCurrent }: PathItemProps): ReactElement {
	const app = useApp();
	const progress = app.learners.progressOf(lesson.id);
	const isDone = progress?.isDone === true;
	const kind = kindOfLesson(lesson);
	const Icon = entryIcons[kind];
	const [isRepeating, setRepeating] = useState(false);
	return (
		<li className={isDone ? "done" : isCurrent ? "here" : ""}>
			<button
				type="button"
				className={kind === "lesson" ? "stop" : "stop is-optional"}
				title={lesson.summary}
				aria-current={isCurrent ? "step" : undefined}
				onClick={() => app.lessons.choose(lesson.id)}
			>
				<b>{kind === "lesson" ? position : <Icon aria-hidden="true" />}</b>
				<span className="stop-title">
					<span>{lesson.title}</span>
					{followedPosition > 0 && <em className="stop-follows">{labels.continues(followedPosition)}</em>}
					{kind !== "lesson" && <em className="stop-follows">{labels.optional[kind]}</em>}
				</span>
				<small>
					{isDone && <Check aria-hidden="true" />} {isCurrent ? labels.currentLesson : lessonStatus(progress, lesson)}
				</small>
			</button>
			{isDone && kind === "lesson" && (
				<button
					type="button"
					className="button quiet icon stop-repeat"
					aria-label={strings.lesson.repeatLesson(lesson.title)}
					title={strings.lesson.summary.repeat}
					onClick={() => setRepeating(true)}
				>
					<RotateCcw aria-hidden="true" />
				</button>
			)}
			{isRepeating && <RepeatDialog lesson={lesson} onClose={() => setRepeating(false)} />}
		</li>
	);
}

/** Opens a long extra part directly. */
function PracticeItem({ lesson: { id, title, practice } }: { readonly lesson: ListedLesson }): ReactElement | null {
	const app = useApp();
	if (practice === undefined) return null;
	return (
		<li>
			<button
				type="button"
				className="stop is-optional"
				title={labels.practiceAbout(practice.questions, title)}
				onClick={() => app.lessons.choose(id, "extra")}
			>
				<b>
					<entryIcons.practice aria-hidden="true" />
				</b>
				<span className="stop-title">
					<span>{practice.title}</span>
					<em className="stop-follows">{labels.optional.practice}</em>
				</span>
				<small>{labels.questions(practice.questions)}</small>
			</button>
		</li>
	);
}
