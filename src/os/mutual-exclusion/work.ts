/** The work of mutual exclusion: each wait for the critical section. Pure. */

import type { WorkDeclaration } from "../../shared/health/work.ts";
import { declarePeerDemand, declareSpans } from "../common/work.ts";
import { serviceName, waitSpan } from "./mutual-exclusion.ts";

export const mutualExclusionWork: WorkDeclaration = (run, openBook) => {
	const book = openBook({
		noun: { one: "lock request", many: "lock requests" },
		success: { one: "was granted", many: "were granted" },
	});
	declareSpans(run, book, waitSpan);
	declarePeerDemand(run, book, serviceName);
};
