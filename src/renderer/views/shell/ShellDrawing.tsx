/**
 * Lesson drawing of a cluster with a laptop's terminal below it. The student can type while the lesson step awaits an
 * action.
 */

import { type ReactElement, useEffect, useState } from "react";
import { logLimits } from "../../../application/lesson/progress/action-log.ts";
import { withOnlyStoredFiles } from "../../../os/shell/view/shelves.ts";
import type { Captions } from "../../../shared/view/view.ts";
import { emptyInput } from "../../features/run/state/terminal-controller.ts";
import { Store } from "../../state/store.ts";
import { ClusterDrawing } from "../drawing/ClusterDrawing.tsx";
import type { DrawingProps } from "../service-view.ts";
import type { SendCommands } from "./prompt-actions.ts";
import { terminalStrings } from "./strings.ts";
import { Terminal } from "./Terminal.tsx";
import "./shell-drawing.css";

/** Roles are left out, because they are invisible to the system's user. */
const captions: Captions = { byNode: new Map(), leaders: new Set() };

/** Where a letter is text, or has a meaning of its own. */
const letterKeepers =
	"input:not([type=range], [type=radio]), textarea, select, .stage-view, .help, [role=menu], [role=dialog]";

/** Anywhere else, it would be a shortcut of the window. */
function sendLetterToPrompt(event: KeyboardEvent): void {
	const { key, ctrlKey, metaKey, altKey, target } = event;
	if (!/^[a-z]$/i.test(key) || ctrlKey || metaKey || altKey || !(target instanceof Element)) return;
	if (target.closest(letterKeepers) !== null) return;
	document.querySelector<HTMLElement>(".shell-drawing textarea")?.focus({ preventScroll: true });
	event.stopPropagation();
}

export function ShellDrawing(props: DrawingProps): ReactElement {
	const { run, acceptsCommands, command } = props;
	const [legendList, setLegendList] = useState<HTMLElement | null>(null);
	const [input] = useState(() => new Store(emptyInput));
	useEffect(() => {
		if (!acceptsCommands) return;
		window.addEventListener("keydown", sendLetterToPrompt, true);
		return () => window.removeEventListener("keydown", sendLetterToPrompt, true);
	}, [acceptsCommands]);
	const send: SendCommands = async (lines) => {
		if (lines.some((line) => line.length > logLimits.lineChars)) return terminalStrings.tooLongForLesson;
		// Without commands, the student's turn would only let time pass.
		if (lines.length > 0) command(...lines);
		return null;
	};
	return (
		<div className="shell-drawing">
			<div className="shell-cluster">
				<ClusterDrawing
					{...props}
					captions={captions}
					hidesLoad
					outlineForLesson={withOnlyStoredFiles}
					legendList={legendList}
				/>
			</div>
			<ul ref={setLegendList} className="lesson-legend" />
			<Terminal run={run} input={input} send={acceptsCommands ? send : null} />
		</div>
	);
}
