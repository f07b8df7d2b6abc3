/** The shop in a lesson, which has less room than the run screen and is only about where the carts are. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import type { LabOutline } from "../../../shared/view/outline.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import { databaseServiceOf } from "./database.ts";
import { placeShelves } from "./shelves.ts";

/** Rows leave room for a column of carts under each server. */
export function outlineForLesson(outline: LabOutline): LabOutline {
	return { ...outline, ...(outline.tiers && { tiers: { ...outline.tiers, kind: "rows" } }) };
}

/** The names of the shoppers, and of a database that keeps no carts. */
export function listBystanders(plan: Plan): readonly string[] {
	const usesDatabase = placeShelves(plan).some(({ owner }) => owner === "group");
	const servers = nodesWith(plan, "cart-server");
	return nodesWith(plan, "shoppers", ...(usesDatabase ? [] : [databaseServiceOf(plan)]))
		.filter((node) => !servers.includes(node))
		.flatMap((node) => plan.nodes[node]?.name ?? []);
}
