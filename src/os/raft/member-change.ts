/**
 * Changes of the members, one server at a time. The log decides who is a member, even before an entry is committed: see
 * membership.ts. Pure.
 *
 * @source thesis 4.1 (one at a time), 4.2.1 (learners), 4.2.2 (removal of the leader); Ongaro, "bug in single-server
 * membership changes" (raft-dev, 2015)
 */
import { changed, type MemberChange, sameMembers } from "./membership.ts";
import { changeRejectionReason } from "./safety.ts";
import type { RaftState } from "./state.ts";
import type { Members } from "./types.ts";

/** @returns the new members, for an entry of the log; or the reason why this change is not possible now */
export function nextMembers(
	{ role, membership, commit, hasCommittedInTerm }: RaftState,
	change: MemberChange,
): Members | string {
	if (role !== "leader") return "this server is not the leader";
	const reason = changeRejectionReason({ changeIndex: membership.index, commit, hasCommittedInTerm });
	if (reason !== null) return reason;
	const next = changed(membership.members, change);
	if (sameMembers(next, membership.members)) return "this would change nothing";
	return next.voters.length === 0 ? "the last voter cannot be removed" : next;
}

/**
 * Voters can; also a voter whose removal is not committed yet (thesis 4.2.2). If the leader of two voters logs its own
 * removal and restarts, the other needs its vote but has the shorter log, so only the removed server can win.
 */
export function mayCampaign({ self, hasLostDisk, membership, commit }: RaftState): boolean {
	if (hasLostDisk) return false;
	return membership.isVoter(self) || (membership.index > commit && membership.wasVoter(self));
}

/** A removed leader steps down when its removal is committed (thesis 4.2.2). */
export function retireIfRemoved(state: RaftState): void {
	const { self, membership, commit, term } = state;
	if (membership.index <= commit && !membership.isVoter(self)) state.follow(term, null);
}
