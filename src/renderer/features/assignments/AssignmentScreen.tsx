/** The student's view of an assignment: name form, lessons, and a preview of the hand-in. */

import { CircleCheck, CircleDashed } from "lucide-react";
import { type ReactElement, useEffect, useState } from "react";
import { editionOf } from "../../../teaching/assignment/assignment.ts";
import { assignCases } from "../../../teaching/assignment/student.ts";
import { latestEditionIn } from "../../../teaching/lesson/editions/layout.ts";
import { isDesign } from "../../../teaching/lesson/exercise.ts";
import { CodeListing } from "../../parts/CodeText.tsx";
import { useApp } from "../../parts/context.ts";
import { describeDeadline } from "../../parts/DeadlineField.tsx";
import { FrameWarning } from "../../parts/FrameWarning.tsx";
import { PicturesContext } from "../../parts/LessonPicture.tsx";
import { NoticeRows } from "../../parts/Notices.tsx";
import { PlainText } from "../../parts/PlainText.tsx";
import { TopBar } from "../../parts/TopBar.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { LearnerButton } from "../learners/LearnerButton.tsx";
import { AssignmentChanges } from "./AssignmentChanges.tsx";
import { type AssignmentWorkProps, SaveHandIn } from "./SaveHandIn.tsx";
import { StudentForm } from "./StudentForm.tsx";
import { type HandInContent, loadHandIn } from "./state/hand-in-content.ts";

const labels = strings.assignment;
const designWarnings = { ...labels.warnings, ...labels.designWarnings };

export function AssignmentScreen(): ReactElement | null {
	const app = useApp();
	const assignment = useStore(app.store, (state) => state.assignment);
	const { current: learner, all } = useStore(app.learners.store, (state) => state);
	if (assignment === null) return null;
	const work = app.learners.assignedWork(assignment.id);
	const isInCourse = app.state.courses.some(({ items }) => items.some(({ id }) => id === assignment.id));
	const isInUse =
		isInCourse ||
		all.some(({ works }) => works.some((any) => any.assignment === assignment.id && any.lessons.length > 0));
	const remove = async (): Promise<void> => {
		const reply = await app.attempt(app.client.call("progress.removeAssignment", { assignment: assignment.id }));
		if (reply === undefined) return;
		app.goHome();
		app.notify("note", labels.removed(assignment.title));
	};
	return (
		<div className="screen">
			<TopBar back={{ label: labels.toStart, onClick: () => app.goHome() }} title={assignment.title}>
				{!isInUse && (
					<button type="button" className="button quiet" onClick={() => void remove()}>
						{labels.remove}
					</button>
				)}
				<LearnerButton />
			</TopBar>
			<main className="assignment" tabIndex={-1}>
				<NoticeRows />
				<FrameWarning />
				{assignment.deadline !== undefined && (
					<p className="assignment-deadline">{describeDeadline(assignment.deadline)}</p>
				)}
				{work !== null && <AssignmentChanges assignment={assignment} />}
				{work === null || learner === null ? (
					<StudentForm key={learner?.id} assignment={assignment} />
				) : (
					<AssignmentWork key={work.work} assignment={assignment} work={work} learner={learner} />
				)}
			</main>
		</div>
	);
}

