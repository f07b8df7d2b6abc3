/** One note in the notes panel, with its place and the buttons that edit, move and delete it. */
import { MapPin, Pencil, Trash2 } from "lucide-react";
import type { FormEvent, MouseEvent, ReactElement } from "react";
import { branchLabel } from "../../../../../shared/projection/common-labels.ts";
import { pinTimeUs } from "../../../../../shared/session/note-pins.ts";
import { formatAccountTime } from "../../../../../shared/time-text.ts";
import { CurvePlot } from "../../../../drawing/CurvePlot.tsx";
import { useApp, useRun, useRunState } from "../../../../parts/context.ts";
import { focusWorkplace } from "../../../../parts/focus.ts";
import { IconButton } from "../../../../parts/IconButton.tsx";
import type { NoteView } from "../../../../state/contract-types.ts";
import { strings } from "../../../../strings.ts";
import { editFieldIdOf, editNote } from "../../actions/write-note.ts";
import type { PinnedNote } from "../../state/notes/run-notes.ts";
import { NoteField } from "./NoteField.tsx";
import { useNoteDraft } from "./use-note-draft.ts";

const curveFontPx = 11;
const labels = strings.notes;
const editLabels = strings.noteChanges;

interface NoteCardProps {
	readonly note: NoteView;
	/** Null if the note has no pin in the displayed branch. */
	readonly place: Omit<PinnedNote, "note"> | null;
}

/** The first click of a double click can bring another note's button under the pointer. */
function ignoreRepeatedClick(event: MouseEvent): void {
	if (event.detail <= 1) return;
	event.preventDefault();
	event.stopPropagation();
}

export function NoteCard({ note, place }: NoteCardProps): ReactElement {
	const run = useRun();
	const { text } = note;
	const { draft, setDraft, clearSaved } = useNoteDraft(note);
	const { noteDrafts } = useApp();
	// A time of this branch would mean something else in the note's own.
	const canMove = useRunState((state) => state.run.branch === note.branch);
	const edit = (): void => editNote(run, noteDrafts, note);
	const save = async (event: FormEvent): Promise<void> => {
		event.preventDefault();
		const newText = draft?.trim() ?? "";
		if (newText === "") return;
		focusWorkplace();
		if (newText === text || (await run.notes.edit(note, newText))) clearSaved();
	};
	return (
		<article className="pinned-note" onClickCapture={ignoreRepeatedClick}>
			<Place note={note} place={place} />
			{note.curve !== undefined && <CurvePlot curve={note.curve} fontPx={curveFontPx} />}
			{draft === null ? (
				<>
					<p className="note-text">{text}</p>
					<div className="note-buttons">
						<IconButton icon={Pencil} label={editLabels.editNote(text)} title={editLabels.edit} onClick={edit} />
						{canMove && (
							<IconButton
								icon={MapPin}
								label={editLabels.moveNote(text)}
								title={editLabels.move}
								onClick={() => void run.notes.moveHere(note)}
							/>
						)}
						<IconButton
							icon={Trash2}
							label={editLabels.deleteNote(text)}
							title={editLabels.delete}
							onClick={() => void run.notes.delete(note)}
						/>
					</div>
				</>
			) : (
				<form className="note-form" onSubmit={(event) => void save(event)}>
					<NoteField
						id={editFieldIdOf(note)}
						aria-label={editLabels.text}
						value={draft}
						onChange={({ target }) => setDraft(target.value)}
					/>
					<div className="note-buttons">
						<button type="submit" className="button" aria-disabled={draft.trim() === ""}>
							{editLabels.save}
						</button>
						<button type="button" className="button quiet" onClick={() => setDraft(null)}>
							{strings.app.cancel}
						</button>
					</div>
				</form>
			)}
		</article>
	);
}

function Place({ note: { eventIndex, branch, pin, curve }, place }: NoteCardProps): ReactElement {
	const run = useRun();
	const branches = useRunState((state) => state.branchOrigins);
	const isElsewhere = place === null && branch !== run.state.run.branch;
	if (isElsewhere && pin !== undefined)
		return <small>{`${formatAccountTime(pinTimeUs(pin, branch, branches))}, ${branchLabel(branch)}`}</small>;
	if (place === null && eventIndex < 0) return <small>{curve?.question ?? labels.session}</small>;
	const subject = eventIndex < 0 ? run.plan.nodes[place?.node ?? -1]?.name : labels.event(eventIndex);
	const show = (): void => {
		if (place !== null) {
			void run.pause();
			run.seek(place.atUs);
		}
		if (eventIndex >= 0) run.selection.inspect({ kind: "event", index: eventIndex });
	};
	return (
		<button type="button" className="note-place" title={strings.overview.account.goTo} onClick={show}>
			{place !== null && <span className="note-number">{place.number}</span>}{" "}
			{[place && formatAccountTime(place.atUs), subject].filter(Boolean).join(", ")}
		</button>
	);
}
