/**
 * Derives each voter's vote from the servers' roles and the network, because voters publish no facts. A vote counts only
 * while it can reach its server, so each voter is counted at most once. Pure.
 */

import type { PairServer } from "../../../os/pair/view/model.ts";
import type { IsSeparated } from "../../../shared/view/reachability.ts";

interface VoteInput {
	readonly servers: readonly PairServer[];
	readonly witness: Pick<PairServer, "node" | "status">;
	/** The newest term in which a server was elected, even if it has crashed since. */
	readonly newestTerm: number;
	readonly isSeparated: IsSeparated;
}

/** Voters refuse the renewals of an older term, so a server that was replaced is not the leader. */
export const findLeader = (servers: readonly PairServer[], newestTerm: number): PairServer | undefined =>
	servers.find(({ status, role, term }) => status === "up" && role === "active" && term === newestTerm);

/** Maps each voter to the server that has its vote, by node index. Omits voters whose vote reaches no server. */
export function deriveVotes({ servers, witness, newestTerm, isSeparated }: VoteInput): ReadonlyMap<number, number> {
	const leader = findLeader(servers, newestTerm);
	const votes = new Map<number, number>();
	for (const { node, status, role } of servers) {
		if (status !== "up" || role === "") continue;
		const followsLeader = leader !== undefined && role !== "active" && !isSeparated(node, leader.node);
		votes.set(node, followsLeader ? leader.node : node);
	}
	if (witness.status === "up" && leader !== undefined && !isSeparated(witness.node, leader.node))
		votes.set(witness.node, leader.node);
	return votes;
}
