/** The work of nodes that lock resources: each task, with all its tries. Pure. */

import type { WorkDeclaration } from "../../shared/overview/work.ts";
import { declarePeerDemand, declareSpans } from "../common/work.ts";
import { serviceName, workSpan } from "./deadlock.ts";

export const deadlockWork: WorkDeclaration = (run, openBook) => {
	const book = openBook({
		noun: { one: "task", many: "tasks" },
		success: { one: "finished", many: "finished" },
		askerWord: "of",
	});
	declareSpans(run, book, workSpan);
	declarePeerDemand(run, book, serviceName);
};
