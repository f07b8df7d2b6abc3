/** View model for elections: each member's leader, and the actual and expected message counts per round. Pure. */
import { electionSettled, electionWon, leaderFollowed } from "../../../os/elections/fact-names.ts";
import { entriesOf, latestByNode, type Member, membersOf } from "../parts/members.ts";
import { flagIn, numberIn, textIn } from "../parts/values.ts";
import type { ViewProps } from "../view.ts";

export const electionFacts = [leaderFollowed, electionSettled, electionWon];

type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf">;

export interface Elector extends Member {
	readonly round: number;
	readonly isElecting: boolean;
	/** Empty if none. */
	readonly leader: string;
	/** Whether the member considers itself the leader. */
	readonly isLeader: boolean;
	/** Index of the source event, or -1. */
	readonly index: number;
}

/** In plan order. A crashed member has no leader. */
export function electorsOf(props: ModelInput): readonly Elector[] {
	const followed = latestByNode(entriesOf(props, leaderFollowed));
	return membersOf(props, "elections").map((member): Elector => {
		const entry = member.isAlive ? followed.get(member.node) : undefined;
		const leader = textIn(entry?.value, "leader");
		return {
			...member,
			round: numberIn(entry?.value, "round"),
			isElecting: flagIn(entry?.value, "isElecting"),
			leader,
			isLeader: leader === member.name,
			index: entry?.index ?? -1,
		};
	});
}

/** Leaders with at least one live follower, most followers first. */
export function leadersOf(members: readonly Elector[]): readonly { readonly name: string; readonly followers: number }[] {
	const followers = new Map<string, number>();
	for (const { leader } of members) if (leader !== "") followers.set(leader, (followers.get(leader) ?? 0) + 1);
	return [...followers].map(([name, count]) => ({ name, followers: count })).sort((a, b) => b.followers - a.followers);
}

export interface Round {
	readonly round: number;
	readonly algorithm: string;
	/** Total sent by all members. */
	readonly messages: number;
	readonly expected: number;
	readonly most: number;
	/** More than one violates the invariant. */
	readonly winners: readonly string[];
	/** Indexes of the round's `electionWon` and `electionSettled` events. */
	readonly indexes: readonly number[];
}

/** Highest round first. */
export function roundsOf(props: ModelInput): readonly Round[] {
	const rounds = new Map<number, Round>();
	// A member's own claim of victory counts, even if the others report a different leader.
	const wins = entriesOf(props, electionWon).map(({ node, value, index }) => ({ round: value, index, name: props.plan.nodes[node]?.name ?? "" }));
	for (const { value, index } of entriesOf(props, electionSettled)) {
		const round = numberIn(value, "round");
		const leader = textIn(value, "leader");
		const previous = rounds.get(round);
		const roundWins = wins.filter((win) => win.round === round);
		const winners = previous?.winners ?? roundWins.map(({ name }) => name);
		rounds.set(round, {
			round,
			algorithm: textIn(value, "algorithm"),
			messages: (previous?.messages ?? 0) + numberIn(value, "sent"),
			expected: numberIn(value, "expected"),
			most: numberIn(value, "most"),
			winners: leader === "" || winners.includes(leader) ? winners : [...winners, leader],
			indexes: [...(previous?.indexes ?? roundWins.map((win) => win.index)), index],
		});
	}
	return [...rounds.values()].sort((a, b) => b.round - a.round);
}
