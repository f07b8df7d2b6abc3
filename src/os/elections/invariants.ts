/** The guarantees of elections, checked with the facts that members publish. Pure. */

import type { Fact, Invariant, InvariantFold } from "../../core/node-api.ts";
import { isFact } from "../../shared/fact.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import { pluraliseUngrouped } from "../../shared/plural.ts";
import { electionSettled, electionWon } from "./fact-names.ts";
import { roundMost } from "./formulas.ts";

class OneLeaderPerRound implements InvariantFold {
	readonly #winners = new RecentMap<number, string>();

	onFact(fact: Fact): string | null {
		if (!isFact(fact, electionWon)) return null;
		const { node, value: round } = fact;
		const winner = this.#winners.get(round) ?? node;
		this.#winners.set(round, winner);
		return winner === node ? null : `${winner} and ${node} both won round ${round}`;
	}
}

class MessageCount implements InvariantFold {
	/** By round and member. A member that learns of a winner again repeats its count. */
	readonly #sent = new RecentMap<number, Map<string, number>>();

	onFact(fact: Fact): string | null {
		if (!isFact(fact, electionSettled)) return null;
		const { algorithm, members, round, sent } = fact.value;
		const byMember = this.#sent.get(round) ?? new Map<string, number>();
		this.#sent.set(round, byMember.set(fact.node, Math.max(sent, byMember.get(fact.node) ?? 0)));
		const sum = [...byMember.values()].reduce((total, count) => total + count, 0);
		const most = roundMost(algorithm, members);
		return sum <= most ? null : `round ${round} needed ${pluraliseUngrouped(sum, "message")}, expected ${most} at most`;
	}
}

export const electionInvariants: readonly Invariant[] = [
	{
		name: "election.oneLeaderARound",
		shows: "Each round of an election has at most one winner (Garcia-Molina 1982, assertion 1).",
		facts: [electionWon],
		start: () => new OneLeaderPerRound(),
	},
	{
		name: "election.messagesAsInTheBook",
		shows: "No round needs more messages than the worst case in the paper.",
		facts: [electionSettled],
		start: () => new MessageCount(),
	},
];
