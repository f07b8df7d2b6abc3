/**
 * Raft as a pure state machine. Its input is messages, the time and proposals. `ready` returns what to persist, send
 * and apply, in this order. It does no input or output and has no clock or random source of its own, so tests can
 * create any situation. This file has the rules for all servers and messages; for the others see state.ts.
 *
 * Must not know: disks, networks, the meaning of commands.
 *
 * @source Ongaro, Consensus: Bridging Theory and Practice (2014); the idea of `ready`: etcd's raft
 */
import type { PlainValue } from "../../shared/codec.ts";
import {
	acceptLeader,
	campaign,
	hasLeader,
	onPreVote,
	onPreVoteReply,
	onTimeoutNow,
	onVote,
	onVoteReply,
} from "./election.ts";
import type { RaftLog } from "./log.ts";
import { mayCampaign, nextMembers } from "./member-change.ts";
import type { MemberChange } from "./membership.ts";
import { nextReadmissionStep } from "./readmission.ts";
import { read } from "./reads.ts";
import { appendOwn, onAppend, onAppendReply, propose } from "./replication.ts";
import { compact, onSnapshot, onSnapshotReply } from "./snapshots.ts";
import { type RaftDependencies, RaftState } from "./state.ts";
import { endTransfer, transfer } from "./transfer.ts";
import type { HardState, Members, RaftMessage, Ready, Role, Snapshot } from "./types.ts";

/** Maximum number of entries that are returned for applying at a time. */
const applyMax = 1_024;
/** Assumed size of an entry with members. */
const membersBytes = 64;

export class Raft {
	readonly #state: RaftState;

	constructor(dependencies: RaftDependencies) {
		this.#state = new RaftState(dependencies);
	}

	get role(): Role {
		return this.#state.role;
	}

	get term(): number {
		return this.#state.term;
	}

	get vote(): string | null {
		return this.#state.vote;
	}

	/** The leader of this term, if this server knows it. */
	get leader(): string | null {
		return this.#state.leader;
	}

	get commit(): number {
		return this.#state.commit;
	}

	/** Servers that voted for this one, including itself. For the window. */
	get votes(): readonly string[] {
		const { role, votes } = this.#state;
		const voters: string[] = [];
		if (role === "follower") return voters;
		for (const [voter, isGranted] of votes) if (isGranted) voters.push(voter);
		return voters;
	}

	get quorum(): number {
		return this.#state.quorum;
	}

	get hasLostDisk(): boolean {
		return this.#state.hasLostDisk;
	}

	get members(): Members {
		return this.#state.membership.members;
	}

	/** Index of the entry with the latest change of members, or of the snapshot that contains it. */
	get membersIndex(): number {
		return this.#state.membership.index;
	}

	get log(): Pick<RaftLog, "snapshotIndex" | "lastIndex" | "lastTerm" | "termAt" | "slice"> {
		return this.#state.log;
	}

	get hardState(): HardState {
		return this.#state.hardState;
	}

	/** When `tick` must be called, on the server's own clock. */
	get wakeUs(): number {
		const state = this.#state;
		if (state.role === "leader") return state.heartbeatUs;
		return mayCampaign(state) ? state.electionUs : Number.POSITIVE_INFINITY;
	}

	/** Match and next index of each follower. For the window. */
	progress(): readonly { readonly node: string; readonly match: number; readonly next: number }[] {
		const { leadership } = this.#state;
		if (leadership === null) return [];
		const { voters, learners } = this.members;
		return [...voters, ...learners].flatMap((node) => {
			const progress = leadership.progressOf(node);
			return progress === undefined ? [] : [{ node, match: progress.match, next: progress.next }];
		});
	}

	// --- time

	tick(nowUs: number): void {
		const state = this.#state;
		state.nowUs = nowUs;
		if (state.role === "leader") {
			if (nowUs >= state.heartbeatUs) this.#checkHeartbeat();
		} else if (nowUs >= state.electionUs && mayCampaign(state)) campaign(state);
	}

