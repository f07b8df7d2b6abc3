/**
 * A leader gives a server with a wiped disk its vote back. Pure.
 *
 * A server that has lost its disk must rejoin under a new identity, by a change of members (thesis 3.8). Here an
 * identity is a name with the generation of a disk. So the leader makes two ordinary changes of one server each, and
 * their majorities overlap (thesis 4.1): it removes the old identity from the voters, and then adds the new one.
 *
 * One change for both would be unsafe. With the voters a, b and c, a vote of a's old disk may still be on its way to b.
 * If c and a's new disk could commit by themselves, b would then lead without their entries. The removal needs b itself.
 *
 * @source thesis 3.8 (loss of persistent state), 4.1 (one server at a time), 4.2.1 (catching up)
 */
import { diskOf, type MemberChange } from "./membership.ts";
import type { RaftState } from "./state.ts";

/** The next step, if any. All that it needs is in the log, so a new leader continues what the last one began. */
export function nextReadmissionStep({ membership, ownLeadership: leadership }: RaftState): MemberChange | null {
	const { members } = membership;
	for (const node of members.returning ?? []) {
		const progress = leadership.progressOf(node);
		// A voter that is far behind could hold up commits (thesis 4.2.1).
		if (progress !== undefined && progress.match >= membership.index)
			return { kind: "voter", node, disk: progress.disk };
	}
	const wiped = members.voters.find((node) => (leadership.progressOf(node)?.disk ?? 0) > diskOf(members, node));
	return wiped === undefined ? null : { kind: "learner", node: wiped, isReturning: true };
}
