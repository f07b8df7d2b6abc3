/** One row for each student: the status, the points of each question, and the total. */

import { Check, CircleDot, Clock, TriangleAlert, X } from "lucide-react";
import { memo, type ReactElement, useEffect, useRef } from "react";
import { isRefusedDesign, type QuestionMark } from "../../../teaching/assignment/points.ts";
import { isQuestionKind, kindOf } from "../../../teaching/lesson/questions/question-kinds.ts";
import {
	type ClassResults,
	describeOpenAnswers,
	type StudentResult,
	studentLabel,
} from "../../../teaching/marking/class-results.ts";
import type { Lateness } from "../../../teaching/marking/lateness.ts";
import { SortHeader, type TableView } from "../../parts/TableView.tsx";
import { strings } from "../../strings.ts";
import type { Marking, MarkingState } from "./state/marking.ts";
import { isSuspicious, studentColumns } from "./state/student-table.ts";

const labels = strings.marking;

interface MarkTableProps {
	readonly marking: Marking;
	readonly state: MarkingState;
	readonly view: TableView<StudentResult>;
}

export function MarkTable({ marking, state: { results, open }, view }: MarkTableProps): ReactElement {
	const { questions } = results;
	const scrollArea = useRef<HTMLDivElement>(null);
	const sortBy = (column: string): void => {
		view.sortBy(column);
		scrollArea.current?.scrollTo({ top: 0 });
	};
	// After a search, the open student's row has moved among the others.
	useEffect(() => {
		if (view.query === "") scrollArea.current?.querySelector("[aria-current]")?.scrollIntoView({ block: "nearest" });
		else scrollArea.current?.scrollTo({ top: 0 });
	}, [view.query]);
	const sorter = { sort: view.sort, sortBy };
	return (
		<div ref={scrollArea} className="marking-scroll">
			<table className="marking-table">
				<thead className="marking-questions">
					<tr>
						<SortHeader view={sorter} column={studentColumns.name}>
							{labels.student}
						</SortHeader>
						<SortHeader view={sorter} column={studentColumns.file} title={labels.note}>
							{labels.file}
						</SortHeader>
						{questions.map(({ name, kind, isDesign }, index) => (
							<SortHeader key={name} view={sorter} column={name} title={name}>
								{index + 1}
								<small>
									{isQuestionKind(kind) ? kindOf({ kind }).label : labels.kinds[isDesign ? "design" : kind]}
								</small>
							</SortHeader>
						))}
						<SortHeader view={sorter} column={studentColumns.points}>
							{labels.points}
						</SortHeader>
					</tr>
				</thead>
				<tbody>
					{view.rows.map((result) => (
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
				{view.rows.length === results.students.length && <Summary results={results} />}
			</table>
			<p className="soft marking-note">
				{view.rows.length === 0 && view.query !== "" ? labels.nobodyFound(results.isAnonymous) : labels.note}
			</p>
		</div>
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
				{questions.map(({ name, studentCount }, index) => (
					<Average
						key={name}
						points={students.flatMap(({ attempts: [best] }) => best?.marks[index]?.points ?? [])}
						usualCount={studentCount}
					/>
				))}
				<Average points={students.flatMap(({ points }) => points ?? [])} />
			</tr>
		</tfoot>
	);
}

interface AverageProps {
	readonly points: readonly number[];
	/** This number of students is not repeated, because the row above already shows it. */
	readonly usualCount?: number;
}

function Average({ points, usualCount }: AverageProps): ReactElement {
	if (points.length === 0) return <td />;
	return (
		<td>
			{(points.reduce((sum, number) => sum + number, 0) / points.length).toFixed(1)}
			{points.length !== usualCount && <small>{labels.averageOver(points.length)}</small>}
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
