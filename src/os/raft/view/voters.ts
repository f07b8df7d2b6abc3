/**
 * Which Raft servers have a vote, and what hinders them. Where no fact names the voters, they are derived from the
 * lab's settings, the disk wipes and the servers' behaviour. Pure.
 */

import { hasSlowDisk } from "../../../shared/events/node-faults.ts";
import { type LinkOverrides, linkDirections } from "../../../shared/events/snapshot.ts";
import type { LinkModel } from "../../../shared/plan/plan.ts";
import { planIndexOf } from "../../../shared/plan/plan-index.ts";
import { latestByNode, selectFacts } from "../../../shared/view/members.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { latestVoters, readVotingRules } from "../electorate.ts";
import { serverState } from "../fact-names.ts";

type ClusterProps = Pick<ViewProps, "plan" | "cluster">;

export type NoVoteReason = "wiped" | "notVoter";

/** By server, why it has no vote, or null if it has one. Only for the servers that publish their voters. */
export function readPublishedVotes(
	props: Pick<ViewProps, "plan" | "facts" | "nameOf">,
): ReadonlyMap<number, NoVoteReason | null> {
	const rolls = [...latestByNode(selectFacts(props, serverState)).values()].flatMap(({ node, value: { roll } }) =>
		roll === undefined ? [] : { node, ...roll },
	);
	// A server that is removed is not told so.
	const voters = latestVoters(rolls);
	const isVoter = (node: number): boolean => voters?.includes(props.plan.nodes[node]?.name ?? "") === true;
	return new Map(
		rolls.map(({ node, hasLostDisk }) => [node, hasLostDisk ? "wiped" : isVoter(node) ? null : "notVoter"]),
	);
}

/**
 * Why a server has no vote; null if it has one.
 * @param actsAsVoter it has voted, campaigned or set an election timeout since its start, which proves that it is a
 * voter even after a membership change
 */
export function findNoVoteReason(
	{ plan, cluster }: ClusterProps,
	node: number,
	actsAsVoter: boolean,
): NoVoteReason | null {
	if (actsAsVoter) return null;
	const { hardware, restartedUs = 0 } = cluster?.nodes[node] ?? {};
	// A running server keeps its state in memory, so a wipe takes effect at the next start.
	if (hardware?.wiped !== undefined && hardware.wiped.firstUs <= restartedUs) return "wiped";
	const { voters } = readVotingRules(plan, node);
	return voters === null || voters.includes(node) ? null : "notVoter";
}

/** Whether a command has slowed the server's CPU or disk, or made a link towards the other servers slow or lossy. */
export function isDegraded({ plan, cluster }: ClusterProps, node: number, servers: readonly number[]): boolean {
	const { factorMilli = 0, faults } = cluster?.nodes[node] ?? {};
	if (factorMilli > 1_000 || hasSlowDisk(faults)) return true;
	const { neighboursOf, linkBetween } = planIndexOf(plan);
	return neighboursOf(node).some((neighbour) => {
		if (neighbour < plan.nodes.length && !servers.includes(neighbour)) return false;
		const index = linkBetween(node, neighbour) ?? -1;
		const link = plan.links[index];
		const overrides = cluster?.links[index]?.overrides;
		if (link === undefined || overrides === undefined) return false;
		return linkDirections.some((direction) => isWorse(overrides[direction], link[direction]));
	});
}

function isWorse(overrides: LinkOverrides, model: LinkModel): boolean {
	return (["floorUs", "lossRatio", "corruptRatio"] as const).some((key) => (overrides[key] ?? 0) > model[key]);
}
