/** All work that exists only in this page, and the guard that asks before the page is unloaded with it. */
import type { AppController } from "../../app/app-controller.ts";
import { listUnsavedWrites, type UnsavedItem } from "../../state/unsaved-work.ts";
import { strings } from "../../strings.ts";

export const listUnsavedWork = (app: AppController): readonly UnsavedItem[] => [
	...listUnsavedWrites(),
	...app.marking.listUnsaved(),
	...app.teaching.corrections.listUnsaved(),
];

export function listUnconfirmedCommands(app: AppController): readonly UnsavedItem[] {
	const run = app.state.current ?? app.state.workbenchRun;
	const lines = run?.commands.unconfirmedLines ?? [];
	if (run === null || lines.length === 0) return [];
	return [{ place: run.plan.title, name: strings.unsavedWork.commands, text: lines.join("\n") }];
}

function nameUnsavedWork(app: AppController): readonly string[] {
	const labels = strings.unsavedWork;
	const { progress } = app.teaching.seedTests.store.get();
	const beingMade = progress === null ? [] : [{ place: progress.title, name: labels.assignmentBeingMade }];
	return [...new Set([...listUnsavedWork(app), ...beingMade].map(({ place, name }) => labels.item(place, name)))];
}

/**
 * Makes the browser or the desktop app ask before it closes or reloads the page. Not a hook, because unsaved work
 * outlives its screen and a rendering error.
 */
export function guardUnsavedWork(app: AppController): void {
	window.addEventListener("beforeunload", (event) => {
		app.flush();
		const names = nameUnsavedWork(app);
		if (names.length === 0) return;
		window.quorate?.nameUnsavedWork?.(names);
		event.preventDefault();
	});
}
