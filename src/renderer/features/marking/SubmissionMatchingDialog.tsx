/**
 * Dialog that matches submitted files to students: lists the status of each, and lets the teacher assign a file to its
 * authors.
 */
import { type ReactElement, useState } from "react";
import {
	type ClassResults,
	type FileResult,
	fileStatuses,
	formatStatusCounts,
	knownStudents,
	studentLabel,
	studentStatuses,
} from "../../../teaching/marking/class-results.ts";
import { markingLimits, type Student } from "../../../teaching/marking/records.ts";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { PickButton } from "../../parts/PickButton.tsx";
import { readFileBytes } from "../../state/file-text.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { ClassListSource } from "./ClassListSource.tsx";
import { FileActions } from "./FileActions.tsx";
import { type ListNotes, ListReport } from "./ListReport.tsx";

const labels = strings.marking.reconciliation;
const openStatuses: readonly FileResult["status"][] = ["unmatched", "unreadable", "waiting"];
const statusesByUrgency: readonly FileResult["status"][] = [
	...openStatuses,
	"superseded",
	"marked",
	"skipped",
	"replaced",
];
const rowsMax = 2_000;

export function SubmissionMatchingDialog(): ReactElement | null {
	const app = useApp();
	const results = useStore(app.marking.store, ({ opened }) => opened?.results);
	const [editedFile, setEditedFile] = useState<string | null>(null);
	const [rosterNotes, setRosterNotes] = useState<ListNotes | null>(null);
	if (results === undefined) return null;
	const { files, students } = results;
	const missingStudents = students.filter(({ status }) => status === "no submission");
	const openRoster = async ([file]: readonly File[]): Promise<void> => {
		app.openDialog({ kind: "reconciliation" });
		setRosterNotes(null);
		if (file === undefined) return;
		setRosterNotes(await app.marking.setRoster(await readFileBytes(file, markingLimits.windowFileBytes)));
	};
	const sortedFiles = statusesByUrgency.flatMap((status) => files.filter((file) => file.status === status));
	return (
		<Dialog title={labels.title} onClose={() => app.openDialog(null)}>
			<div className="marking-form">
				<div role="status">
					<p>{labels.students(formatStatusCounts(knownStudents(results), studentStatuses))}</p>
					<p>{labels.files(formatStatusCounts(files, fileStatuses))}</p>
					{results.isAnonymous && <p>{labels.anonymous}</p>}
					{missingStudents.length > 0 && (
						<p className="tone-warning">{labels.absent(missingStudents.map(studentLabel))}</p>
					)}
				</div>
				<div className="marking-actions">
					<PickButton
						label={labels.openRoster}
						accept=".csv,.tsv,.txt,.xlsx,.xls,.ods"
						isSingle
						onPick={(picked) =>
							void openRoster(picked).catch((error: unknown) => app.fail(error, { isOfDialog: true }))
						}
					/>
					<span className="soft">{labels.rosterHint}</span>
				</div>
				<ClassListSource />
				<div role="status">{rosterNotes !== null && <ListReport {...rosterNotes} />}</div>
				<FileActions />
				<ul className="marking-files">
					{sortedFiles.slice(0, rowsMax).map(({ file, status, reason, attempt }) => (
						<li key={file}>
							<strong className={openStatuses.includes(status) ? "tone-warning" : undefined}>{status}</strong>
							<div>
								<p>{file}</p>
								<p className="soft">{reason || attempt.group.map(({ student }) => student.name).join("; ")}</p>
							</div>
							{status !== "replaced" && (
								<button
									type="button"
									className="button quiet"
									aria-label={`${labels.assign} ${file}`}
									aria-expanded={editedFile === file}
									onClick={() => setEditedFile(editedFile === file ? null : file)}
								>
									{labels.assign}
								</button>
							)}
							{editedFile === file && (
								<AuthorPicker
									results={results}
									initialIds={attempt.group.map(({ student }) => student.id)}
									onConfirm={(authors) => {
										app.marking.decide({ kind: "authors", attempt: attempt.id, students: authors });
										setEditedFile(null);
									}}
								/>
							)}
						</li>
					))}
				</ul>
				{files.length > rowsMax && <p className="soft">{labels.more(files.length - rowsMax)}</p>}
			</div>
		</Dialog>
	);
}

interface AuthorPickerProps {
	readonly results: ClassResults;
	readonly initialIds: readonly string[];
	onConfirm(students: readonly Student[] | null): void;
}

function AuthorPicker({ results: { students }, initialIds, onConfirm }: AuthorPickerProps): ReactElement {
	const [ids, setIds] = useState(initialIds);
	const toggle = (id: string): void =>
		setIds(ids.includes(id) ? ids.filter((other) => other !== id) : [...ids, id].slice(0, markingLimits.groupSize));
	return (
		<div className="marking-form">
			<fieldset className="making-lessons">
				<legend>{labels.authors}</legend>
				{students.map((result) => (
					<label key={result.student.id}>
						<input
							type="checkbox"
							checked={ids.includes(result.student.id)}
							onChange={() => toggle(result.student.id)}
						/>{" "}
						{studentLabel(result)} <span className="soft">{result.status}</span>
					</label>
				))}
			</fieldset>
			<div className="marking-actions">
				<button
					type="button"
					className="button go"
					onClick={() => onConfirm(students.map(({ student }) => student).filter(({ id }) => ids.includes(id)))}
				>
					{ids.length === 0 ? labels.exclude : labels.confirm}
				</button>
				<button type="button" className="button quiet" onClick={() => onConfirm(null)}>
					{labels.automatic}
				</button>
			</div>
		</div>
	);
}
