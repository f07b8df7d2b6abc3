/**
 * Types of Raft: the content of a log, the messages between servers, and the output of the pure core. All are plain
 * data, because messages and log records are encoded. Pure.
 *
 * @source Ongaro, Consensus: Bridging Theory and Practice (2014), called "the thesis" in these files; figure 3.1
 */
import type { PlainValue } from "../../shared/codec.ts";

/** Members of the cluster. Voters count for elections and commits, learners only receive the log (thesis 4.2.1). */
export type Members = {
	readonly voters: readonly string[];
	readonly learners: readonly string[];
	/**
	 * Generation of the disk with which a server was last added as a voter; if not listed: 1. With another disk its vote
	 * does not count.
	 */
	readonly disks?: { readonly [voter: string]: number };
	/** The learners that were voters until their disks were wiped. See readmission.ts. */
	readonly returning?: readonly string[];
};

export type EntryBody =
	/** Appended by every new leader, so that it can commit earlier entries (thesis 6.4, step 1). */
	| { readonly kind: "noop" }
	| { readonly kind: "command"; readonly command: PlainValue }
	| { readonly kind: "members"; readonly members: Members };

export type Entry = {
	readonly index: number;
	readonly term: number;
	readonly body: EntryBody;
	/** Encoded size of the command; used for the size of messages. */
	readonly bytes: number;
};

/** What a server must never lose (thesis figure 3.1, persistent state). */
export type HardState = {
	readonly term: number;
	readonly vote: string | null;
	/** Generation of the disk on which it first started. With another disk it may have voted without knowing it. */
	readonly disk: number;
};

/** The state machine after `index`; it replaces all entries up to there (thesis 5.1). */
export type Snapshot = {
	readonly index: number;
	readonly term: number;
	readonly members: Members;
	readonly data: Uint8Array;
};

type VoteRequest = { readonly term: number; readonly lastIndex: number; readonly lastTerm: number };
type VoteResponse = { readonly term: number; readonly granted: boolean };

/** `disk`: from the sender's hard state; if missing: 1. */
export type RaftMessage = {
	readonly disk?: number;
} /** Pre-vote: asks for a vote in a term that has not started (thesis 9.6). */ & (
	| ({ readonly kind: "preVote" } & VoteRequest)
	| ({ readonly kind: "preVoteReply" } & VoteResponse)
	/** RequestVote. `transfer`: the present leader asked for this election (thesis 3.10). */
	| ({ readonly kind: "vote"; readonly transfer: boolean } & VoteRequest)
	| ({ readonly kind: "voteReply" } & VoteResponse)
	/**
	 * AppendEntries; without entries it is a heartbeat. `round` is the number of the leader's broadcast; the reply
	 * repeats it.
	 */
	| {
			readonly kind: "append";
			readonly term: number;
			readonly round: number;
			readonly previousIndex: number;
			readonly previousTerm: number;
			readonly entries: readonly Entry[];
			readonly commit: number;
	  }
	/** The logs are equal up to `index`. */
	| {
			readonly kind: "appendReply";
			readonly term: number;
			readonly round: number;
			readonly ok: true;
			readonly index: number;
	  }
	/**
	 * There is no entry of the previous term at `refused`. `hintTerm`: the term there (0: no entry); `hintIndex`: the
	 * first index of that term.
	 */
	| {
			readonly kind: "appendReply";
			readonly term: number;
			readonly round: number;
			readonly ok: false;
			readonly refused: number;
			readonly hintIndex: number;
			readonly hintTerm: number;
	  }
	/** A piece of InstallSnapshot (thesis figure 5.3). */
	| {
			readonly kind: "snapshot";
			readonly term: number;
			readonly round: number;
			readonly index: number;
			readonly lastTerm: number;
			readonly members: Members;
			readonly offset: number;
			readonly data: Uint8Array;
			readonly done: boolean;
	  }
	/** Continue with `offset`. */
	| {
			readonly kind: "snapshotReply";
			readonly term: number;
			readonly round: number;
			readonly index: number;
			readonly offset: number;
	  }
	/** Start an election at once (thesis 3.10). */
	| { readonly kind: "timeoutNow"; readonly term: number }
);

export type RaftMessageKind = RaftMessage["kind"];
export type MessageOf<Kind extends RaftMessageKind> = Extract<RaftMessage, { readonly kind: Kind }>;

export const raftMessageKinds: readonly RaftMessageKind[] = [
	"preVote",
	"preVoteReply",
	"vote",
	"voteReply",
	"append",
	"appendReply",
	"snapshot",
	"snapshotReply",
	"timeoutNow",
];

export interface Envelope {
	readonly to: string;
	readonly message: RaftMessage;
}

export type Role = "follower" | "preCandidate" | "candidate" | "leader";

/**
 * Times are on the server's own clock. With `preVote`, `commitOldTerms` and `quorum` a lab can break rules on purpose.
 */
export interface RaftOptions {
	/** The shortest election timeout. Leases, stickiness and check-quorum depend only on this, never on the spread. */
	readonly electionUs: number;
	/** Each election timeout is longer by a random time below this (thesis 3.4). May be 0. */
	readonly electionSpreadUs: number;
	readonly heartbeatUs: number;
	/** Maximum assumed drift between two clocks; a lease is shorter by this ratio (thesis 6.4.1). */
	readonly driftBoundRatio: number;
	/** Maximum number of entries in a message. */
	readonly batchEntries: number;
	/** Off: a server that was disconnected disturbs the others when it returns. */
	readonly preVote: boolean;
	/** Off: a server helps to replace a leader that it still hears from (thesis 4.2.3). */
	readonly stickiness: boolean;
	/** Off: a leader without answers from a quorum does not step down (thesis 6.2). */
	readonly checkQuorum: boolean;
	/** On: entries of older terms are committed by counting copies (the error in thesis figure 3.7). */
	readonly commitOldTerms: boolean;
	/** Number of votes and copies that is enough; 0: a majority. */
	readonly quorum: number;
	/** On: a lab breaks rules on purpose (no sync, a wrong quorum), so the server does not assert them. */
	readonly unsafe: boolean;
	/** On: a server with a wiped disk gets its vote back without an operator. */
	readonly readmits?: boolean;
}

/** The stored state after a restart. */
export interface StoredState {
	readonly hardState: HardState;
	readonly snapshot: Snapshot;
	readonly entries: readonly Entry[];
}

/** Permission to answer a read as soon as the state machine has applied `index` (thesis 6.4, ReadIndex). */
export interface ReadPermit {
	readonly id: number;
	/** -1: this server can no longer answer; ask the leader. */
	readonly index: number;
}

/**
 * Work that the core returns. Order: persist and sync `hardState`, `snapshot` and `append`; send `messages`; apply
 * `snapshot` and `committed`; answer `reads`.
 */
export interface Ready {
	readonly hardState: HardState | null;
	/** Received from a leader; it replaces the whole log. */
	readonly snapshot: Snapshot | null;
	/** The log is cut after `after`, then these entries are appended. */
	readonly append: { readonly after: number; readonly entries: readonly Entry[] } | null;
	readonly messages: readonly Envelope[];
	readonly committed: readonly Entry[];
	readonly reads: readonly ReadPermit[];
}
