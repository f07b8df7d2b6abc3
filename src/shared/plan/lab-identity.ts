/** Decides whether two runs belong to the same lab. Pure. */
import { findProgramEntry, type Plan } from "./plan.ts";

/** The editor once gave these ids to every lab that began as one of its templates, and users' files still have them. */
export const sharedLabIds: readonly string[] = ["my-lab", "web-service", "replicated-store", "election", "program"];

/**
 * Equal for the runs of one lab. That is its id, unless many labs share this id: then the title and the kinds of nodes
 * must agree too, while sizes, settings, links and faults may differ.
 */
export function labIdentity({ labId, title, nodes }: Pick<Plan, "labId" | "title" | "nodes">): string {
	if (!sharedLabIds.includes(labId)) return labId;
	const kinds = nodes.map((node) =>
		[node.name.replace(/-\d+$/, ""), ...node.services.map(({ service }) => service), findProgramEntry(node)].join(),
	);
	return JSON.stringify([labId, title, ...[...new Set(kinds)].sort()]);
}
