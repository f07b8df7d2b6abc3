/** Whether the shop's web servers can use the database that stores the carts. Pure. */

import { providerOf } from "../../../shared/lab/service-needs.ts";
import { listInstances, type Plan } from "../../../shared/plan/plan.ts";
import { listMembers, selectMemoryFacts } from "../../../shared/view/members.ts";
import { findSeparations } from "../../../shared/view/reachability.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { roleChanged, serverService } from "../../database/fact-names.ts";
import { leaderSilent, logRecovered, serverState } from "../../raft/fact-names.ts";
import { explainLeadership } from "../../raft/view/leadership.ts";
import { findLeader, hasQuorumInReach, readServerRows } from "../../raft/view/model.ts";

/** Enough to tell who leads and who votes; the logs are left out. */
export const databaseFacts = [serverState, logRecovered, leaderSilent, roleChanged];

export type DatabaseAccess =
	/** `noMajority`: no server could be elected. `blocked`: the leader is paused or reaches no quorum. */
	| { readonly kind: "noMajority" | "noLeader" | "blocked" | "noPrimary" }
	/** The running servers that act as primaries. Whether they can acknowledge a write depends on their settings. */
	| { readonly kind: "primaries"; readonly names: readonly string[] }
	/** `userCount`: how many of the `runningCount` web servers that are up reach the leader. */
	| { readonly kind: "serving"; readonly userCount: number; readonly runningCount: number };

/** The service that keeps the carts, as `StoreClient` chooses it. */
export const databaseServiceOf = (plan: Plan): string =>
	providerOf({ service: "store", orElse: serverService }, (service) => listInstances(plan.nodes, service).length > 0);

export function readDatabaseAccess(props: Omit<ViewProps, "command">): DatabaseAccess {
	if (databaseServiceOf(props.plan) === serverService) {
		const claims = selectMemoryFacts(props, roleChanged).filter(({ value }) => value.role === "primary");
		const names = listMembers(props, serverService)
			.filter(({ node, status }) => status === "up" && claims.some((claim) => claim.node === node))
			.map(({ name }) => name);
		return names.length === 0 ? { kind: "noPrimary" } : { kind: "primaries", names };
	}
	const rows = readServerRows(props);
	const leader = findLeader(rows);
	if (leader === undefined) return { kind: hasQuorumInReach(rows) ? "noLeader" : "noMajority" };
	if (explainLeadership(rows).kind === "blocked") return { kind: "blocked" };
	const isSeparated = findSeparations(props);
	const running = listMembers(props, "cart-server").filter(({ status }) => status === "up");
	const userCount = running.filter(({ node }) => !isSeparated(node, leader.node)).length;
	return { kind: "serving", userCount, runningCount: running.length };
}
