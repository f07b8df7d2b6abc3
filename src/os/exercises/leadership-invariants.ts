/**
 * Judges the exercise on leader election. One leader per term alone would allow every node to lead a term of its own,
 * so the terms must also follow real time. Leases and a confirmation by a majority both achieve that. Pure.
 */
import type { Invariant, InvariantFold } from "../../core/node-api.ts";
import { isFact } from "../../shared/fact.ts";
import { timeText } from "../common/time-text.ts";
import { type LeaderClaim, leadershipClaimed, leadersPolled } from "./fact-names.ts";

export const pollsPerPhase = 2;

const claimText = ({ node, term }: LeaderClaim): string => `${node} answered as leader of term ${term}`;

function startNoSplitBrain(): InvariantFold {
	/** The first claim of each term. */
	const claims = new Map<number, LeaderClaim & { readonly atUs: number }>();
	return {
		onFact(fact) {
			if (!isFact(fact, leadershipClaimed)) return null;
			const { node, term, ageUs } = fact.value;
			const askedUs = fact.atUs - ageUs;
			const first = claims.get(term) ?? { node, term, atUs: fact.atUs };
			claims.set(term, first);
			if (first.node !== node)
				return `term ${term} has two leaders: ${first.node} at ${timeText(first.atUs)}, and ${node} at ${timeText(fact.atUs)}`;
			const newer = [...claims.values()].find((claim) => claim.term > term && claim.atUs <= askedUs);
			if (newer === undefined) return null;
			return `at ${timeText(newer.atUs)}, ${claimText(newer)}. Asked afterwards, at ${timeText(askedUs)}, ${node} answered as leader of the older term ${term}`;
		},
	};
}

function startElected(): InvariantFold {
	let previous: LeaderClaim | null = null;
	let polls = 0;
	return {
		onFact(fact) {
			if (!isFact(fact, leadersPolled)) return null;
			const { leaders, isolated, ageUs, problem } = fact.value;
			const when = `at ${timeText(fact.atUs - ageUs)}, ${isolated === null ? "after the faults" : `with the former leader ${isolated} cut off from the others`},`;
			const expected = polls++ % pollsPerPhase === 0 ? null : previous;
			const [leader] = leaders;
			previous = leader ?? null;
			if (leader === undefined) return `${when} no node answered as leader${problem === "" ? "" : `; ${problem}`}`;
			if (leaders.length > 1) return `${when} ${leaders.map(claimText).join(", and ")}`;
			if (leader.node === isolated) return `${when} ${claimText(leader)}, and no other node had taken over`;
			if (expected === null || (expected.node === leader.node && expected.term === leader.term)) return null;
			return `${when} ${claimText(leader)}, but just before, ${claimText(expected)}. Without a fault, the leader and its term must stay`;
		},
		undecided: () => (polls >= 2 * pollsPerPhase ? null : "the failover has not been checked yet"),
	};
}

export const leadershipInvariants: readonly Invariant[] = [
	{
		name: "leadership.noSplitBrain",
		shows: "Each term has at most one leader, and no leader acts after a later one.",
		facts: [leadershipClaimed],
		start: startNoSplitBrain,
	},
	{
		name: "leadership.elected",
		shows: "The nodes elect a stable leader, and replace it when it is cut off.",
		facts: [leadersPolled],
		start: startElected,
	},
];
