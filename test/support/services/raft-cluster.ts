/**
 * A cluster of pure Raft cores without a kernel: the test controls message delivery and time. Storage is perfect: a
 * restarted server has everything that `ready` asked to persist.
 */
import type { MemberChange } from "../../../src/os/raft/membership.ts";
import { Raft } from "../../../src/os/raft/raft.ts";
import type {
	Entry,
	Envelope,
	HardState,
	RaftMessage,
	RaftOptions,
	Ready,
	Snapshot,
	StoredState,
} from "../../../src/os/raft/types.ts";

const defaultOptions: RaftOptions = {
	electionUs: 100,
	electionSpreadUs: 100,
	heartbeatUs: 20,
	driftBoundRatio: 0.1,
	batchEntries: 256,
	preVote: true,
	stickiness: true,
	checkQuorum: true,
	commitOldTerms: false,
	quorum: 0,
	unsafe: false,
};

export interface RoutedMessage extends Envelope {
	readonly from: string;
}

export interface CoreServer {
	raft: Raft;
	up: boolean;
	stored: StoredState;
	/** Applied commands, oldest first, including those in a snapshot. */
	applied: string[];
	appliedIndex: number;
}

function entryText({ body }: Entry): string {
	return body.kind === "command" ? String(body.command) : body.kind;
}

const encodeSnapshot = (lines: readonly string[]): Uint8Array =>
	Uint8Array.from([...lines.join("\n")].map((character) => character.charCodeAt(0)));
const decodeSnapshot = (data: Uint8Array): string[] =>
	data.length === 0
		? []
		: Array.from(data, (byte) => String.fromCharCode(byte))
				.join("")
				.split("\n");

export class RaftCluster {
	readonly servers = new Map<string, CoreServer>();
	inFlight: RoutedMessage[] = [];
	nowUs = 0;
	readonly options: RaftOptions;
	/** Receives every `Ready`, for scenario scripts and invariant checks. */
	onReady: (server: string, ready: Ready) => void = () => undefined;
	readonly #random: (below: number) => number;
	readonly #initialSnapshot: Snapshot;

