/** Explains why a Raft cluster has no leader, by the rules of an election (thesis 3.4, 3.6.1). Pure. */
import type { ServerRow } from "./model.ts";
import { raftStrings } from "./strings.ts";

const labels = raftStrings.why;

export interface Vacancy {
	/**
	 * `tooFewVoters`: even a perfect network would not help. `separated`: no voter reaches a quorum. `staleLog`: those
	 * that do would be refused. `electing` and `waiting`: a server can win, and one is campaigning or none is yet.
	 */
	readonly cause: "tooFewVoters" | "separated" | "staleLog" | "electing" | "waiting";
	readonly reasons: readonly string[];
}

const namesOf = (rows: readonly ServerRow[]): readonly string[] => rows.map(({ name }) => name);

export function explainVacancy(rows: readonly ServerRow[]): Vacancy {
	const quorum = Math.max(...rows.map((row) => row.quorum));
	const voters = rows.filter(({ status, noVoteReason }) => status === "up" && noVoteReason === null);
	const needed = raftStrings.votesNeeded(quorum);
	if (voters.length < quorum)
		return { cause: "tooFewVoters", reasons: [needed, labels.voters(voters.length), ...explainMissingVotes(rows)] };
	const connected = voters.filter(({ votesInReach }) => votesInReach >= quorum);
	if (connected.length === 0) {
		const reachMax = Math.max(0, ...voters.map(({ votesInReach }) => votesInReach));
		return { cause: "separated", reasons: [needed, labels.reach(reachMax), ...explainMissingVotes(rows)] };
	}
	const refusersOf = (candidate: ServerRow): readonly ServerRow[] =>
		voters.filter((voter) => candidate.reachedNodes.includes(voter.node) && hasNewerLog(voter, { than: candidate }));
	const electable = connected.filter((row) => row.votesInReach - refusersOf(row).length >= quorum);
	if (electable.length === 0) {
		const refusers = [...new Set(connected.flatMap(refusersOf))].filter((row) => !connected.includes(row));
		return {
			cause: "staleLog",
			reasons: [needed, labels.staleLog(namesOf(connected)), labels.refuse(namesOf(refusers))],
		};
	}
	const candidates = electable.filter(({ role }) => role === "candidate" || role === "preCandidate");
	const degraded = voters.filter(({ isDegraded }) => isDegraded);
	const hindrances = degraded.length === 0 ? [] : [labels.degraded(namesOf(degraded))];
	return candidates.length > 0
		? { cause: "electing", reasons: [labels.electing(namesOf(candidates)), needed, ...hindrances] }
		: { cause: "waiting", reasons: [labels.waiting(namesOf(electable)), ...hindrances] };
}

/** One sentence for each kind of server that cannot vote now. */
export function explainMissingVotes(rows: readonly ServerRow[]): readonly string[] {
	const groups = Map.groupBy(rows, ({ status, noVoteReason }) => (status === "up" ? noVoteReason : status));
	return [...groups].flatMap(([reason, group]) => (reason === null ? [] : [labels.noVote[reason](namesOf(group))]));
}

/** A log that ends with a snapshot has no published term; a snapshot is committed, so its index decides. */
function hasNewerLog(voter: ServerRow, { than: candidate }: { readonly than: ServerRow }): boolean {
	const [voterTerm, candidateTerm] = [voter.terms.at(-1), candidate.terms.at(-1)];
	if (voterTerm === undefined || candidateTerm === undefined || voterTerm === candidateTerm)
		return voter.lastIndex > candidate.lastIndex;
	return voterTerm > candidateTerm;
}
