/** The top of the start page: each installed course in the teacher's order, then the assignments of no course. */
import { ArrowRight, BookOpen, CircleCheck, FlaskConical, Info, TriangleAlert } from "lucide-react";
import { type ReactElement, useEffect, useReducer, useState } from "react";
import { describeUnmetNeeds } from "../../../contract/capabilities.ts";
import type { CourseView, SuppliedEdition } from "../../../contract/course-calls.ts";
import { builtInNeeds } from "../../../contract/material-needs.ts";
import { type CourseItem, itemKey } from "../../../teaching/course/course.ts";
import type { LessonSummary } from "../../../teaching/lesson/lesson.ts";
import { ConfirmDialog } from "../../parts/ConfirmDialog.tsx";
import { useApp } from "../../parts/context.ts";
import { describeDeadline } from "../../parts/DeadlineField.tsx";
import { LabOptionsButton } from "../../parts/LabOptionsButton.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { AssignmentCard, AssignmentCards, useListedAssignments } from "../assignments/AssignmentCards.tsx";
import { FileProblems, LeadCard, useLessonProgress } from "../start/Lessons.tsx";
import { findClosedItem, followCourse, isScheduled, lessonsInCourse } from "../start/state/course-path.ts";
import { lessonStatus } from "../start/state/lesson-status.ts";

const labels = strings.course;

export function Courses(): ReactElement {
	const { store } = useApp();
	const builtIn = useStore(store, (state) => state.lessons);
	const hasLessons = (course: CourseView): boolean => lessonsInCourse(course, builtIn).length > 0;
	// The first course has the card of the next lesson, which must be on the first screen.
	const courses = useStore(store, (state) => state.courses).toSorted(
		(a, b) => Number(hasLessons(b)) - Number(hasLessons(a)),
	);
	const invalid = useStore(store, (state) => state.invalidCourses);
	return (
		<>
			<FileProblems summary={labels.invalid(invalid.length)} files={invalid} />
			{courses.flatMap((course) =>
				course.supplied?.map((supplied) => <SuppliedNotice key={supplied.file} course={course} supplied={supplied} />),
			)}
			{courses.map((course, index) => (
				<Course key={course.id} course={course} isFirst={index === 0 && hasLessons(course)} />
			))}
			<AssignmentCards except={courses.flatMap(({ items }) => items.map(({ id }) => id))} />
		</>
	);
}

function SuppliedNotice(props: { readonly course: CourseView; readonly supplied: SuppliedEdition }): ReactElement {
	const app = useApp();
	const { title, edition: ownEdition } = props.course;
	const { file, edition, relation } = props.supplied;
	const install = (): void => void app.attempt(app.client.call("courses.installSupplied", { file }));
	return (
		<div className={relation === "diverged" ? "notice warning" : "notice"} role="status">
			{relation === "diverged" ? <TriangleAlert aria-hidden="true" /> : <Info aria-hidden="true" />}
			<div>
				<p>
					{labels.supplied[relation](title, edition, ownEdition)} {labels.supplied.keepsWork}
				</p>
			</div>
			<button type="button" className="button" onClick={install}>
				{labels.supplied.install}
			</button>
		</div>
	);
}

/** Timers stop while a computer sleeps, so the clock is read again at least this often. */
const clockCheckMs = 10_000;

/** Renders again when an item opens. */
function useOpeningTimer({ items }: CourseView): void {
	const [, render] = useReducer((count: number) => count + 1, 0);
	const openingsMs = items.filter(isScheduled).map(({ opens }) => Date.parse(opens));
	useEffect(() => {
		if (openingsMs.length === 0) return;
		const delayMs = Math.min(clockCheckMs, Math.min(...openingsMs) - Date.now());
		const timer = setTimeout(render, delayMs);
		return () => clearTimeout(timer);
	});
}

