/** The terminal of a lesson. The student can type during a task, and in some lessons also after it. */

import { type ReactElement, useEffect } from "react";
import { logLimits } from "../../../teaching/lesson/progress/action-log.ts";
import type { DrawingProps } from "../service-view.ts";
import type { SendCommands } from "./prompt-actions.ts";
import { fileStrings, terminalStrings } from "./strings.ts";
import { Terminal } from "./Terminal.tsx";
import "./shell-drawing.css";

/** Where a letter is text, or has a meaning of its own. */
const letterKeepers =
	"input:not([type=range], [type=radio]), textarea, select, .stage-view, .help, [role=menu], [role=dialog]";

export function focusLessonPrompt(): void {
	document.querySelector<HTMLElement>(".lesson-terminal textarea")?.focus({ preventScroll: true });
}

/** Anywhere else, it would be a shortcut of the window. */
function sendLetterToPrompt(event: KeyboardEvent): void {
	const { key, ctrlKey, metaKey, altKey, target } = event;
	if (!/^[a-z]$/i.test(key) || ctrlKey || metaKey || altKey || !(target instanceof Element)) return;
	// After a fault, the focus is on its node, and the next thing to do is to type.
	if (target.closest(letterKeepers) !== null && target.closest(".shell-cluster") === null) return;
	focusLessonPrompt();
	event.stopPropagation();
}

export function LessonTerminal({ run, acceptsCommands, acceptsLines, command }: DrawingProps): ReactElement {
	useEffect(() => {
		if (!acceptsLines) return;
		window.addEventListener("keydown", sendLetterToPrompt, true);
		return () => window.removeEventListener("keydown", sendLetterToPrompt, true);
	}, [acceptsLines]);
	const send: SendCommands = async (lines) => {
		if (lines.some((line) => line.length > logLimits.lineChars)) return terminalStrings.tooLongForLesson;
		// Without commands, the student's turn would only let time pass.
		if (lines.length > 0) command(...lines);
		return null;
	};
	return (
		<div className="lesson-terminal">
			<Terminal
				run={run}
				input={run.terminal.input}
				send={acceptsLines ? send : null}
				fileRefusal={fileStrings.notInLesson}
				heldUpNote={acceptsCommands ? terminalStrings.stillRunning : terminalStrings.stillRunningAfterTasks}
			/>
		</div>
	);
}
