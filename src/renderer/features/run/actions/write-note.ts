/** Begins a note at the displayed time, or the edit of a note. */
import { flushSync } from "react-dom";
import type { NoteView } from "../../../state/contract-types.ts";
import type { NoteDrafts } from "../state/notes/note-drafts.ts";
import type { RunController } from "../state/run-controller.ts";

export const noteFieldId = "new-note";
export const editFieldIdOf = ({ id }: NoteView): string => `note-${id}`;

/** Puts the caret after an earlier draft. */
function focusField(id: string): void {
	const field = document.getElementById(id);
	if (!(field instanceof HTMLTextAreaElement)) return;
	field.focus();
	field.setSelectionRange(field.value.length, field.value.length);
}

/** The text box of the note that the user is writing or editing, if any. */
export const focusedNoteField = (): HTMLElement | null => document.querySelector(".note-form textarea:focus");

export function writeNote(run: RunController): void {
	void run.pause();
	// At once, because the next letters would otherwise be shortcuts.
	flushSync(() => run.panels.setSide("notes"));
	focusField(noteFieldId);
	// A menu keeps the focus until it has closed.
	if (document.querySelector("[role=menu]") !== null) requestAnimationFrame(() => focusField(noteFieldId));
}

/** An unfinished edit of the note goes on. */
export function editNote(run: RunController, drafts: NoteDrafts, note: NoteView): void {
	const { session } = run.state.run;
	flushSync(() => {
		drafts.set(session, note, drafts.get(session, note) ?? note.text);
		run.panels.setSide("notes");
	});
	focusField(editFieldIdOf(note));
}
