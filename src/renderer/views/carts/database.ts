/** Whether the shop's web servers can use the Raft database that stores the carts. Pure. */
import { leaderSilent, logRecovered, serverState } from "../../../os/raft/fact-names.ts";
import { explainLeadership } from "../../../os/store/view/leadership.ts";
import { findLeader, readServerRows } from "../../../os/store/view/model.ts";
import { listMembers } from "../../../shared/view/members.ts";
import { findSeparations } from "../../../shared/view/reachability.ts";
import type { ViewProps } from "../../../shared/view/view.ts";

/** Enough to tell who leads and who votes; the logs are left out. */
export const databaseFacts = [serverState, logRecovered, leaderSilent];

export type DatabaseAccess =
	/** `blocked`: the leader is paused or reaches no quorum. */
	| { readonly kind: "noLeader" | "blocked" }
	/** `userCount`: how many of the `runningCount` web servers that are up reach the leader. */
	| { readonly kind: "serving"; readonly userCount: number; readonly runningCount: number };

export function readDatabaseAccess(props: Omit<ViewProps, "command">): DatabaseAccess {
	const rows = readServerRows(props);
	const leader = findLeader(rows);
	if (leader === undefined) return { kind: "noLeader" };
	if (explainLeadership(rows).kind === "blocked") return { kind: "blocked" };
	const isSeparated = findSeparations(props);
	const running = listMembers(props, "cart-server").filter(({ status }) => status === "up");
	const userCount = running.filter(({ node }) => !isSeparated(node, leader.node)).length;
	return { kind: "serving", userCount, runningCount: running.length };
}
