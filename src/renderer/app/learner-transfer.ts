/** Saves the work of a learner as a file, to continue on another computer. */

import { knownNames } from "../../contract/learner-names.ts";
import type { Learner } from "../features/learners/state/learner.ts";
import { flushJournals } from "../features/lessons/state/action-journal.ts";
import { forgetLearnerTexts } from "../state/session-storage.ts";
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

/** An archive has no place for an unfinished note. One about a shared session goes into the learner's own copy of that. */
async function saveUnfinishedNotes({ client, noteDrafts }: AppController, { id }: Learner): Promise<void> {
	const drafts = noteDrafts.listOwned(id);
	if (drafts.length === 0) return;
	const { sessions } = await client.call("sessions.list", {});
	for (const { session, subject, text } of drafts) {
		const listed = sessions.find((view) => view.session === session);
		if (listed?.content == null) continue;
		const target = listed.isOwn ? session : (await client.call("sessions.duplicate", { session })).session;
		await client.call("notes.add", { session: target, branch: 0, eventIndex: -1, text });
		noteDrafts.set(session, subject, null);
	}
}

/** @returns the archive's stamp; undefined if there is no complete file */
export async function saveLearnerArchive(app: AppController, learner: Learner): Promise<string | undefined> {
	const isComplete = await flushJournals();
	const name = labels.archiveName(knownNames(learner).join(", "));
	const archive = await app.attempt(saveUnfinishedNotes(app, learner).then(() => app.learners.archive(learner, name)));
	if (archive === undefined) return undefined;
	const outcome = await app.save(archive.ticket);
	if (outcome !== "saved" && outcome !== "download") return undefined;
	if (isComplete) return archive.stamp;
	app.notify("warning", labels.incompleteFile);
	return undefined;
}

/** @param stamp of the archive that the learner has confirmed; without it, their work is lost @returns false on failure */
export async function removeLearner(app: AppController, { id }: Learner, stamp?: string): Promise<boolean> {
	if ((await app.attempt(app.learners.remove(id, stamp).then(() => true))) === undefined) return false;
	app.noteDrafts.discardOwned(id);
	forgetLearnerTexts(id);
	return true;
}
