/** Imports a learner's progress file from another computer and makes that learner current. */
import { progressLimits } from "../../application/contract/progress-calls.ts";
import type { Learners } from "../features/learners/state/learner.ts";
import type { Route } from "../shell/route.ts";
import { strings } from "../strings.ts";

const labels = strings.learner;

export interface ProgressHost {
	readonly learners: Learners;
	readonly state: Pick<Route, "page">;
	/** Closes the open lesson. */
	goHome(page: Route["page"]): void;
	notify(tone: "note" | "warning", text: string, details?: { readonly advice: string }): void;
	attempt<Reply>(reply: Promise<Reply>): Promise<Reply | undefined>;
}

/** @returns false if the file was rejected; nothing has changed, and the user has been notified */
export async function continueWithFile(app: ProgressHost, file: File): Promise<boolean> {
	if (file.size === 0 || file.size > progressLimits.fileBytes) {
		const problem =
			file.size === 0 ? labels.emptyFile(file.name) : labels.largeFile(file.name, progressLimits.fileBytes / 1e6);
		app.notify("warning", problem, { advice: labels.noProgressAdvice });
		return false;
	}
	const learner = await app.attempt(app.learners.importFile(file));
	if (learner === undefined) return false;
	// An open lesson is bound to the previous learner.
	app.goHome(app.state.page === "assignment" ? "assignment" : "start");
	app.notify("note", labels.continued(labels.names(learner.people)));
	return true;
}