function Course({ course, isFirst }: { readonly course: CourseView; readonly isFirst: boolean }): ReactElement {
	const app = useApp();
	const builtIn = useStore(app.store, (state) => state.lessons);
	const lessons = lessonsInCourse(course, builtIn);
	const allLessons = useStore(app.store, (state) => state.allLessons);
	const numbered = lessonsInCourse(course, allLessons);
	const { isDone, offeredLearner } = useLessonProgress(lessons);
	const { listed, learner, isLoading } = useListedAssignments();
	const [isRemoving, setRemoving] = useState(false);
	useOpeningTimer(course);
	const opened = lessons.filter(({ id }) => findClosedItem(app, { kind: "lesson", id }) === undefined);
	// The card must not say that all lessons are done while some are still to open.
	const offered = opened.length < lessons.length && opened.every(isDone) ? [] : opened;
	const renderItem = (item: CourseItem): ReactElement => {
		const key = itemKey(item);
		const opens = findClosedItem(app, item)?.opens;
		if (opens !== undefined)
			return <MissingRow key={key} title={item.title} about={describeDeadline(opens, labels.opens)} />;
		const unmet = describeUnmetNeeds(labels.thisItem(item.kind), {
			needs: builtInNeeds(item.id),
			lacks: app.state.lacks,
		});
		if (unmet !== null) return <MissingRow key={key} title={item.title} about={unmet} />;
		if (item.kind === "lab") return <LabRow key={key} lab={item} />;
		const assignment = item.kind === "assignment" && listed.find(({ id }) => id === item.id);
		if (assignment) return <AssignmentCard key={key} assignment={assignment} learner={learner} />;
		const lesson = lessons.find(({ id }) => id === item.id);
		if (lesson) return <LessonRow key={key} lesson={lesson} position={numbered.indexOf(lesson) + 1} />;
		return <MissingRow key={key} title={item.title} about={labels.missing[item.kind]} />;
	};
	const showsProgress = lessons.length > 0 && offeredLearner === undefined;
	return (
		<section className="course" aria-label={course.title} onClickCapture={() => followCourse(course.id)}>
			<div className="chapter-head">
				<h1>{course.title}</h1>
				<span className="progress">
					{labels.edition(course.edition)}
					{showsProgress && ` · ${strings.startPage.done(lessons.filter(isDone).length, lessons.length)}`}
				</span>
			</div>
			{(isFirst || showsProgress) && <LeadCard lessons={offered} numbered={numbered} />}
			<div className="assignment-cards" aria-busy={isLoading}>
				<ol className="rows">{course.items.map(renderItem)}</ol>
			</div>
			{app.platform?.launch.course !== course.id && (
				<button type="button" className="button quiet" onClick={() => setRemoving(true)}>
					{labels.remove}
				</button>
			)}
			{isRemoving && (
				<ConfirmDialog
					title={labels.remove}
					text={labels.removeEffect(course.title)}
					confirmLabel={labels.remove}
					onConfirm={() => void app.attempt(app.client.call("courses.remove", { course: course.id }))}
					onClose={() => setRemoving(false)}
				/>
			)}
		</section>
	);
}

function RowText({ title, about }: { readonly title: string; readonly about: string }): ReactElement {
	return (
		<div>
			<h3>{title}</h3>
			<p>{about}</p>
		</div>
	);
}

function MissingRow(text: { readonly title: string; readonly about: string }): ReactElement {
	return (
		<li>
			<BookOpen aria-hidden="true" />
			<RowText {...text} />
		</li>
	);
}

function LessonRow({ lesson, position }: { readonly lesson: LessonSummary; readonly position: number }): ReactElement {
	const app = useApp();
	const { id, title } = lesson;
	const isDone = app.learners.progressOf(id)?.isDone === true;
	const state = lessonStatus(app.learners.progressOf(id), lesson);
	return (
		<li>
			{isDone ? <CircleCheck className="tone-good" aria-hidden="true" /> : <BookOpen aria-hidden="true" />}
			<RowText title={title} about={`${strings.startPage.lesson(position)} · ${state}`} />
			<button type="button" className="button" aria-label={labels.openOf(title)} onClick={() => app.lessons.choose(id)}>
				{labels.open} <ArrowRight aria-hidden="true" />
			</button>
		</li>
	);
}

function LabRow({ lab }: { readonly lab: CourseItem }): ReactElement {
	const app = useApp();
	return (
		<li>
			<FlaskConical aria-hidden="true" />
			<RowText title={lab.title} about={labels.kinds.lab} />
			<div className="course-line course-buttons">
				<LabOptionsButton lab={lab} />
				<button
					type="button"
					className="button"
					aria-label={strings.freePlay.startOf(lab.title)}
					onClick={() => void app.freePlay.openCard(lab.id)}
				>
					{strings.freePlay.title} <ArrowRight aria-hidden="true" />
				</button>
			</div>
		</li>
	);
}
