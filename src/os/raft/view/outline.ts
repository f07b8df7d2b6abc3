/** Gives each Raft server room for its log, or folds a store that only keeps the records of another service. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import type { ServiceOutline } from "../../../shared/view/outline.ts";
import { foldServices, runsAny } from "../../../shared/view/plan-nodes.ts";
import { placeLogs } from "./shelves.ts";
import { storeOutlineStrings as labels } from "./strings.ts";

export function outline(plan: Plan): ServiceOutline {
	const isSupporting =
		runsAny(plan, "files-blocks", "jobs", "cart-server") && !runsAny(plan, "store-load", "register-client");
	if (!isSupporting) return { shelves: placeLogs(plan) };
	const words = runsAny(plan, "jobs", "cart-server") ? labels.database : labels.nameServers;
	return { groups: foldServices(plan, ["store", "files-steward"], words) };
}
