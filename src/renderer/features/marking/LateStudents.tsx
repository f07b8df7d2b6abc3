/** Lists the late hand-ins and the extensions of an assignment, and lets the teacher add any student. */
import { type ReactElement, type SyntheticEvent, useState } from "react";
import { createUnlistedStudent, resolveStudent } from "../../../teaching/marking/authorship.ts";
import { type StudentResult, studentLabel } from "../../../teaching/marking/class-results.ts";
import { describeLateness, type Extension } from "../../../teaching/marking/lateness.ts";
import { markingLimits, type Student } from "../../../teaching/marking/records.ts";
import { useApp } from "../../parts/context.ts";
import { strings } from "../../strings.ts";
import { PointsInput } from "./PointsField.tsx";
import type { MarkingState } from "./state/marking.ts";

const labels = strings.marking.rules;

const hasDeadlineData = ({ lateness, extension, enteredDaysLate }: StudentResult): boolean =>
	lateness !== null || extension !== null || enteredDaysLate !== null;

export function LateStudents({ state: { records, results } }: { readonly state: MarkingState }): ReactElement {
	const { students, unplacedExtensions, isAnonymous } = results;
	// A row stays while the dialog is open, also when the teacher empties its fields.
	const [listedIds, setListedIds] = useState(() => students.filter(hasDeadlineData).map(({ student }) => student.id));
	const [expected, setExpected] = useState(() => (isAnonymous ? [] : unplacedExtensions.map(({ student }) => student)));
	const isListed = (result: StudentResult): boolean => listedIds.includes(result.student.id) || hasDeadlineData(result);
	const listed = students.filter(isListed);
	const others = students.filter((result) => !isListed(result));
	const addTyped = (typed: Student): void => {
		const known = resolveStudent(typed, new Map(students.map(({ student }) => [student.id, student])));
		if (known !== undefined) setListedIds([...listedIds, known.id]);
		else if (!expected.some(({ id }) => id === typed.id)) setExpected([...expected, typed]);
	};
	const extensionOf = ({ id }: Student): Extension =>
		unplacedExtensions.find(({ student }) => student.id === id)?.days ?? null;
	return (
		<section className="marking-form">
			<h3>{labels.lateStudents}</h3>
			{listed.length + expected.length === 0 ? (
				<p>{labels.nobodyLate}</p>
			) : (
				<ul className="marking-late">
					{listed.map((result) => (
						<LateStudent key={result.student.id} result={result} />
					))}
					{expected.map((student) => (
						<ExpectedStudent key={student.id} student={student} extension={extensionOf(student)} />
					))}
				</ul>
			)}
			{others.length > 0 && <AddStudent students={others} onAdd={(id) => setListedIds([...listedIds, id])} />}
			{records.roster === null && !isAnonymous && <TypeStudent onAdd={addTyped} />}
			<p className="soft">{labels.latenessHint}</p>
		</section>
	);
}

interface AddStudentProps {
	readonly students: readonly StudentResult[];
	onAdd(id: string): void;
}

/** With a button, because the arrow keys change a closed list. */
function AddStudent({ students, onAdd }: AddStudentProps): ReactElement {
	const [chosenId, setChosenId] = useState("");
	const chosen = students.find(({ student }) => student.id === chosenId) ?? students[0];
	return (
		<div className="marking-actions">
			<select
				className="select"
				aria-label={labels.otherStudent}
				value={chosen?.student.id}
				onChange={({ target }) => setChosenId(target.value)}
			>
				{students.map((result) => (
					<option key={result.student.id} value={result.student.id}>
						{studentLabel(result)}
					</option>
				))}
			</select>
			<button type="button" className="button" onClick={() => chosen && onAdd(chosen.student.id)}>
				{labels.addStudent}
			</button>
		</div>
	);
}

function describeDeadline({ lateness, attempts, isLatenessKnown }: StudentResult): string {
	if (lateness !== null) return describeLateness(lateness);
	if (attempts.length === 0) return labels.noHandIn;
	return isLatenessKnown ? labels.onTime : labels.latenessUnknown;
}

function LateStudent({ result }: { readonly result: StudentResult }): ReactElement {
	const { marking } = useApp();
	const { student, extension, enteredDaysLate } = result;
	return (
		<li>
			<fieldset>
				<legend>
					<strong>{studentLabel(result)}</strong> <span className="soft">{describeDeadline(result)}</span>
				</legend>
				<div className="marking-actions">
					<ExtensionFields student={student} extension={extension} />
					<PointsInput
						label={labels.daysLate}
						given={enteredDaysLate}
						pointsMax={markingLimits.days}
						change={(days) => marking.decide({ kind: "daysLate", student, days })}
					/>
				</div>
			</fieldset>
		</li>
	);
}

interface ExtensionProps {
	readonly student: Student;
	readonly extension: Extension;
}

function ExtensionFields({ student, extension }: ExtensionProps): ReactElement {
	const { marking } = useApp();
	const change = (days: Extension): void => marking.decide({ kind: "extension", student, days });
	return (
		<>
			<PointsInput
				label={labels.extension}
				given={extension === "unlimited" ? null : extension}
				pointsMax={markingLimits.days}
				change={change}
			/>
			<label className="marking-number">
				<input
					type="checkbox"
					checked={extension === "unlimited"}
					onChange={({ target }) => change(target.checked ? "unlimited" : null)}
				/>
				{labels.unlimited}
			</label>
		</>
	);
}

/** A student who is on no class list, and has handed in nothing yet. */
function ExpectedStudent({ student, extension }: ExtensionProps): ReactElement {
	return (
		<li>
			<fieldset>
				<legend>
					<strong>{student.name}</strong> <span className="soft">{labels.noHandIn}</span>
				</legend>
				<div className="marking-actions">
					<ExtensionFields student={student} extension={extension} />
				</div>
			</fieldset>
		</li>
	);
}

function TypeStudent({ onAdd }: { onAdd(student: Student): void }): ReactElement {
	const [name, setName] = useState("");
	const submit = (event: SyntheticEvent): void => {
		event.preventDefault();
		if (name.trim() !== "") onAdd(createUnlistedStudent({ name: name.trim(), number: "" }, ""));
		setName("");
	};
	return (
		<form className="marking-actions" onSubmit={submit}>
			<input
				className="input"
				size={40}
				aria-label={strings.term.inAssignment.name}
				placeholder={strings.term.inAssignment.name}
				maxLength={markingLimits.nameChars}
				value={name}
				onChange={({ target }) => setName(target.value)}
			/>
			<button type="submit" className="button">
				{strings.term.inAssignment.addName}
			</button>
		</form>
	);
}
