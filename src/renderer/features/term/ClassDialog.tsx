/** Dialog for a course's class list and late rule. A change that affects points is saved only once they are shown. */
import { type MouseEvent, type ReactElement, type SyntheticEvent, useState } from "react";
import type { ClassEdit, ClassEffect } from "../../../contract/term-calls.ts";
import type { ClassSettings } from "../../../teaching/marking/course-class.ts";
import type { LateRule, SharedList } from "../../../teaching/marking/records.ts";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { PickButton } from "../../parts/PickButton.tsx";
import { strings } from "../../strings.ts";
import { TotalChanges } from "../marking/CorrectionPreview.tsx";
import { LateRuleFields } from "../marking/LateRuleFields.tsx";
import { type ListNotes, ListReport } from "../marking/ListReport.tsx";
import type { Term } from "./state/term.ts";

const labels = strings.term.classDialog;

interface ClassDialogProps {
	readonly term: Term;
	readonly settings: ClassSettings;
	onClose(): void;
}

/** An emptied field for the amount means no penalty. */
function withoutZeroPenalty(edit: ClassEdit): ClassEdit {
	if (edit.lateRule?.latePenalty?.amount !== 0) return edit;
	return { ...edit, lateRule: { ...edit.lateRule, latePenalty: null } };
}

/** A double click on Save must not also confirm the changes that its first click brings up. */
function ignoreSecondClick(event: MouseEvent): void {
	if (event.detail > 1) event.preventDefault();
}

export function ClassDialog({ term, settings, onClose }: ClassDialogProps): ReactElement {
	const app = useApp();
	const [edit, setEdit] = useState<ClassEdit>({});
	const [notes, setNotes] = useState<ListNotes | null>(null);
	const [preview, setPreview] = useState<{ readonly edit: ClassEdit; readonly effects: readonly ClassEffect[] }>();
	const [isBusy, setBusy] = useState(false);
	const isEdited = Object.keys(edit).length > 0;
	const effects = preview?.edit === edit ? preview.effects : [];
	const perform = (work: () => Promise<void>): void => {
		setBusy(true);
		work()
			.catch((error: unknown) => app.fail(error, { isOfDialog: true }))
			.finally(() => setBusy(false));
	};
	const changeList = (students: SharedList | null, listNotes: ListNotes | null): void => {
		setEdit((current) => ({ ...current, students }));
		setNotes(listNotes);
	};
	const openList = async ([file]: readonly File[]): Promise<void> => {
		if (file === undefined) return;
		const { students, ...listNotes } = await term.readClassList(file);
		changeList(students, listNotes);
	};
	const save = async (): Promise<void> => {
		if (!isEdited) return onClose();
		const current = await term.preview(withoutZeroPenalty(edit));
		if (current.length > 0 && JSON.stringify(current) !== JSON.stringify(effects))
			return setPreview({ edit, effects: current });
		await term.editClass(withoutZeroPenalty(edit));
		onClose();
	};
	const submit = (event: SyntheticEvent): void => {
		event.preventDefault();
		if (!isBusy) perform(save);
	};
	const students = edit.students === undefined ? settings.students : edit.students;
	return (
		<Dialog title={labels.title} className="marking-rules" ignoresBackdrop={isEdited} onClose={onClose}>
			<form className="marking-form" aria-busy={isBusy} onSubmit={submit}>
				<p className="soft">{labels.scope}</p>
				<h3>{labels.list}</h3>
				<div role="status">{notes === null ? <p>{describeList(students)}</p> : <ListReport {...notes} />}</div>
				<div className="marking-actions">
					<PickButton
						label={strings.marking.reconciliation.openRoster}
						accept=".csv,.tsv,.txt,.xlsx,.xls,.ods"
						isSingle
						onPick={(files) => perform(() => openList(files))}
					/>
					{students === null ? (
						<span className="soft">{strings.marking.reconciliation.rosterHint}</span>
					) : (
						<button type="button" className="button quiet" onClick={() => changeList(null, null)}>
							{labels.removeList}
						</button>
					)}
				</div>
				<h3>{strings.marking.rules.penalty}</h3>
				<LateRuleFields
					rule={edit.lateRule ?? settings.lateRule}
					change={(lateRule: LateRule) => setEdit({ ...edit, lateRule })}
				/>
				<p className="soft">{labels.latenessHint}</p>
				{effects.length > 0 && <ClassEffects effects={effects} />}
				<div className="dialog-foot">
					<button type="button" className="button" onClick={onClose}>
						{labels.cancel}
					</button>
					<button type="submit" className="button primary" aria-disabled={isBusy} onClick={ignoreSecondClick}>
						{effects.length > 0 ? labels.confirm : labels.save}
					</button>
				</div>
			</form>
		</Dialog>
	);
}

function describeList(students: SharedList | null): string {
	if (students === null) return labels.noList;
	return labels.listed(students.length, new Set(students.flatMap(({ group }) => group || [])).size);
}

const scrollIntoView = (element: HTMLElement | null): void => element?.scrollIntoView({ block: "center" });

export function ClassEffects({ effects }: { readonly effects: readonly ClassEffect[] }): ReactElement {
	return (
		<div ref={scrollIntoView} className="marking-preview term-effects" role="alert">
			{effects.map(({ assignment, title, count, changes }) => (
				<TotalChanges key={assignment} title={labels.changesIn(title, count)} changes={changes} />
			))}
		</div>
	);
}
