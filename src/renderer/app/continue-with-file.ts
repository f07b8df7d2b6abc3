/** Imports a learner's archive, progress file or hand-in, and makes that learner current. */
import { progressLimits } from "../../contract/progress-calls.ts";
import type { Learners, WorkSource } from "../features/learners/state/learner.ts";
import { flushJournals } from "../features/lessons/state/action-journal.ts";
import type { Route } from "../shell/route.ts";
import { readFileKind } from "../state/file-text.ts";
import { strings } from "../strings.ts";
import type { Lessons } from "./lessons.ts";

const labels = strings.learner;

export interface ProgressHost {
	readonly learners: Learners;
	readonly lessons: Pick<Lessons, "reopenAssignment">;
	readonly state: Pick<Route, "page">;
	/** Closes the open lesson. */
	goHome(page: Route["page"]): void;
	notify(tone: "note" | "warning", text: string, details?: { readonly advice: string }): void;
	attempt<Reply>(reply: Promise<Reply>): Promise<Reply | undefined>;
}

/**
 * @returns true after an archive or a progress file. A hand-in opens its assignment, and a rejected file changes nothing.
 */
export async function continueWithFile(app: ProgressHost, file: WorkSource): Promise<boolean> {
	const isFile = "size" in file;
	const isTooLarge =
		isFile &&
		file.size > progressLimits.fileBytes &&
		!["session", "archive"].includes((await readFileKind(file)) ?? "");
	if (isFile && (file.size === 0 || isTooLarge)) {
		const problem =
			file.size === 0 ? labels.emptyFile(file.name) : labels.largeFile(file.name, progressLimits.fileBytes / 1e6);
		app.notify("warning", problem, { advice: labels.noProgressAdvice });
		return false;
	}
	await flushJournals();
	const imported = await app.attempt(app.learners.importFile(file));
	if (imported === undefined) return false;
	const { learner, assignment } = imported;
	if (learner.id !== app.learners.current?.id) {
		// On a learning platform, the start page asks whether this is the student's own work.
		app.goHome("start");
		return true;
	}
	// An open lesson is bound to the previous learner.
	app.goHome(app.state.page === "assignment" && assignment === undefined ? "assignment" : "start");
	if (assignment !== undefined) await app.lessons.reopenAssignment(assignment);
	app.notify("note", (assignment === undefined ? labels.continued : labels.restored)(labels.names(learner.people)));
	return assignment === undefined;
}
