/** View model for elections: each member's leader, and the actual and expected message counts per round. Pure. */

import {
	latestByNode,
	listMembers,
	type Member,
	selectFacts,
	selectMemoryFacts,
} from "../../../shared/view/members.ts";
import { findSeparations } from "../../../shared/view/reachability.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { electionSettled, electionWon, leaderFollowed } from "../fact-names.ts";

export const electionFacts = [leaderFollowed, electionSettled, electionWon];

type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf" | "cluster">;

export interface ElectionMember extends Member {
	readonly round: number;
	readonly isElecting: boolean;
	/** Empty if none. */
	readonly leader: string;
	/** Whether the member considers itself the leader. */
	readonly isLeader: boolean;
	/** Index of the source event, or -1. */
	readonly eventIndex: number;
}

/** In plan order. A crashed member has no leader. */
export function readElectionMembers(props: ModelInput): readonly ElectionMember[] {
	const followed = latestByNode(selectMemoryFacts(props, leaderFollowed));
	return listMembers(props, "elections").map((member): ElectionMember => {
		const entry = followed.get(member.node);
		const { round, isElecting, leader } = entry?.value ?? { round: 0, isElecting: false, leader: "" };
		return { ...member, round, isElecting, leader, isLeader: leader === member.name, eventIndex: entry?.index ?? -1 };
	});
}

/** Leaders with at least one follower that is up, most followers first. */
export function countFollowers(
	members: readonly ElectionMember[],
): readonly { readonly name: string; readonly followers: number }[] {
	const followers = new Map<string, number>();
	for (const { leader, status } of members)
		if (leader !== "" && status === "up") followers.set(leader, (followers.get(leader) ?? 0) + 1);
	return [...followers].map(([name, count]) => ({ name, followers: count })).sort((a, b) => b.followers - a.followers);
}

/** Why a member that others follow does not lead; null if it does. `up`: it no longer considers itself the leader. */
export function findLeaderAbsence(members: readonly ElectionMember[], leaderName: string): Member["status"] | null {
	const leader = members.find(({ name }) => name === leaderName);
	return leader === undefined || (leader.status === "up" && leader.isLeader) ? null : leader.status;
}

/** Number of members that follow this leader although the network separates them from it. */
export function countCutOffFollowers(
	props: ModelInput,
	members: readonly ElectionMember[],
	leaderName: string,
): number {
	const leaderNode = members.find(({ name }) => name === leaderName)?.node;
	if (leaderNode === undefined) return 0;
	const isSeparated = findSeparations(props);
	return members.filter(({ node, leader }) => leader === leaderName && isSeparated(node, leaderNode)).length;
}

export interface Round {
	readonly round: number;
	readonly algorithm: string;
	/** Total sent by all members. */
	readonly messageCount: number;
	readonly expectedMessages: number;
	readonly worstCaseMessages: number;
	/** More than one violates the invariant. */
	readonly winners: readonly string[];
	/** Indexes of the round's `electionWon` and `electionSettled` events. */
	readonly eventIndexes: readonly number[];
}

/** Highest round first. */
export function readRounds(props: ModelInput): readonly Round[] {
	const rounds = new Map<number, Round>();
	// A member's own claim of victory counts, even if the others report a different leader.
	const wins = selectFacts(props, electionWon).map(({ node, value, index }) => ({
		round: value,
		index,
		name: props.plan.nodes[node]?.name ?? "",
	}));
	for (const { value, index } of selectFacts(props, electionSettled)) {
		const { round, leader } = value;
		const previous = rounds.get(round);
		const roundWins = wins.filter((win) => win.round === round);
		const winners = previous?.winners ?? roundWins.map(({ name }) => name);
		rounds.set(round, {
			round,
			algorithm: value.algorithm,
			messageCount: (previous?.messageCount ?? 0) + value.sent,
			expectedMessages: value.expected,
			worstCaseMessages: value.most,
			winners: leader === "" || winners.includes(leader) ? winners : [...winners, leader],
			eventIndexes: [...(previous?.eventIndexes ?? roundWins.map((win) => win.index)), index],
		});
	}
	return [...rounds.values()].sort((a, b) => b.round - a.round);
}
