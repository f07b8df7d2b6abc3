/**
 * The rules behind Raft's five properties, each as a predicate. Without one of them, a property fails:
 * test/simulator/services/raft-mutations.slow.test.ts removes them one by one. Pure and without state.
 *
 * @source thesis figures 3.1 (the rules) and 3.2 (the properties)
 */
import type { RaftLog } from "./log.ts";

/**
 * The smallest number of `count` voters for which any two groups of this size share a voter (thesis 3.4). With fewer,
 * both sides of a partition could elect a leader and commit different entries at the same index.
 */
export function majorityOf(count: number): number {
	return Math.floor(count / 2) + 1;
}

/**
 * Election safety: one vote per term, for the first candidate; a server that knows the leader does not vote (thesis
 * 3.4). A server that voted twice could complete the majorities of two candidates, and the term would have two leaders.
 */
export function isFreeToVoteFor(
	candidate: string,
	{ vote, leader }: { readonly vote: string | null; readonly leader: string | null },
): boolean {
	return vote === candidate || (vote === null && leader === null);
}

/**
 * Leader completeness: a server votes only for a log at least as complete as its own (thesis 3.6.1). Otherwise a server
 * that missed a committed entry could win, and overwrite that entry on the others. The term counts before the length,
 * because a deposed leader can have a long log of entries that were never committed.
 */
export function isUpToDate(
	theirs: { readonly lastIndex: number; readonly lastTerm: number },
	own: Pick<RaftLog, "lastIndex" | "lastTerm">,
): boolean {
	return theirs.lastTerm > own.lastTerm || (theirs.lastTerm === own.lastTerm && theirs.lastIndex >= own.lastIndex);
}

/**
 * Log matching: new entries must follow an entry that both logs have (thesis 3.5). If only the index were checked, a
 * follower could append behind a leftover entry of a deposed leader, and later apply that entry where the others apply
 * a different one.
 */
export function hasEntry(
	log: Pick<RaftLog, "termAt">,
	{ index, term }: { readonly index: number; readonly term: number },
): boolean {
	return log.termAt(index) === term;
}

/**
 * State-machine safety: a follower commits only entries that are known to equal the leader's (thesis figure 3.1,
 * AppendEntries 5). Beyond `lastNewIndex` its log can still hold entries of a deposed leader, and the leader's commit
 * index alone would make it apply them.
 */
export function commitOfFollower(leaderCommit: number, lastNewIndex: number): number {
	return Math.min(leaderCommit, lastNewIndex);
}

/**
 * Leader completeness: only entries of the leader's own term are committed by counting copies (thesis 3.6.2). An older
 * entry can be on a majority and still be overwritten, because a server without it can win if its log ends in a later
 * term (thesis figure 3.7). Once an entry of the leader's own term is on a majority, no such server can win.
 */
export function isCommittedByCount(entryTerm: number | undefined, ownTerm: number): boolean {
	return entryTerm === ownTerm;
}

/**
 * One change of members at a time, so that any two majorities share a server (thesis 4.1). If d and e joined a, b and c
 * at once, a, d and e would be a majority of the new members and b and c one of the old, and both could commit.
 *
 * A new leader must first commit an entry of its own term. Until then, a server with an uncommitted change of the
 * previous leader can still be elected, and the members after that change and after this one can have majorities that
 * share no server.
 *
 * @source Ongaro, "bug in single-server membership changes" (raft-dev, 2015)
 * @returns the reason why no change is possible, or null
 */
export function changeRejectionReason({
	changeIndex,
	commit,
	hasCommittedInTerm,
}: {
	readonly changeIndex: number;
	readonly commit: number;
	readonly hasCommittedInTerm: boolean;
}): string | null {
	if (changeIndex > commit) return "another change of the members is not committed yet";
	return hasCommittedInTerm ? null : "the leader has not committed an entry of its own term yet";
}
