/** Gives each Raft server room for its log, or folds a store that only keeps the records of another service. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import type { ServiceOutline } from "../../../shared/view/outline.ts";
import { foldServices, runsAny } from "../../../shared/view/plan-nodes.ts";
import { storeWordsOf } from "../fact-names.ts";
import { placeLogs } from "./shelves.ts";

export function outline(plan: Plan): ServiceOutline {
	const isSupporting =
		runsAny(plan, "files-blocks", "jobs", "cart-server") && !runsAny(plan, "store-load", "register-client");
	if (!isSupporting) return { shelves: placeLogs(plan) };
	return { groups: foldServices(plan, ["store", "files-steward"], storeWordsOf(plan)) };
}
