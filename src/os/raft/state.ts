/**
 * The state of a server (thesis figure 3.1) and its pending output. Only the rules change it. They are functions in
 * separate files, one for each section of the thesis: election.ts, replication.ts, member-change.ts, transfer.ts,
 * reads.ts, snapshots.ts, readmission.ts. Pure.
 *
 * @source thesis figure 3.1
 */
import { required } from "../../shared/errors.ts";
import type { Leadership } from "./leadership.ts";
import { RaftLog } from "./log.ts";
import { diskOf, Membership } from "./membership.ts";
import { majorityOf } from "./safety.ts";
import type {
	Envelope,
	HardState,
	RaftMessage,
	RaftOptions,
	ReadPermit,
	Role,
	Snapshot,
	StoredState,
} from "./types.ts";

export interface RaftDependencies {
	readonly self: string;
	readonly options: RaftOptions;
	readonly stored: StoredState;
	/** Uniform whole number, 0 <= result < below. */
	readonly random: (below: number) => number;
	readonly nowUs: number;
}

/** A snapshot that arrives in pieces. */
export interface Incoming {
	readonly index: number;
	readonly lastTerm: number;
	readonly pieces: Uint8Array[];
	bytes: number;
}

export class RaftState {
	readonly self: string;
	readonly options: RaftOptions;
	readonly #random: (below: number) => number;

	// Persistent on all servers: synced before a message depends on it (thesis 3.8).
	term: number;
	vote: string | null;
	readonly disk: number;
	readonly log: RaftLog;
	readonly membership: Membership;
	snapshot: Snapshot;

	// Volatile on all servers.
	role: Role = "follower";
	/** The leader of this term, if this server knows it. */
	leader: string | null = null;
	commit: number;
	nowUs: number;
	/** When it starts an election, unless a message from a leader arrives first. */
	electionUs = 0;
	/**
	 * Time of the last message from a leader. After a start it is the start time: the server may have acknowledged a
	 * heartbeat just before its crash, and a vote now could elect a second leader while the first one's lease lasts.
	 */
	heardUs: number;
	incoming: Incoming | null = null;

	// Volatile on candidates.
	votes = new Map<string, boolean>();

	// Volatile on leaders.
	leadership: Leadership | null = null;
	heartbeatUs = 0;
	transferee: string | null = null;
	transferUntilUs = 0;

	// Output of the next `ready`.
	outbox: Envelope[] = [];
	hardStateChanged = false;
	installed: Snapshot | null = null;
	/** Last index that was returned for applying. */
	lastDelivered: number;
	permits: ReadPermit[] = [];

	constructor({ self, options, stored, random, nowUs }: RaftDependencies) {
		this.self = self;
		this.options = options;
		this.#random = random;
		this.snapshot = stored.snapshot;
		this.log = new RaftLog(stored.snapshot, stored.entries);
		this.membership = new Membership(stored.snapshot, stored.entries);
		this.term = stored.hardState.term;
		this.vote = stored.hardState.vote;
		this.disk = stored.hardState.disk;
		this.commit = stored.snapshot.index;
		this.lastDelivered = stored.snapshot.index;
		this.nowUs = nowUs;
		this.heardUs = nowUs;
		this.resetElection();
	}

	/** For rules that only a leader applies. */
	get ownLeadership(): Leadership {
		return required(this.leadership, "the leader's state");
	}

	get hardState(): HardState {
		return { term: this.term, vote: this.vote, disk: this.disk };
	}

	/**
	 * Whether it may have voted on a disk that it lost. Then it has no vote until it is added as a voter with the present
	 * disk. Otherwise it could vote twice in a term, or help to elect a candidate that lacks entries which were committed
	 * with its copy.
	 */
	get hasLostDisk(): boolean {
		return diskOf(this.membership.members, this.self) !== this.disk;
	}

	/** Number of voters that is enough. */
	get quorum(): number {
		return this.options.quorum === 0 ? majorityOf(this.membership.members.voters.length) : this.options.quorum;
	}

	/**
	 * Whether an entry of its own term is committed. Only then does a leader know which earlier entries are committed
	 * (thesis 6.4). Before that its commit index can be behind its predecessor's, and a read could miss an acknowledged
	 * write.
	 */
	get hasCommittedInTerm(): boolean {
		return this.log.termAt(this.commit) === this.term;
	}

	send(to: string, message: RaftMessage): void {
		this.outbox.push({ to, message: this.disk === 1 ? message : { ...message, disk: this.disk } });
	}

	/** Random, so that split votes are rare and do not repeat (thesis 3.4). */
	resetElection(): void {
		const { electionUs, electionSpreadUs } = this.options;
		this.electionUs = this.nowUs + electionUs + (electionSpreadUs === 0 ? 0 : this.#random(electionSpreadUs));
	}

	/** Terms only increase, and each one has its own vote (thesis 3.3). */
	setTerm(term: number): void {
		if (term === this.term) return;
		this.term = term;
		this.vote = null;
		this.hardStateChanged = true;
	}

	setVote(vote: string): void {
		if (this.vote === vote) return;
		this.vote = vote;
		this.hardStateChanged = true;
	}

	/** Becomes a follower of `leader`, if it is known (thesis 3.3). */
	follow(term: number, leader: string | null): void {
		this.setTerm(term);
		if (this.leadership !== null) {
			this.permits.push(...this.leadership.abandonReads());
			this.leadership = null;
			this.transferee = null;
			this.resetElection();
		}
		this.role = "follower";
		this.leader = leader;
	}

	/** Everything up to `index` is committed. */
	commitTo(index: number): void {
		this.commit = Math.max(this.commit, index);
	}
}
