/** The work of nodes that lock resources: each task, with all its tries. Pure. */

import type { WorkDeclaration } from "../../shared/health/work.ts";
import { usPerSecond } from "../../shared/units.ts";
import { declarePeerDemand, declareSpans } from "../common/work.ts";
import { serviceName, workSpan } from "./deadlock.ts";

/** Without any fault, a task can lose several deadlocks in a row, and start again each time. */
const patienceUs = 5 * usPerSecond;

export const deadlockWork: WorkDeclaration = (run, openBook) => {
	const book = openBook({
		noun: { one: "task", many: "tasks" },
		success: { one: "finished", many: "finished" },
		askerWord: "of",
		patienceUs,
	});
	declareSpans(run, book, workSpan);
	declarePeerDemand(run, book, serviceName);
};
