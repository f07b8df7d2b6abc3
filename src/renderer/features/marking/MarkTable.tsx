/** One row for each student: the status, the points of each question, and the total. */

import { Check, CircleDot, Clock, TriangleAlert, X } from "lucide-react";
import { memo, type ReactElement, useEffect, useRef } from "react";
import { isRefusedDesign, type QuestionMark } from "../../../application/assignment/points.ts";
import { isQuestionKind, kindOf } from "../../../application/lesson/questions/question-kinds.ts";
import {
	type ClassResults,
	describeOpenAnswers,
	fileStatuses,
	formatStatusCounts,
	type QuestionSummary,
	type StudentResult,
	studentLabel,
} from "../../../application/marking/class-results.ts";
import { findUndecided } from "../../../application/marking/correctable-questions.ts";
import type { Lateness } from "../../../application/marking/lateness.ts";
import { describeRules } from "../../../application/marking/rules.ts";
import { hasUnusedClassList } from "../../../application/marking/worksheet-age.ts";
import { useApp } from "../../parts/context.ts";
import { strings } from "../../strings.ts";
import { AnonymousSwitch } from "./AnonymousSwitch.tsx";
import { PartnerSummary } from "./Partners.tsx";
import { ReviewSummary } from "./Reviews.tsx";
import { SaveMenu } from "./SaveMenu.tsx";
import { SimilarAnswers } from "./SimilarAnswers.tsx";
import type { Marking, MarkingState } from "./state/marking.ts";

const labels = strings.marking;

interface MarkTableProps {
	readonly marking: Marking;
	readonly state: MarkingState;
}

/** Fewer right answers than this suggest a mistake in the key. */
const suspiciousRatio = 0.25;

/** Free-text answers are exempt: the teacher marks them, not the key. A skipped question says nothing about the key. */
function isSuspicious({ kind, rightCount, studentCount, skippedCount, toMarkCount }: QuestionSummary): boolean {
	const answerCount = studentCount - skippedCount - toMarkCount;
	return kind !== "write" && kind !== "program" && rightCount < suspiciousRatio * answerCount;
}

export function MarkTable({ marking, state }: MarkTableProps): ReactElement {
	const app = useApp();
	const { title, results, open, changes } = state;
	const { students, questions, files } = results;
	const hasWaitingFiles = files.some(({ status }) => status === "waiting");
	const ruleSentences = describeRules(results.rules);
	// Listed above the table too, because their columns can be scrolled out of view.
	const suspiciousQuestionNumbers = questions.flatMap((question, index) => (isSuspicious(question) ? index + 1 : []));
	const undecidedNumbers = state.questions.flatMap((question, index) => (findUndecided(question) < 0 ? [] : index + 1));
	return (
		<section className="marking-all" aria-labelledby="marking-title">
			<div className="marking-head">
				<div>
					<h2 id="marking-title">{title}</h2>
					<p className="soft" role="status">
						{labels.counts(students.length, results.toMark, hasWaitingFiles)}{" "}
						{labels.reconciliation.files(formatStatusCounts(files, fileStatuses))}{" "}
						{changes.length > 0 && labels.correction.changed(changes.length)}
					</p>
					{[
						...results.warnings,
						...(undecidedNumbers.length === 0 ? [] : [labels.correction.undecided(undecidedNumbers)]),
						...(hasUnusedClassList(state.records) ? [labels.unusedClassList] : []),
						...(suspiciousQuestionNumbers.length === 0 ? [] : [labels.checkQuestions(suspiciousQuestionNumbers)]),
					].map((warning) => (
						<p key={warning} className="marking-flag">
							{warning}
						</p>
					))}
					{ruleSentences.length > 0 && <p className="soft">{ruleSentences.join(" ")}</p>}
					<PartnerSummary marking={marking} state={state} />
					<ReviewSummary marking={marking} state={state} />
				</div>
				<div className="marking-actions">
					<button type="button" className="button" onClick={() => app.openDialog({ kind: "reconciliation" })}>
						{labels.reconciliation.open}
					</button>
					<button type="button" className="button" onClick={() => app.openDialog({ kind: "markingRules" })}>
						{labels.rules.open}
					</button>
					<button type="button" className="button" onClick={() => app.openDialog({ kind: "correctKey" })}>
						{labels.correction.open}
					</button>
					<SimilarAnswers state={state} />
					<SaveMenu marking={marking} assignment={state.assignment} />
					<AnonymousSwitch state={state} />
				</div>
			</div>
			<div className="marking-scroll">
				<table className="marking-table">
					<thead>
						<tr>
							<th scope="col">{labels.student}</th>
							<th scope="col">{labels.file}</th>
							{questions.map(({ name, kind, isDesign }, index) => (
								<th key={name} scope="col" title={name}>
									{index + 1}
									<small>
										{isQuestionKind(kind) ? kindOf({ kind }).label : labels.kinds[isDesign ? "design" : kind]}
									</small>
								</th>
							))}
							<th scope="col">{labels.points}</th>
						</tr>
					</thead>
					<tbody>
						{students.map((result) => (
							<MemoisedStudentRow
								key={result.student.id}
								result={result}
								questionCount={questions.length}
								pointsMax={results.pointsMax}
								openQuestion={open?.student === result.student.id ? open.question : null}
								marking={marking}
							/>
						))}
					</tbody>
					<Summary results={results} />
				</table>
			</div>
			<p className="soft">{labels.note}</p>
		</section>
	);
}

