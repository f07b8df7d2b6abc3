/** The student's view of an assignment: name form, lessons, and a preview of the hand-in. */
import { CircleCheck, CircleDashed, Download, LoaderCircle } from "lucide-react";
import { type ReactElement, useEffect, useState } from "react";
import type { Assignment } from "../../../application/assignment/assignment.ts";
import { assignCases } from "../../../application/assignment/student.ts";
import { isDesign } from "../../../application/lesson/exercise.ts";
import { CodeListing } from "../../parts/CodeText.tsx";
import { useApp } from "../../parts/context.ts";
import { describeDeadline } from "../../parts/DeadlineField.tsx";
import { NoticeRows } from "../../parts/Notices.tsx";
import { PlainText } from "../../parts/PlainText.tsx";
import { TopBar } from "../../parts/TopBar.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { LearnerButton } from "../learners/LearnerButton.tsx";
import type { AssignedWork } from "../learners/state/learner.ts";
import { StudentForm } from "./StudentForm.tsx";
import { type HandInContent, loadHandIn } from "./state/hand-in-content.ts";

const labels = strings.assignment;
const designWarnings = { ...labels.warnings, ...labels.designWarnings };

export function AssignmentScreen(): ReactElement | null {
	const app = useApp();
	const assignment = useStore(app.store, (state) => state.assignment);
	useStore(app.learners.store, (state) => state.current);
	if (assignment === null) return null;
	const work = app.learners.assignedWork(assignment.id);
	return (
		<div className="screen">
			<TopBar back={{ label: labels.toStart, onClick: () => app.goHome() }} title={assignment.title}>
				<LearnerButton />
			</TopBar>
			<main className="assignment" tabIndex={-1}>
				<NoticeRows />
				{assignment.deadline !== undefined && (
					<p className="assignment-deadline">{describeDeadline(assignment.deadline)}</p>
				)}
				{work === null ? (
					<StudentForm key={app.learners.current?.id} assignment={assignment} />
				) : (
					<AssignmentWork key={work.work} assignment={assignment} work={work} />
				)}
			</main>
		</div>
	);
}

interface AssignmentWorkProps {
	readonly assignment: Assignment;
	readonly work: AssignedWork;
}

function AssignmentWork({ assignment, work }: AssignmentWorkProps): ReactElement {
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
						const isDone = content?.doneLessons.has(id) === true;
						const Icon = isDone ? CircleCheck : CircleDashed;
						return (
							<li key={id}>
								<button type="button" className="shelf-row" onClick={() => void app.lessons.openAssigned(assigned)}>
									<Icon aria-hidden="true" />
									<span>
										<strong>{title}</strong>
										<small>{isDone ? strings.startPage.isDone : strings.startPage.minutes(minutes)}</small>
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
				<HandInPreview assignment={assignment} work={work} content={content} />
			)}
		</div>
	);
}

/** Previews the hand-in file and saves it. */
function HandInPreview({
	assignment,
	work,
	content,
}: AssignmentWorkProps & { readonly content: HandInContent }): ReactElement {
	const app = useApp();
	const [isSaving, setSaving] = useState(false);
	const { lines, isComplete } = content;
	const answeredCount = lines.filter(({ answer }) => answer !== "").length;
	const { name, number } = work.student;
	const save = async (): Promise<void> => {
		if (isSaving) return;
		setSaving(true);
		// Read again: another tab may have added answers.
		const handIn = await app.attempt(
			loadHandIn(app, assignment, work).then(({ request }) => app.client.call("assignments.handIn", request)),
		);
		if (handIn !== undefined && handIn.missingSessions > 0) app.notify("warning", labels.notesMissing);
		if (handIn !== undefined) await app.save(handIn.file.ticket);
		setSaving(false);
	};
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
			{!isComplete && <strong role="alert">{labels.unsaved}</strong>}
			<dl className="hand-in-answers">
				{lines.map(({ name: key, question, answer, form, warning, file }) => (
					<div key={key}>
						<dt>
							<PlainText text={question} />
						</dt>
						{form !== "code" && (
							<dd>
								{answer === "" ? (
									<span className="soft">{labels.none}</span>
								) : form === "markdown" ? (
									<PlainText text={answer} />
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
			<button type="button" className="button primary" aria-busy={isSaving} onClick={() => void save()}>
				{isSaving ? <LoaderCircle className="turning" aria-hidden="true" /> : <Download aria-hidden="true" />}{" "}
				{isSaving ? labels.creatingFile : labels.handIn}
			</button>
			<p className="soft">{labels.handInHint}</p>
		</section>
	);
}
