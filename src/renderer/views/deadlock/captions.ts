/** What the lesson drawing says about a node: the accounts that it has locked, and the one that it needs. Pure. */

import type { DeadlockMember } from "../../../os/deadlock/view/model.ts";
import { lessonDeadlockStrings as labels } from "./lesson-strings.ts";

/** Accounts are numbered from 1, like the nodes. */
const accountOf = (resource: number): number => resource + 1;

export function describeLocks({
	heldResources,
	requestedResource,
}: Pick<DeadlockMember, "heldResources" | "requestedResource">): string {
	const held = heldResources.map(accountOf);
	// A lock is the node's as soon as it is granted, although the grant is still in transit.
	if (requestedResource === null || heldResources.includes(requestedResource))
		return held.length === 0 ? labels.noLock : labels.has(held);
	const needed = accountOf(requestedResource);
	return held.length === 0 ? labels.needs(needed) : labels.hasAndNeeds(held, needed);
}
