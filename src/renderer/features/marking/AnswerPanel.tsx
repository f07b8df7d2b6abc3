/** One answer of one student, with the model answer beside it, and the points that the teacher gives. */

import { ArrowRight } from "lucide-react";
import { Fragment, type KeyboardEvent, type ReactElement, useEffect, useId, useRef, useState } from "react";
import { editionNote } from "../../../teaching/assignment/correction/change-text.ts";
import { languageNames } from "../../../teaching/lesson/exercise.ts";
import { storedLanguage } from "../../../teaching/lesson/progress/action-log.ts";
import { findKind } from "../../../teaching/lesson/questions/question-kinds.ts";
import type { Mark, MarkFields } from "../../../teaching/marking/attempts.ts";
import { type StudentResult, studentLabel } from "../../../teaching/marking/class-results.ts";
import { describeCost } from "../../../teaching/marking/feedback-text.ts";
import { describeLateness } from "../../../teaching/marking/lateness.ts";
import { markingLimits } from "../../../teaching/marking/records.ts";
import { CodeListing } from "../../parts/CodeText.tsx";
import { useApp } from "../../parts/context.ts";
import { isFocusLost } from "../../parts/focus.ts";
import { PlainText } from "../../parts/PlainText.tsx";
import { Scroll } from "../../parts/Scroll.tsx";
import { strings } from "../../strings.ts";
import { seekFirstViolation } from "../run/state/first-violation.ts";
import { CommentField } from "./CommentField.tsx";
import { CriteriaField, ticksForKey } from "./CriteriaField.tsx";
import { DesignDrawing } from "./DesignDrawing.tsx";
import { NotedRuns } from "./NotedRuns.tsx";
import { PointsField, PointsInput } from "./PointsField.tsx";
import { DesignResult, ProgramResult } from "./ProgramResult.tsx";
import { StudentNotes } from "./Reviews.tsx";
import { suggestComments } from "./state/earlier-comments.ts";
import type { Marking, MarkingState } from "./state/marking.ts";
import { nextUnmarked } from "./state/marking-order.ts";

const labels = strings.marking;

/** About three lines of the narrow panel. */
const shortCharsMax = 150;
const isLong = ({ kind, expected }: Mark): boolean => kind === "program" || expected.length > shortCharsMax;

interface AnswerPanelProps {
	readonly marking: Marking;
	readonly state: MarkingState;
	/** The students whom the table shows. */
	readonly rows: readonly StudentResult[];
}

/** Anywhere in the panel but in its fields, single keys tick criteria, and W goes to the comment. */
function handleShortcut(event: KeyboardEvent<HTMLElement>, mark: Mark, change: (fields: MarkFields) => void): void {
	const isTyping = (event.target as HTMLElement).matches("select, input:not([type=checkbox], [type=radio])");
	if (isTyping || event.ctrlKey || event.metaKey || event.altKey || event.repeat) return;
	const fields = ticksForKey(mark, event.key);
	if (fields !== null) change(fields);
	else if (event.key.toLowerCase() === "w") event.currentTarget.querySelector<HTMLElement>("[role=combobox]")?.focus();
	else return;
	event.preventDefault();
}

