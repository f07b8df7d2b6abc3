/**
 * Leader election: who becomes a candidate, who votes for whom, and who wins. Pure.
 *
 * @source thesis 3.4 (elections), 3.6.1 (the voter's log), 9.6 (pre-vote), 4.2.3 (disruptive servers)
 */
import { assert } from "../../shared/errors.ts";
import { Leadership } from "./leadership.ts";
import { mayCampaign } from "./member-change.ts";
import { appendOwn } from "./replication.ts";
import { isFreeToVoteFor, isUpToDate } from "./safety.ts";
import type { RaftState } from "./state.ts";
import type { MessageOf, RaftMessage } from "./types.ts";

// --- becoming a candidate

/** No message from a leader arrived during an election timeout (thesis 3.4). */
export function campaign(state: RaftState): void {
	if (state.options.preVote) startPreVote(state);
	else startElection(state, { isTransfer: false });
}

/**
 * Pre-vote: only a server that could win starts a new term (thesis 9.6). Otherwise a disconnected server would raise
 * its term at every timeout, and depose a working leader when it returns.
 */
function startPreVote(state: RaftState): void {
	state.role = "preCandidate";
	state.leader = null;
	resetVotes(state);
	requestVotes(state, { kind: "preVote", term: state.term + 1, ...lastEntryOf(state) });
	countVotes(state);
}

/** Starts a new term, votes for itself and requests the votes of all others (thesis 3.4). */
function startElection(state: RaftState, { isTransfer }: { readonly isTransfer: boolean }): void {
	state.setTerm(state.term + 1);
	state.role = "candidate";
	state.leader = null;
	state.setVote(state.self);
	resetVotes(state);
	requestVotes(state, { kind: "vote", term: state.term, transfer: isTransfer, ...lastEntryOf(state) });
	countVotes(state);
}

/** The leader hands over: this server starts an election at once, without a pre-vote (thesis 3.10). */
export function onTimeoutNow(state: RaftState): void {
	if (state.role !== "leader" && mayCampaign(state)) startElection(state, { isTransfer: true });
}

function lastEntryOf({ log: { lastIndex, lastTerm } }: RaftState): {
	readonly lastIndex: number;
	readonly lastTerm: number;
} {
	return { lastIndex, lastTerm };
}

function resetVotes(state: RaftState): void {
	state.votes = new Map([[state.self, true]]);
	state.resetElection();
}

function requestVotes(state: RaftState, message: RaftMessage): void {
	for (const voter of state.membership.members.voters) if (voter !== state.self) state.send(voter, message);
}

// --- voting

/**
 * A server that receives messages from a leader does not help to replace it (thesis 4.2.3). Otherwise a server that has
 * lost only its link to the leader could depose it, even while the leader answers reads under its lease.
 */
export function hasLeader({ role, nowUs, heardUs, options }: RaftState): boolean {
	return options.stickiness && (role === "leader" || nowUs - heardUs < options.electionUs);
}

/** Answers whether it would vote. This is no vote, so nothing is stored (thesis 9.6). */
export function onPreVote(state: RaftState, from: string, message: MessageOf<"preVote">): void {
	const granted =
		message.term > state.term && !hasLeader(state) && !state.hasLostDisk && isUpToDate(message, state.log);
	state.send(from, { kind: "preVoteReply", term: granted ? message.term : state.term, granted });
}

/** RequestVote (thesis figure 3.1): one vote per term, and only for a log at least as complete as its own. */
export function onVote(state: RaftState, from: string, message: MessageOf<"vote">): void {
	const granted = isFreeToVoteFor(from, state) && !state.hasLostDisk && isUpToDate(message, state.log);
	if (granted) {
		state.setVote(from);
		state.resetElection();
	}
	state.send(from, { kind: "voteReply", term: state.term, granted });
}

// --- counting votes

export function onPreVoteReply(state: RaftState, from: string, { term, granted }: MessageOf<"preVoteReply">): void {
	if (state.role === "preCandidate" && (!granted || term === state.term + 1)) onAnswer(state, from, granted);
}

export function onVoteReply(state: RaftState, from: string, { granted }: MessageOf<"voteReply">): void {
	if (state.role === "candidate") onAnswer(state, from, granted);
}

/** Answers are stored by voter, so that a duplicated reply cannot count twice and let a minority elect a leader. */
function onAnswer(state: RaftState, from: string, granted: boolean): void {
	if (!state.votes.has(from)) state.votes.set(from, granted);
	countVotes(state);
}

/**
 * A majority of votes makes this server the leader. If a majority is no longer possible, the election ends (thesis
 * 3.4).
 */
function countVotes(state: RaftState): void {
	const { voters } = state.membership.members;
	const granted = voters.filter((voter) => state.votes.get(voter) === true).length;
	const refused = voters.filter((voter) => state.votes.get(voter) === false).length;
	if (granted >= state.quorum) {
		if (state.role === "preCandidate") startElection(state, { isTransfer: false });
		else becomeLeader(state);
	} else if (refused > voters.length - state.quorum) state.follow(state.term, null);
}

/**
 * A new leader first appends an entry of its own term, so that it can commit earlier entries (thesis 6.4, step 1).
 * Without it, those entries and all reads would wait until a client happens to write.
 */
function becomeLeader(state: RaftState): void {
	const { self, term, options, log, membership, nowUs } = state;
	state.role = "leader";
	state.leader = self;
	state.heartbeatUs = nowUs + options.heartbeatUs;
	state.leadership = new Leadership(
		{ self, term, options, log, snapshot: () => state.snapshot },
		membership.members,
		nowUs,
	);
	appendOwn(state, { kind: "noop" }, 0);
}

/**
 * The leader of this term sent a message. A candidate that receives it has lost (thesis 3.4). @returns false if that is
 * impossible
 */
export function acceptLeader(state: RaftState, from: string): boolean {
	if (state.role === "leader") {
		assert(state.options.unsafe, `two leaders in term ${state.term}: ${state.self} and ${from}`);
		return false;
	}
	state.follow(state.term, from);
	state.heardUs = state.nowUs;
	state.resetElection();
	return true;
}
