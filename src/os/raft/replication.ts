/**
 * Log replication: what a leader appends and commits, and what a follower accepts from it. For the progress of
 * followers and the time of messages see leadership.ts. Pure.
 *
 * @source thesis 3.5 (replication, log matching), 3.6.2 (committing entries of earlier terms)
 */
import type { PlainValue } from "../../shared/codec.ts";
import { assert, required } from "../../shared/errors.ts";
import { retireIfRemoved } from "./member-change.ts";
import { commitOfFollower, hasEntry, isCommittedByCount } from "./safety.ts";
import type { RaftState } from "./state.ts";
import { handOver } from "./transfer.ts";
import type { Entry, EntryBody, MessageOf } from "./types.ts";

/** Maximum number of uncommitted entries. Beyond it the leader refuses new commands. */
const uncommittedMax = 4_096;

// --- the leader

/**
 * Appends a command to the log.
 * @param bytes its encoded size
 * @returns its index and term if it gets committed, or null: this server is not the leader, hands over, or is
 * overloaded
 */
export function propose(
	state: RaftState,
	command: PlainValue,
	bytes: number,
): { readonly index: number; readonly term: number } | null {
	const { role, transferee, log, commit } = state;
	if (role !== "leader" || transferee !== null || log.lastIndex - commit >= uncommittedMax) return null;
	const { index, term } = appendOwn(state, { kind: "command", command }, bytes);
	return { index, term };
}

/**
 * A leader only appends to its own log (thesis 3.5). If it replaced one of its entries, a follower could hold another
 * command with the same index and term, and no later check would notice the difference.
 */
export function appendOwn(state: RaftState, body: EntryBody, bytes: number): Entry {
	const entry: Entry = { index: state.log.lastIndex + 1, term: state.term, body, bytes };
	state.log.merge([entry]);
	state.membership.note(entry);
	if (body.kind === "members") state.ownLeadership.setMembers(body.members, state.nowUs);
	advanceCommit(state);
	return entry;
}

export function onAppendReply(state: RaftState, from: string, message: MessageOf<"appendReply">): void {
	const { leadership } = state;
	const progress = leadership?.noteAnswer(from, message, state.nowUs);
	if (progress === undefined) return;
	if (!message.ok) {
		// A lower value is always safe, even if a newer answer has already arrived.
		if (message.hintTerm === 0 && message.hintIndex <= progress.match) progress.noteLostDisk(message.hintIndex - 1);
		else progress.refused(message.refused, nextAfter(state, message));
		return;
	}
	if (progress.acknowledged(message.index)) advanceCommit(state);
	if (from === state.transferee) handOver(state, from);
}

/**
 * The next index to send after a refusal: after the last entry of the hinted term if the leader has that term (thesis
 * 3.5).
 */
function nextAfter(
	{ log }: RaftState,
	{ hintIndex, hintTerm, refused }: Extract<MessageOf<"appendReply">, { readonly ok: false }>,
): number {
	if (hintTerm === 0) return hintIndex;
	const last = log.lastUpToTerm(refused, hintTerm);
	return log.termAt(last) === hintTerm ? last + 1 : hintIndex;
}

/**
 * Entries that a majority has stored are committed if they are of this term, and with them all earlier ones (thesis
 * 3.6.2).
 */
function advanceCommit(state: RaftState): void {
	const { ownLeadership: leadership, log, term, options } = state;
	const index = leadership.quorumIndex();
	if (index <= state.commit) return;
	if (!isCommittedByCount(log.termAt(index), term) && !options.commitOldTerms) return;
	state.commitTo(index);
	if (log.termAt(index) === term) leadership.committedInTerm(index);
	retireIfRemoved(state);
}

// --- the follower

/** AppendEntries (thesis figure 3.1). A repeated message has no further effect (thesis 3.7). */
export function onAppend(
	state: RaftState,
	from: string,
	{ term, round, previousIndex, previousTerm, entries, commit }: MessageOf<"append">,
): void {
	const { log } = state;
	// Committed entries are the same on all servers, so they need no check. It would fail for entries that a snapshot has
	// replaced.
	if (previousIndex < state.commit) {
		state.send(from, { kind: "appendReply", term, round, ok: true, index: state.commit });
		return;
	}
	if (!hasEntry(log, { index: previousIndex, term: previousTerm })) {
		state.send(from, {
			kind: "appendReply",
			term,
			round,
			ok: false,
			refused: previousIndex,
			...hintFor(state, previousIndex),
		});
		return;
	}
	mergeEntries(state, from, entries);
	const index = previousIndex + entries.length;
	state.commitTo(commitOfFollower(commit, index));
	state.send(from, { kind: "appendReply", term, round, ok: true, index });
}

/**
 * Removes entries that conflict with the leader's, and all later ones (thesis 3.5). Equal entries stay: if a late,
 * shorter append cut the log, the follower would lose entries that it has acknowledged and that the leader has counted
 * for a commit.
 */
function mergeEntries(
	{ log, membership, commit, options, self }: RaftState,
	from: string,
	entries: readonly Entry[],
): void {
	const cutFrom = log.merge(entries);
	if (cutFrom > 0) {
		assert(options.unsafe || cutFrom > commit, `${from} overwrites the committed entry ${cutFrom} of ${self}`);
		membership.cut(cutFrom);
	}
	for (const entry of entries) if (entry.index > membership.index) membership.note(entry);
}

/** With this hint the leader can go back by a whole term at a time (thesis 3.5, the optimisation at its end). */
function hintFor({ log }: RaftState, previousIndex: number): { readonly hintIndex: number; readonly hintTerm: number } {
	if (previousIndex > log.lastIndex) return { hintIndex: log.lastIndex + 1, hintTerm: 0 };
	const hintTerm = required(log.termAt(previousIndex), "the conflicting entry");
	return { hintIndex: log.firstOfTermAt(previousIndex), hintTerm };
}