export function AnswerPanel({ marking, state, rows }: AnswerPanelProps): ReactElement | null {
	const app = useApp();
	const { results, open, isSaved } = state;
	const studentElementId = useId();
	const answerId = useId();
	const form = useRef<HTMLFormElement>(null);
	const [isTableHidden, setTableHidden] = useState(false);
	const selectionKey = `${open?.student} ${open?.attempt} ${open?.question}`;
	const previousKey = useRef<string | null>(null);
	const focusKey = `${selectionKey} ${state.selectionCount}`;
	// Move focus to the criteria or the points when an answer is selected.
	useEffect(() => {
		const hasChanged = previousKey.current !== null && previousKey.current !== focusKey;
		previousKey.current = focusKey;
		const isSelectingAttempt = document.activeElement instanceof HTMLSelectElement;
		if ((hasChanged && !isSelectingAttempt) || isFocusLost())
			(form.current?.querySelector<HTMLElement>("input:checked") ?? form.current?.querySelector("input"))?.focus();
	}, [focusKey]);
	const result = results.students.find(({ student }) => student.id === open?.student);
	if (result === undefined || open === null) return null;
	const { student, attempts, lateness } = result;
	const attempt = attempts.find(({ id }) => id === open.attempt);
	const mark = attempt?.marks[open.question];
	const isReadable =
		attempt?.result != null &&
		(attempt.result.isMarked || !attempt.result.flags.some(({ kind }) => kind === "incomplete"));
	const partners =
		attempt?.group.flatMap((member) => (member.student.id === student.id ? [] : member.student.name)) ?? [];
	// Not by the open question, so that the table does not move under the pointer.
	const needsRoom = results.contenders.some(({ marks }) => marks.some(isLong));
	const hasCode = mark?.test !== undefined;
	// Each failed level of a program has a button of its own.
	const hasFailingRun = mark?.test?.failure != null && (mark.isDesign || mark.test.levels === undefined);
	const classNames = [
		"marking-one",
		needsRoom && "needs-room",
		hasCode && "has-code",
		mark?.kind === "write" && "has-text",
		mark?.isDesign && "has-design",
		hasCode && isTableHidden && "is-wide",
	];
	const openFailingRun = async (level?: string): Promise<void> => {
		const session = attempt && mark && (await app.attempt(marking.importFailingRun(attempt, mark, level)));
		if (session === undefined) return;
		await app.openSession(session, 0);
		const { current } = app.state;
		if (current === null) return;
		current.panels.showEvents("checks");
		await seekFirstViolation(current);
	};
	const openRun = async (): Promise<void> => {
		const [run, branch, atUs] = mark?.run == null ? [0, 0, null] : [mark.run, mark.branch, mark.atUs];
		const session = await app.attempt(marking.importRun(attempt?.result?.hash ?? "", run));
		if (session === undefined) return;
		await app.openSession(session, branch);
		if (atUs !== null) app.state.current?.seek(atUs);
	};
	const describedBy = `${studentElementId} ${answerId}`;
	const change = (fields: MarkFields): void => attempt && mark && marking.edit(attempt, mark, fields);
	return (
		<section
			className={classNames.filter(Boolean).join(" ")}
			aria-label={studentLabel(result)}
			tabIndex={-1}
			onKeyDown={(event) => mark && handleShortcut(event, mark, change)}
		>
			<header>
				<h2 id={studentElementId}>{studentLabel(result)}</h2>
				{hasCode && (
					<button type="button" className="button" onClick={() => setTableHidden(!isTableHidden)}>
						{isTableHidden ? labels.showTable : labels.hideTable}
					</button>
				)}
				{isReadable && (mark?.kind !== "program" || hasFailingRun) && (
					<button type="button" className="button" onClick={() => void (hasFailingRun ? openFailingRun() : openRun())}>
						{hasFailingRun ? labels.openFailingRun : labels.openRun}
					</button>
				)}
				<div className="marking-actions">
					<PointsInput
						key={student.id}
						label={labels.overrideTotal}
						given={result.isOverridden ? result.points : null}
						pointsMax={markingLimits.points}
						change={(points) => marking.decide({ kind: "total", student, points })}
					/>
					{attempts.length > 1 && (
						<select
							className="select"
							aria-label={labels.attempts}
							value={attempt?.id}
							onChange={({ target }) => marking.select({ ...open, attempt: target.value })}
						>
							{attempts.map(({ id, files, total }, index) => (
								<option key={id} value={id}>
									{labels.attempt(index === 0, total.points, files[0])}
								</option>
							))}
						</select>
					)}
				</div>
			</header>
			<Scroll key={selectionKey} label={studentLabel(result)} className="marking-words scroll">
				<StudentNotes marking={marking} result={result} />
				{lateness !== null && attempt === attempts[0] && <p>{describeLateness(lateness)}</p>}
				{partners.length > 0 && <p className="soft">{labels.partners(partners)}</p>}
				{mark !== undefined && (
					<Answer
						mark={mark}
						position={labels.questionPosition(open.question + 1, results.questions.length)}
						answerId={answerId}
						openFailingRun={(level) => void openFailingRun(level)}
					/>
				)}
				{isReadable && attempt.result != null && (
					<NotedRuns marking={marking} assignment={state.assignment} hash={attempt.result.hash} />
				)}
				<p className="soft">{attempt?.files[0] ?? labels.noSubmission}</p>
			</Scroll>
			{mark?.kind === "write" && (
				<Scroll key={`${selectionKey} text`} label={labels.answer} className="marking-text scroll">
					<StudentAnswer mark={mark} answerId={answerId} />
				</Scroll>
			)}
			{mark?.test !== undefined && (
				<Scroll
					key={`${selectionKey} code`}
					label={mark.isDesign ? labels.design : labels.program}
					className="marking-code scroll"
				>
					{!mark.isDesign && <p className="soft">{languageNames[storedLanguage(mark)]}</p>}
					{mark.test.design !== undefined && (
						<>
							<p>{describeCost(mark.test.design)}</p>
							<DesignDrawing assignment={state.assignment} question={mark.name} design={mark.answer} />
						</>
					)}
					<CodeListing code={mark.answer} />
				</Scroll>
			)}
			{attempt !== undefined && mark !== undefined && (
				<form
					ref={form}
					onSubmit={(event) => {
						event.preventDefault();
						marking.next(rows);
					}}
				>
					<Fragment key={selectionKey}>
						{mark.kind === "write" && <CriteriaField mark={mark} describedBy={describedBy} change={change} />}
						<PointsField
							points={mark.points}
							given={mark.given?.value.points ?? null}
							pointsMax={mark.pointsMax}
							describedBy={describedBy}
							change={(points) => change({ points })}
						/>
						<CommentField
							comment={mark.given?.value.comment ?? ""}
							suggestions={suggestComments(results, mark)}
							change={(comment) => change({ comment })}
						/>
					</Fragment>
					{nextUnmarked(results, open) === null ? (
						<p className="soft marking-saved">
							{mark.points === null ? labels.lastAnswer : isSaved ? labels.saved : labels.unsaved}
						</p>
					) : (
						<button type="submit" className="button go">
							{mark.points === null ? labels.skip : labels.next} <ArrowRight aria-hidden="true" />
						</button>
					)}
				</form>
			)}
		</section>
	);
}