function AssignmentWork({ assignment, work, learner }: AssignmentWorkProps): ReactElement {
	const app = useApp();
	const [content, setContent] = useState<HandInContent | null>(null);
	// Reading a log refreshes the learner, and with it the identity of `work`.
	const [initialWork] = useState(work);
	useEffect(() => {
		let latestRequestId = 0;
		const load = async (): Promise<void> => {
			const requestId = ++latestRequestId;
			const loaded = await app.attempt(loadHandIn(app, assignment, initialWork));
			if (requestId === latestRequestId && loaded !== undefined) setContent(loaded);
		};
		void load();
		window.addEventListener("focus", load);
		return () => {
			latestRequestId++;
			window.removeEventListener("focus", load);
		};
	}, [app, assignment, initialWork]);
	return (
		<div className="assignment-body">
			<section aria-labelledby="assignment-lessons">
				<h2 id="assignment-lessons">{labels.lessons}</h2>
				<ol className="rows">
					{assignCases(assignment, work.student).map((assigned) => {
						const { id, title, minutes } = assigned.lesson;
						const isFailing = content?.failingLessons.has(id) === true;
						const isDone = content?.doneLessons.has(id) === true && !isFailing;
						const remaining = content?.begunLessons.has(id) ? labels.lessonBegun : strings.startPage.minutes(minutes);
						const Icon = isDone ? CircleCheck : CircleDashed;
						return (
							<li key={id}>
								<button type="button" className="shelf-row" onClick={() => void app.lessons.openAssigned(assigned)}>
									<Icon aria-hidden="true" />
									<span>
										<strong>{title}</strong>
										<small>
											{isDone ? strings.startPage.isDone : isFailing ? strings.startPage.isFailing : remaining}
										</small>
									</span>
								</button>
							</li>
						);
					})}
				</ol>
			</section>
			{content === null ? (
				<p className="soft" role="status">
					{labels.loading}
				</p>
			) : (
				<HandInPreview assignment={assignment} work={work} learner={learner} content={content} />
			)}
		</div>
	);
}

/** Previews the hand-in file and saves it. */
function HandInPreview({
	assignment,
	work,
	learner,
	content,
}: AssignmentWorkProps & { readonly content: HandInContent }): ReactElement {
	const app = useApp();
	const { lines, isComplete } = content;
	const answeredCount = lines.filter(({ answer }) => answer !== "").length;
	const warningCount = lines.filter(({ warning }) => warning !== null).length;
	const workEdition = latestEditionIn(content.request.lessons.flatMap(({ log }) => log));
	const { name, number } = work.student;
	return (
		<section className="hand-in" aria-labelledby="hand-in-title">
			<h2 id="hand-in-title">{labels.content}</h2>
			<p>
				<strong>{labels.studentLine(name, number)}</strong>
			</p>
			<button type="button" className="button" onClick={() => app.learners.dropAssignedWork(assignment.id)}>
				{labels.correctName}
			</button>
			<p>{labels.counts(answeredCount, lines.length)}</p>
			{workEdition > editionOf(assignment) && (
				<strong role="alert" className="tone-bad">
					{labels.laterEdition(workEdition)}
				</strong>
			)}
			{!isComplete && <strong role="alert">{labels.unsaved}</strong>}
			{warningCount > 0 && <p className="tone-bad">{labels.warningCount(warningCount)}</p>}
			<SaveHandIn assignment={assignment} work={work} learner={learner} />
			<dl className="hand-in-answers">
				{lines.map(({ name: key, question, answer, form, warning, file, pictures }) => (
					<div key={key}>
						<dt>
							<PicturesContext value={pictures}>
								<PlainText text={question} />
							</PicturesContext>
						</dt>
						{form !== "code" && (
							<dd>
								{answer === "" ? (
									<span className="soft">{warning === "outdated" ? labels.notAgain : labels.none}</span>
								) : form === "markdown" ? (
									<PicturesContext value={pictures}>
										<PlainText text={answer} />
									</PicturesContext>
								) : (
									answer
								)}
							</dd>
						)}
						{warning !== null && (
							<dd>
								<strong className="tone-bad">{(isDesign({ file }) ? designWarnings : labels.warnings)[warning]}</strong>
							</dd>
						)}
						{form === "code" && answer !== "" && (
							<dd>
								<details>
									<summary>
										{isDesign({ file }) ? labels.design : labels.program(answer.trimEnd().split("\n").length)}{" "}
										<span className="soft mono">{file}</span>
									</summary>
									<CodeListing code={answer} />
								</details>
							</dd>
						)}
					</div>
				))}
			</dl>
		</section>
	);
}