function Summary({ results: { students, questions } }: { readonly results: ClassResults }): ReactElement {
	return (
		<tfoot>
			<tr>
				<th scope="row">
					{labels.correctAnswerRatio}
					<small>{labels.ofHandIns}</small>
				</th>
				<td />
				{questions.map((question) => (
					<td key={question.name}>
						{isSuspicious(question) && (
							<TriangleAlert className="tone-warning" role="img" aria-label={labels.checkKey} />
						)}{" "}
						{labels.pointsOutOf(String(question.rightCount), String(question.studentCount))}
						{describeOpenAnswers(question).map((text) => (
							<small key={text}>{text}</small>
						))}
					</td>
				))}
				<td />
			</tr>
			<tr>
				<th scope="row">{labels.average}</th>
				<td />
				{questions.map(({ name }, index) => (
					<Average key={name} points={students.flatMap(({ attempts: [best] }) => best?.marks[index]?.points ?? [])} />
				))}
				<Average points={students.flatMap(({ points }) => points ?? [])} />
			</tr>
		</tfoot>
	);
}

function Average({ points }: { readonly points: readonly number[] }): ReactElement {
	if (points.length === 0) return <td />;
	return (
		<td>
			{(points.reduce((sum, number) => sum + number, 0) / points.length).toFixed(1)}
			<small>{labels.averageOver(points.length)}</small>
		</td>
	);
}

interface RowProps {
	readonly result: StudentResult;
	readonly questionCount: number;
	readonly pointsMax: number;
	readonly openQuestion: number | null;
	readonly marking: Marking;
}

const toneOf = (status: StudentResult["status"]): string => (status === "unreadable" ? "tone-bad" : "tone-warning");

function StatusIcon({ status }: Pick<StudentResult, "status">): ReactElement {
	const Icon = status === "waiting" ? Clock : TriangleAlert;
	return <Icon className={toneOf(status)} aria-hidden="true" />;
}

function Status({ result: { status, notes, attempts } }: Pick<RowProps, "result">): ReactElement {
	if (attempts.length === 0)
		return (
			<td className="soft">
				<small>{labels.noSubmission}</small>
			</td>
		);
	if (status === "marked" && notes.length === 0)
		return (
			<td className="tone-good">
				<Check aria-hidden="true" /> {labels.verified}
			</td>
		);
	return (
		<td className={toneOf(status)}>
			<StatusIcon status={status} /> {status === "marked" ? labels.needsReview : status}
		</td>
	);
}

/** Repeats the status in the sticky column, because the status column scrolls away with the questions. */
function NameFlag({ result: { status, notes } }: Pick<RowProps, "result">): ReactElement | null {
	if (notes.length === 0 && (status === "no submission" || status === "marked")) return null;
	return <StatusIcon status={status} />;
}

function latenessLabel({ excuse, penalty }: Lateness): string {
	if (excuse !== null) return labels.excuses[excuse];
	return penalty > 0 ? labels.penalty(penalty) : labels.late;
}

function StudentRow({ result, questionCount, pointsMax, openQuestion, marking }: RowProps): ReactElement {
	const {
		student,
		distinction,
		points,
		isOverridden,
		lateness,
		attempts: [best],
	} = result;
	const select = (question: number): void =>
		marking.select({ student: student.id, attempt: best?.id ?? null, question });
	const row = useRef<HTMLTableRowElement>(null);
	useEffect(() => {
		if (openQuestion !== null)
			(row.current?.querySelectorAll(".marking-cell")[openQuestion] ?? row.current)?.scrollIntoView({
				block: "nearest",
				inline: "nearest",
			});
	}, [openQuestion]);
	const emptyColumns = questionCount - (best?.marks.length ?? 0);
	return (
		<tr ref={row} aria-current={openQuestion === null ? undefined : "true"}>
			<th scope="row">
				<button type="button" className="marking-name" onClick={() => select(0)}>
					<NameFlag result={result} />
					{student.name} {distinction !== "" && <small>{distinction}</small>}
				</button>
			</th>
			<Status result={result} />
			{best?.marks.map((mark, index) => (
				<td key={mark.name}>
					<button
						type="button"
						className="marking-cell"
						aria-label={labels.cell(studentLabel(result), index + 1, labels.state[mark.state], mark.points)}
						onClick={() => select(index)}
					>
						<Points mark={mark} />
					</button>
					{isRefusedDesign(mark) && <small>{labels.refused}</small>}
					{mark.askedIn !== undefined && <small>{labels.earlierVersion}</small>}
				</td>
			))}
			{emptyColumns > 0 && (
				<td colSpan={emptyColumns} className="marking-reason">
					{best?.problem?.reason}
				</td>
			)}
			<td className="marking-sum">
				{points === null ? "–" : labels.pointsOutOf(String(points), String(pointsMax))}
				{isOverridden && <small>{labels.overridden}</small>}
				{lateness !== null && <small>{latenessLabel(lateness)}</small>}
			</td>
		</tr>
	);
}

/** Results are recomputed on each keystroke, so rows are compared by their displayed content. */
function serialiseRow({
	result: {
		attempts: [best],
		contenders: _contenders,
		overrides: _overrides,
		...result
	},
	marking: _,
	...props
}: RowProps): string {
	return JSON.stringify([
		result,
		props,
		best?.id,
		best?.marks.map(({ state, points, askedIn }) => [state, points, askedIn]),
	]);
}

const MemoisedStudentRow = memo(StudentRow, (before, after) => serialiseRow(before) === serialiseRow(after));

function Points({ mark: { state, points } }: { readonly mark: QuestionMark }): ReactElement {
	if (state === "toMark") return <span className="marking-wait">{labels.toMark}</span>;
	if (state === "none") return <span className="soft">{labels.none}</span>;
	const [Icon, tone] =
		state === "right"
			? ([Check, "tone-good"] as const)
			: state === "wrong"
				? ([X, "tone-bad"] as const)
				: ([CircleDot, ""] as const);
	return (
		<span className={tone}>
			<Icon aria-hidden="true" /> {points}
		</span>
	);
}
