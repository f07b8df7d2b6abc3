/** Begins a note at the displayed time. */
import { flushSync } from "react-dom";
import type { RunController } from "../state/run-controller.ts";

export const noteFieldId = "new-note";

/** Puts the caret after an earlier draft. */
function focusField(): void {
	const field = document.getElementById(noteFieldId);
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
	focusField();
	// A menu keeps the focus until it has closed.
	if (document.querySelector("[role=menu]") !== null) requestAnimationFrame(focusField);
}