	/**
	 * @param voters the initial voters; all servers by default
	 * @param logs initial log of each server, as a list of entry terms
	 */
	constructor(
		names: readonly string[],
		options: Partial<RaftOptions> = {},
		random: (below: number) => number = () => 0,
		voters: readonly string[] = names,
		logs: { readonly [name: string]: readonly number[] } = {},
	) {
		this.options = { ...defaultOptions, ...options };
		this.#random = random;
		this.#initialSnapshot = {
			index: 0,
			term: 0,
			members: { voters: [...voters], learners: [] },
			data: new Uint8Array(0),
		};
		for (const name of names) {
			const entries = (logs[name] ?? []).map(
				(term, i): Entry => ({ index: i + 1, term, body: { kind: "command", command: `${i + 1}@${term}` }, bytes: 1 }),
			);
			this.#start(name, {
				hardState: { term: entries.at(-1)?.term ?? 0, vote: null, disk: 1 },
				snapshot: this.#initialSnapshot,
				entries,
			});
		}
	}

	/** Creates a cluster whose first server is the leader, with no messages in flight. */
	static withLeader(
		names: readonly string[],
		options: Partial<RaftOptions> = {},
		voters: readonly string[] = names,
	): RaftCluster {
		const cluster = new RaftCluster(names, options, () => 0, voters);
		cluster.nowUs = 100;
		cluster.timeOut(names[0] as string);
		cluster.deliverAll();
		return cluster;
	}

	server(name: string): CoreServer {
		const server = this.servers.get(name);
		if (server === undefined) throw new Error(`no server ${name}`);
		return server;
	}

	#start(name: string, stored: StoredState): void {
		const raft = new Raft({ self: name, options: this.options, stored, random: this.#random, nowUs: this.nowUs });
		this.servers.set(name, {
			raft,
			up: true,
			stored,
			applied: decodeSnapshot(stored.snapshot.data),
			appliedIndex: stored.snapshot.index,
		});
	}

	/** Processes a server's pending `Ready` outputs: persists, applies and queues messages. */
	flush(name: string): void {
		const server = this.server(name);
		for (let ready = server.raft.ready(this.nowUs); ready !== null; ready = server.raft.ready(this.nowUs)) {
			this.#persist(server, ready);
			if (ready.snapshot !== null) {
				server.applied = decodeSnapshot(ready.snapshot.data);
				server.appliedIndex = ready.snapshot.index;
			}
			for (const entry of ready.committed) {
				if (entry.body.kind === "command") server.applied.push(entryText(entry));
				server.appliedIndex = entry.index;
			}
			this.inFlight.push(...ready.messages.map((envelope) => ({ from: name, ...envelope })));
			this.onReady(name, ready);
		}
	}

	#persist(server: CoreServer, { hardState, snapshot, append }: Ready): void {
		let stored: { hardState: HardState; snapshot: Snapshot; entries: readonly Entry[] } = { ...server.stored };
		if (hardState !== null) stored.hardState = hardState;
		if (snapshot !== null) stored = { ...stored, snapshot, entries: [] };
		if (append !== null)
			stored.entries = [...stored.entries.filter(({ index }) => index <= append.after), ...append.entries];
		server.stored = stored;
	}

	/** Advances the clock to the server's next timeout and ticks the server. Time never goes back. */
	timeOut(name: string): void {
		const { raft } = this.server(name);
		this.nowUs = Math.max(this.nowUs, Math.min(raft.wakeUs, this.nowUs + 10 * this.options.electionUs));
		raft.tick(this.nowUs);
		this.flush(name);
	}

	deliver(envelope: RoutedMessage): void {
		const server = this.server(envelope.to);
		if (!server.up) return;
		server.raft.step(envelope.from, structuredClone(envelope.message) as RaftMessage, this.nowUs);
		this.flush(envelope.to);
	}

	/**
	 * Delivers messages, including those sent in response, until none are left. Drops those that `shouldDeliver` rejects.
	 */
	deliverAll(shouldDeliver: (envelope: RoutedMessage) => boolean = () => true): void {
		for (let count = 0; this.inFlight.length > 0; count++) {
			if (count > 10_000) throw new Error("message delivery does not terminate");
			const envelope = this.inFlight.shift() as RoutedMessage;
			if (shouldDeliver(envelope)) this.deliver(envelope);
		}
	}

	/** Delivers the messages in flight from one server to another. */
	deliverBetween(from: string, to: string): void {
		const selected = this.inFlight.filter((envelope) => envelope.from === from && envelope.to === to);
		this.inFlight = this.inFlight.filter((envelope) => !selected.includes(envelope));
		for (const envelope of selected) this.deliver(envelope);
	}

	/** Runs elections until the server wins, exchanging messages only with `voters`. Other messages stay in flight. */
	elect(name: string, voters: readonly string[] = [...this.servers.keys()].filter((other) => other !== name)): void {
		for (let attempt = 0; this.server(name).raft.role !== "leader"; attempt++) {
			if (attempt > 10) throw new Error(`${name} is not elected`);
			this.nowUs += 2 * this.options.electionUs;
			this.timeOut(name);
			// First the pre-vote, then the vote.
			for (let round = 0; round < 2 && this.server(name).raft.role !== "leader"; round++) {
				for (const voter of voters) this.deliverBetween(name, voter);
				for (const voter of voters) this.deliverBetween(voter, name);
			}
		}
	}

	/** Delivers all messages among these servers and drops the rest. */
	deliverAmong(names: readonly string[]): void {
		this.deliverAll(({ from, to }) => names.includes(from) && names.includes(to));
	}

	/** Whether two servers have different committed entries at an index. */
	hasConflictingCommits(a: string, b: string): boolean {
		const raftA = this.server(a).raft;
		const raftB = this.server(b).raft;
		for (let index = Math.min(raftA.commit, raftB.commit); index > 0; index--)
			if (raftA.log.termAt(index) !== raftB.log.termAt(index)) return true;
		return false;
	}

	leaders(): string[] {
		return [...this.servers].flatMap(([name, { raft, up }]) => (up && raft.role === "leader" ? [name] : []));
	}

	propose(name: string, text: string): boolean {
		const position = this.server(name).raft.propose(text, text.length);
		this.flush(name);
		return position !== null;
	}

	/** Proposes a membership change. @returns the rejection reason, or null if accepted */
	change(name: string, change: MemberChange): string | null {
		const rejection = this.server(name).raft.changeMembers(change);
		this.flush(name);
		return rejection;
	}

	crash(name: string): void {
		this.server(name).up = false;
	}

	restart(name: string): void {
		this.#start(name, this.server(name).stored);
	}

	/** Restarts the server with a new, empty disk. */
	wipe(name: string): void {
		const { disk } = this.server(name).stored.hardState;
		this.#start(name, {
			hardState: { term: 0, vote: null, disk: disk + 1 },
			snapshot: this.#initialSnapshot,
			entries: [],
		});
	}

	/** Makes a snapshot of all applied entries. */
	compact(name: string): void {
		const server = this.server(name);
		const snapshot = server.raft.compact(server.appliedIndex, encodeSnapshot(server.applied));
		server.stored = {
			...server.stored,
			snapshot,
			entries: server.stored.entries.filter(({ index }) => index > snapshot.index),
		};
	}

	/** Formats a log as `term:command` items, after `[..N]` if there is a snapshot up to index N. */
	formatLog(name: string): string {
		const { log } = this.server(name).raft;
		const base = log.snapshotIndex > 0 ? [`[..${log.snapshotIndex}]`] : [];
		return [
			...base,
			...log.slice(log.snapshotIndex + 1, log.lastIndex).map((entry) => `${entry.term}:${entryText(entry)}`),
		].join(" ");
	}
}
