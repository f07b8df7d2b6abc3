/**
 * The rules behind Raft's five properties, each as a predicate. Without one of them, a property fails:
 * test/services/raft-mutations.slow.test.ts removes them one by one. Pure and without state.
 *
 * @source thesis figures 3.1 (the rules) and 3.2 (the properties)
 */
import type { RaftLog } from "./log.ts";

/** The smallest number of `count` voters for which any two groups of this size share a voter (thesis 3.4). */
export function majorityOf(count: number): number {
	return Math.floor(count / 2) + 1;
}

/**
 * Election safety: one vote per term, for the first candidate; a server that knows the leader does not vote (thesis
 * 3.4).
 */
export function isFreeToVoteFor(
	candidate: string,
	{ vote, leader }: { readonly vote: string | null; readonly leader: string | null },
): boolean {
	return vote === candidate || (vote === null && leader === null);
}

/** Leader completeness: a server votes only for a log at least as complete as its own (thesis 3.6.1). */
export function isUpToDate(
	theirs: { readonly lastIndex: number; readonly lastTerm: number },
	own: Pick<RaftLog, "lastIndex" | "lastTerm">,
): boolean {
	return theirs.lastTerm > own.lastTerm || (theirs.lastTerm === own.lastTerm && theirs.lastIndex >= own.lastIndex);
}

/** Log matching: new entries must follow an entry that both logs have (thesis 3.5). */
export function hasEntry(
	log: Pick<RaftLog, "termAt">,
	{ index, term }: { readonly index: number; readonly term: number },
): boolean {
	return log.termAt(index) === term;
}

/**
 * State-machine safety: a follower commits only entries that are known to equal the leader's (thesis figure 3.1,
 * AppendEntries 5).
 */
export function commitOfFollower(leaderCommit: number, lastNewIndex: number): number {
	return Math.min(leaderCommit, lastNewIndex);
}

/** Leader completeness: only entries of the leader's own term are committed by counting copies (thesis 3.6.2). */
export function isCommittedByCount(entryTerm: number | undefined, ownTerm: number): boolean {
	return entryTerm === ownTerm;
}

/**
 * One change of members at a time, so that any two majorities share a server (thesis 4.1). A new leader must first
 * commit an entry of its own term. Otherwise two leaders could make changes without knowing of each other.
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