interface AnswerProps {
	readonly mark: Mark;
	readonly position: string;
	readonly answerId: string;
	openFailingRun(level?: string): void;
}

function Answer({ mark, position, answerId, openFailingRun }: AnswerProps): ReactElement {
	const note = editionNote(mark);
	if (mark.test !== undefined)
		return (
			<>
				{mark.isDesign ? (
					<DesignResult test={mark.test} id={answerId} />
				) : (
					<ProgramResult test={mark.test} id={answerId} openFailingRun={openFailingRun} />
				)}
				<p className="soft">{position}</p>
				<PlainText text={mark.asked} />
			</>
		);
	return (
		<>
			<p className="soft">{position}</p>
			<div className="marking-asked">
				<PlainText text={mark.asked} />
			</div>
			{note !== null && <p className="marking-flag">{note}</p>}
			<div className="marking-pair">
				{mark.kind !== "write" && <StudentAnswer mark={mark} answerId={answerId} />}
				{mark.kind !== "program" && (
					<div className="marking-expected">
						<strong>{labels.expected}</strong>
						{findKind(mark)?.solutionForm === "markdown" ? <PlainText text={mark.expected} /> : <p>{mark.expected}</p>}
					</div>
				)}
			</div>
		</>
	);
}

const isMarkdown = (mark: Mark): boolean => findKind(mark)?.answerForm === "markdown";

function StudentAnswer({ mark, answerId }: Pick<AnswerProps, "mark" | "answerId">): ReactElement {
	const answer = mark.kind === "program" ? "" : mark.answer;
	return (
		<blockquote id={answerId} className="marking-answer" dir="auto">
			{answer === "" ? labels.noAnswer : isMarkdown(mark) ? <PlainText text={answer} /> : answer}
		</blockquote>
	);
}
