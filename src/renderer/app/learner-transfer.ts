/** Saves the progress of a learner as a file, to continue on another computer. */

import type { Learner } from "../features/learners/state/learner.ts";
import { flushJournals } from "../features/lessons/state/action-journal.ts";
import { strings } from "../strings.ts";
import type { AppController } from "./app-controller.ts";

const labels = strings.learner;

/** @returns `download`: the browser saves it, with an unknown outcome; undefined: there is no complete file */
export async function saveLearnerFile(
	app: AppController,
	learner: Learner,
): Promise<"saved" | "cancelled" | "download" | undefined> {
	const isComplete = await flushJournals();
	const ticket = await app.attempt(app.learners.exportFile(learner, labels.fileName(learner.people.join(", "))));
	if (ticket === undefined) return undefined;
	const outcome = await app.save(ticket);
	if (learner.works.length > 0 && (outcome === "saved" || outcome === "download"))
		app.notify("note", labels.notAHandIn, { advice: labels.handInAdvice });
	if (isComplete) return outcome;
	app.notify("warning", labels.incompleteFile);
	return undefined;
}