	/** A leader sends heartbeats, so that no follower starts an election (thesis 3.4). */
	#checkHeartbeat(): void {
		const state = this.#state;
		const { options, nowUs } = state;
		const leadership = state.ownLeadership;
		endTransfer(state);
		const quorumUntilUs = leadership.quorumUntilUs(nowUs);
		// A leader without answers from a quorum for an election timeout steps down (thesis 6.2). Otherwise a leader that
		// can send but not receive would commit nothing, while its heartbeats kept the others from electing a new one.
		const hasQuorum = nowUs < quorumUntilUs;
		if (!hasQuorum && options.checkQuorum) {
			state.follow(state.term, null);
			return;
		}
		// A leader that stays cannot confirm reads, which would pile up for as long as it is cut off.
		if (!hasQuorum) state.permits.push(...leadership.abandonReads());
		state.heartbeatUs = nowUs + options.heartbeatUs;
		if (options.checkQuorum) state.heartbeatUs = Math.min(state.heartbeatUs, quorumUntilUs);
		leadership.sendHeartbeat();
		// A step that is refused, because the last one is not committed yet, is tried again at the next heartbeat.
		const step = options.readmits && state.transferee === null ? nextReadmissionStep(state) : null;
		if (step !== null) this.changeMembers(step);
	}

	// --- messages

	step(from: string, message: RaftMessage, nowUs: number): void {
		const state = this.#state;
		state.nowUs = nowUs;
		if (message.term > state.term && !this.#checkTerm(message)) return;
		// A message of an older term has no effect. Otherwise a late append of a deposed leader could overwrite committed
		// entries, and a vote from an earlier election could count in this one.
		if (message.term < state.term) {
			this.#answerOldTerm(from, message);
			return;
		}
		switch (message.kind) {
			case "preVote":
				onPreVote(state, from, message);
				return;
			case "preVoteReply":
				onPreVoteReply(state, from, message);
				return;
			case "vote":
				onVote(state, from, message);
				return;
			case "voteReply":
				onVoteReply(state, from, message);
				return;
			case "append":
				if (acceptLeader(state, from)) onAppend(state, from, message);
				return;
			case "appendReply":
				onAppendReply(state, from, message);
				return;
			case "snapshot":
				if (acceptLeader(state, from)) onSnapshot(state, from, message);
				return;
			case "snapshotReply":
				onSnapshotReply(state, from, message);
				return;
			case "timeoutNow":
				onTimeoutNow(state);
				return;
		}
	}

	/**
	 * A server that receives a newer term becomes a follower in it (thesis 3.3), and from then on refuses the old leader.
	 * Otherwise a voter could help the old leader to commit entries that the leader it has just elected does not have.
	 * @returns whether to process the message
	 */
	#checkTerm(message: RaftMessage): boolean {
		// The term in a pre-vote has not started yet (thesis 9.6).
		if (message.kind === "preVote" || (message.kind === "preVoteReply" && message.granted)) return true;
		if (message.kind === "vote" && !message.transfer && hasLeader(this.#state)) return false;
		this.#state.follow(message.term, null);
		return true;
	}

	/**
	 * Sends the current term to a server with an older one (thesis 3.3), which may not learn it otherwise (thesis 4.2.3,
	 * 9.6).
	 */
	#answerOldTerm(from: string, message: RaftMessage): void {
		const state = this.#state;
		const { term } = state;
		if (message.kind === "append" || message.kind === "snapshot")
			state.send(from, { kind: "appendReply", term, round: 0, ok: false, refused: 0, hintIndex: 0, hintTerm: 0 });
		else if (message.kind === "preVote") state.send(from, { kind: "preVoteReply", term, granted: false });
		else if (message.kind === "vote") state.send(from, { kind: "voteReply", term, granted: false });
	}

	// --- requests of clients and operators

	/**
	 * Appends a command to the log.
	 * @param bytes its encoded size
	 * @returns its index and term if it gets committed, or null: this server is not the leader, or is overloaded
	 */
	propose(command: PlainValue, bytes: number): { readonly index: number; readonly term: number } | null {
		return propose(this.#state, command, bytes);
	}

	/**
	 * Adds or removes one server (thesis 4.1).
	 * @returns the reason why this is not possible, or null: the change is in the log and valid from now on
	 */
	changeMembers(change: MemberChange): string | null {
		const next = nextMembers(this.#state, change);
		if (typeof next === "string") return next;
		appendOwn(this.#state, { kind: "members", members: next }, membersBytes);
		return null;
	}

	/** Hands leadership to a voter that has the complete log (thesis 3.10). @returns whether the transfer has started */
	transfer(to: string): boolean {
		return transfer(this.#state, to);
	}

	/**
	 * Asks for permission to answer a read from the state machine. A later `ready` returns it (thesis 6.4).
	 * @param byLease relies on the lease, and so on the clocks of all servers (thesis 6.4.1)
	 */
	read(id: number, byLease: boolean, nowUs: number): void {
		this.#state.nowUs = nowUs;
		read(this.#state, id, byLease);
	}

	/** The state machine was saved after `index`: the entries up to there can be removed. */
	compact(index: number, data: Uint8Array): Snapshot {
		return compact(this.#state, index, data);
	}

	// --- output

	/** All work since the last call, or null. The caller must finish it before the next call. */
	ready(nowUs: number): Ready | null {
		const state = this.#state;
		state.nowUs = nowUs;
		state.leadership?.fill(state.outbox, state.commit, nowUs);
		const reads = [...state.permits, ...(state.leadership?.takeReads() ?? [])];
		const append = state.log.takeUnstable();
		const committed = state.log.slice(state.lastDelivered + 1, Math.min(state.commit, state.lastDelivered + applyMax));
		const { length } = state.outbox;
		if (
			!state.hardStateChanged &&
			state.installed === null &&
			append === null &&
			length + committed.length + reads.length === 0
		)
			return null;
		const ready: Ready = {
			hardState: state.hardStateChanged ? state.hardState : null,
			snapshot: state.installed,
			append,
			messages: state.outbox,
			committed,
			reads,
		};
		state.lastDelivered += committed.length;
		state.outbox = [];
		state.hardStateChanged = false;
		state.installed = null;
		state.permits = [];
		return ready;
	}
}
