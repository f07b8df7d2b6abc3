/** Continues on this computer with progress that was saved as a file on another one. */
import { progressLimits } from "../../shared/contract/progress-calls.ts";
import { strings } from "../strings.ts";
import type { Learners } from "./learner.ts";
import type { Route } from "./route.ts";

const says = strings.learner;

export interface ProgressHost {
	readonly learners: Learners;
	readonly state: Pick<Route, "page">;
	/** Closes the open lesson. */
	goHome(page: Route["page"]): void;
	notify(tone: "note" | "warning", text: string, more?: { readonly advice: string }): void;
	attempt<Reply>(reply: Promise<Reply>): Promise<Reply | undefined>;
}

/** @returns false if the file was refused; nothing has changed, and the user was told why */
export async function continueWithFile(app: ProgressHost, file: File): Promise<boolean> {
	if (file.size === 0 || file.size > progressLimits.fileBytes) {
		const problem = file.size === 0 ? says.emptyFile(file.name) : says.largeFile(file.name, progressLimits.fileBytes / 1e6);
		app.notify("warning", problem, { advice: says.noProgressAdvice });
		return false;
	}
	const learner = await app.attempt(app.learners.importFile(file));
	if (learner === undefined) return false;
	// An open lesson is bound to the previous learner.
	app.goHome(app.state.page === "assignment" ? "assignment" : "start");
	app.notify("note", says.continued(says.names(learner.people)));
	return true;
}
