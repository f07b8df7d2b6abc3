/** All work that exists only in this page, and the guard that asks before the page is unloaded with it. */
import type { AppController } from "../../app/app-controller.ts";
import { listUnsavedWrites, type UnsavedItem } from "../../state/unsaved-work.ts";
import { isUnfinished } from "../assignments/state/assignment-maker.ts";

export const listUnsavedWork = (app: AppController): readonly UnsavedItem[] => [
	...listUnsavedWrites(),
	...app.marking.listUnsaved(),
	...app.assignmentMaker.listUnsaved(),
	...app.assignmentCorrector.listUnsaved(),
];

/**
 * Makes the browser or the desktop app ask before it closes or reloads the page. Not a hook, because unsaved work
 * outlives its screen and a rendering error.
 */
export function guardUnsavedWork(app: AppController): void {
	window.addEventListener("beforeunload", (event) => {
		app.flush();
		const isMaking = isUnfinished(app.assignmentMaker.state) || isUnfinished(app.assignmentCorrector.state);
		if (listUnsavedWork(app).length > 0 || isMaking) event.preventDefault();
	});
}
