/** Begins a note at the displayed time. */
import { flushSync } from "react-dom";
import type { RunController } from "../state/run-controller.ts";

export const noteFieldId = "new-note";

const focusField = (): void => document.getElementById(noteFieldId)?.focus();

export function writeNote(run: RunController): void {
	void run.pause();
	// At once, because the next letters would otherwise be shortcuts.
	flushSync(() => run.panels.setSide("notes"));
	focusField();
	// A menu keeps the focus until it has closed.
	if (document.querySelector("[role=menu]") !== null) requestAnimationFrame(focusField);
}
