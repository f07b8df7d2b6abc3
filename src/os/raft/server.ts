/**
 * A Raft server on a node. It passes messages and the time to the pure core (raft.ts) and does the work that the core
 * returns, in this order: disk, network, state machine.
 *
 * Must not know: what the state machine does, who its clients are.
 */

import type {
	Alarm,
	Drive,
	Inspection,
	Message,
	NodeContext,
	PlainValue,
	Service,
	Signal,
	Task,
} from "../../core/node-api.ts";
import { decode, encode } from "../../shared/codec.ts";
import { required } from "../../shared/errors.ts";
import type { RaftConfig } from "./config.ts";
import {
	entriesAppended,
	entriesCommitted,
	followersProgress,
	leaderElected,
	leaderSilent,
	logRecovered,
	serverState,
	snapshotInstalled,
} from "./fact-names.ts";
import { Journal } from "./journal.ts";
import { LogFacts } from "./log-facts.ts";
import type { MemberChange } from "./membership.ts";
import { Raft } from "./raft.ts";
import { type SessionAnswer, type SessionCommand, SessionMachine, type StateMachine } from "./sessions.ts";
import {
	type Entry,
	type RaftMessage,
	type Ready,
	type Role,
	raftMessageKinds,
	type Snapshot,
	type StoredState,
} from "./types.ts";
import { silenceTimer, ViewFacts } from "./view-facts.ts";

export const clockTimer = "raft.clock";
const termMeasure = "raft.term";
/** Asks a server for the generation of its disk before it becomes a voter. Body: null. Answer: the generation. */
export const diskMessage = "raft.disk";
/** CPU time of a message between servers, or of a timer. */
const handlerCpuUs = 20;

export const raftNames: readonly string[] = [
	...raftMessageKinds.map((kind) => `raft.${kind}`),
	clockTimer,
	termMeasure,
	diskMessage,
	silenceTimer,
	leaderElected,
	logRecovered,
	entriesAppended,
	snapshotInstalled,
	entriesCommitted,
	serverState,
	followersProgress,
	leaderSilent,
];

/**
 * Result of a command or a read. `notLeader`: try `leader`, if it is known. `unknown`: the command may still take
 * effect.
 */
export type Execution<Value> =
	| { readonly kind: "done"; readonly value: Value }
	| { readonly kind: "notLeader"; readonly leader: string | null }
	| { readonly kind: "unknown" };

interface Waiter {
	readonly term: number;
	readonly outcome: Signal<Execution<SessionAnswer>>;
}

/** Content of a snapshot: the state, and the chain value (see log-facts.ts). */
type SnapshotData = { readonly state: PlainValue; readonly chain: number };

export class RaftServer {
	readonly #ctx: NodeContext;
	readonly #config: RaftConfig;
	readonly #machine: SessionMachine;
	readonly #journal: Journal;
	readonly #drive: Drive;
	readonly #logFacts: LogFacts;
	readonly #viewFacts: ViewFacts;
	readonly #clock: Alarm;
	readonly #waiters = new Map<number, Waiter>();
	readonly #readers = new Map<number, Signal<Execution<null>>>();
	/** Granted reads that wait until their index is applied. */
	#granted: { readonly id: number; readonly index: number }[] = [];
	#reads = 0;
	#raft: Raft | null = null;
	#applied = 0;
	#role: Role = "follower";
	#term = 0;
	/** One flush at a time: the next one starts when everything of this one is synced. */
	#flushing: Signal<null> | null = null;
	#isFlushQueued = false;
	#isTickQueued = false;
	/** Of the drive, when the journal last had the complete state. */
	#diskGeneration: number;

	constructor(ctx: NodeContext, config: RaftConfig, machine: StateMachine) {
		const drive = ctx.drives[0];
		if (drive === undefined) throw new Error("raft needs a drive to store its votes");
		this.#ctx = ctx;
		this.#config = config;
		this.#machine = new SessionMachine(machine);
		this.#drive = drive;
		this.#diskGeneration = drive.generation;
		this.#journal = new Journal(drive, config.sync);
		this.#logFacts = new LogFacts(ctx);
		this.#viewFacts = new ViewFacts(ctx, config.options);
		this.#clock = ctx.alarm(clockTimer, () => this.#tick());
	}

	/** Handlers of the messages between servers. */
	handlers(): Exclude<Service["on"], undefined> {
		const handle = (message: Message<RaftMessage>): Task | undefined => this.#runOnCpu(() => this.#receive(message));
		return {
			...Object.fromEntries(raftMessageKinds.map((kind) => [`raft.${kind}`, handle])),
			[diskMessage]: (message: Message): void => {
				if (this.#raft !== null) this.#ctx.reply(message, this.#raft.hardState.disk);
			},
		};
	}

	#receive({ from, body }: Message<RaftMessage>): Task | undefined {
		const raft = this.#raft;
		// Still starting. The sender will repeat the message.
		if (raft === null) return undefined;
		raft.step(from, body, this.#ctx.monoUs());
		return this.#flush();
	}

	/**
	 * Messages and timers wait for the processor like all other work, so an overloaded leader loses its role. If a core
	 * is free they take no time, because their work is too short to matter.
	 */
	#runOnCpu(handler: () => Task | undefined): Task | undefined {
		const { busy, waiting, cores } = this.#ctx.cpu();
		return waiting === 0 && busy < cores ? handler() : this.#runAfterQueue(handler);
	}

	*#runAfterQueue(handler: () => Task | undefined): Task {
		yield* this.#ctx.compute(handlerCpuUs);
		const task = handler();
		if (task !== undefined) yield* task;
	}

	/** @param voters the first members, if this server starts for the first time */
	*boot(voters: readonly string[]): Task {
		const stored = (yield* this.#journal.load()) ?? this.#initialState(voters);
		yield* this.#journal.checkpoint(stored);
		this.#restore(stored.snapshot);
		this.#logFacts.recovered({ index: stored.snapshot.index, chain: this.#chainIn(stored.snapshot) }, stored.entries);
		const { random } = this.#ctx;
		this.#raft = new Raft({
			self: this.#ctx.self.name,
			options: this.#config.options,
			stored,
			random: (below) => random.below(below),
			nowUs: this.#ctx.monoUs(),
		});
		const remedy = this.#config.options.readmits
			? "the leader has readmitted it"
			: "it is removed and added as a voter again";
		if (this.#raft.hasLostDisk) this.#ctx.log(`The disk was wiped. This server has no vote until ${remedy}.`, "warn");
		yield* this.#flush();
	}

	get role(): Role {
		return this.#role;
	}

	get leader(): string | null {
		return this.#raft?.leader ?? null;
	}

	/** Applies a command once on every server. */
	*execute(command: SessionCommand): Task<Execution<SessionAnswer>> {
		const position = this.#raft?.propose(command, encode(command).length) ?? null;
		if (position === null) return { kind: "notLeader", leader: this.leader };
		const outcome = this.#ctx.signal<Execution<SessionAnswer>>();
		this.#waiters.set(position.index, { term: position.term, outcome });
		yield* this.#flush();
		return yield* outcome.wait();
	}

	/** Returns when the state machine contains everything that was acknowledged to any client before the call. */
	*readBarrier(): Task<Execution<null>> {
		if (this.#raft === null) return { kind: "notLeader", leader: null };
		if (this.#config.reads === "unchecked" && this.#role === "leader") return { kind: "done", value: null };
		const id = ++this.#reads;
		const permit = this.#ctx.signal<Execution<null>>();
		this.#readers.set(id, permit);
		this.#raft.read(id, this.#config.reads === "lease", this.#ctx.monoUs());
		yield* this.#flush();
		return yield* permit.wait();
	}

	/** @returns the reason why this is not possible, or null: the change is in the log */
	*changeMembers({ kind, node }: Pick<MemberChange, "kind" | "node">): Task<string | null> {
		const disk = kind === "voter" ? yield* this.#diskOf(node) : 1;
		if (disk === null) return `${node} does not answer; start it first`;
		const refusal =
			this.#raft === null ? "this server is still starting" : this.#raft.changeMembers({ kind, node, disk });
		yield* this.#flush();
		return refusal;
	}

	*#diskOf(node: string): Task<number | null> {
		const answer = yield* this.#ctx.call<number>(node, diskMessage, null, {
			timeoutUs: 2 * this.#config.options.electionUs,
		});
		return answer.ok ? answer.body : null;
	}

	*transfer(to: string): Task<boolean> {
		const hasStarted = this.#raft?.transfer(to) ?? false;
		yield* this.#flush();
		return hasStarted;
	}

	// --- the loop

	#tick(): Task | undefined {
		if (this.#isTickQueued) return undefined;
		this.#isTickQueued = true;
		return this.#runOnCpu(() => {
			this.#isTickQueued = false;
			this.#raft?.tick(this.#ctx.monoUs());
			return this.#raft === null ? undefined : this.#flush();
		});
	}

	/** Does the work that the core returns, until there is none left. */
	*#flush(): Task {
		if (this.#flushing !== null) {
			// A waiting flush also does the work of all later calls.
			if (this.#isFlushQueued) return;
			this.#isFlushQueued = true;
			yield* this.#flushing.wait();
			this.#isFlushQueued = false;
		}
		const raft = this.#raft;
		if (raft === null) return;
		const done = this.#ctx.signal<null>();
		this.#flushing = done;
		for (let ready = raft.ready(this.#ctx.monoUs()); ready !== null; ready = raft.ready(this.#ctx.monoUs()))
			yield* this.#processReady(raft, ready);
		this.#flushing = null;
		done.fire(null);
		this.#setClock(raft);
		this.#viewFacts.show(raft);
	}

	*#processReady(raft: Raft, ready: Ready): Task {
		yield* this.#persist(raft, ready);
		for (const { to, message } of ready.messages) this.#ctx.send(to, `raft.${message.kind}`, message);
		this.#noteRole(raft);
		this.#apply(raft, ready);
		this.#grant(ready);
		if (this.#needsCheckpoint(raft)) yield* this.#compact(raft);
	}

	#needsCheckpoint({ log }: Raft): boolean {
		// A server that is wiped while it runs has forgotten nothing. Unless it saves its memory, a crash at any later time
		// takes its vote, and two such servers would look healthy until one power cut ends the cluster.
		const isWiped = this.#config.options.readmits && this.#drive.generation !== this.#diskGeneration;
		if (isWiped) return this.#applied >= log.snapshotIndex;
		return log.lastIndex - log.snapshotIndex >= this.#config.compactEntries && this.#applied > log.snapshotIndex;
	}

	/**
	 * This must happen before any message is sent (thesis 3.8). A server that lost its vote in a crash could vote again
	 * in the same term. If it lost an acknowledged entry, a committed entry could be left on a minority, and be missing
	 * from the next leader.
	 */
	*#persist(raft: Raft, { hardState, snapshot, append }: Ready): Task {
		if (snapshot !== null) {
			yield* this.#journal.checkpoint({ hardState: raft.hardState, snapshot, entries: append?.entries ?? [] });
			this.#restore(snapshot);
			this.#logFacts.installed({ index: snapshot.index, chain: this.#chainIn(snapshot) });
		} else yield* this.#journal.save({ hardState, append });
		if (append !== null) this.#logFacts.appended(append.after, append.entries);
	}

	#apply(raft: Raft, { committed }: Ready): void {
		if (committed.length === 0) return;
		for (const entry of committed) this.#applyOne(entry);
		this.#logFacts.committed(this.#applied, raft.term);
	}

	#applyOne({ index, term, body }: Entry): void {
		this.#applied = index;
		const answer = body.kind === "command" ? this.#machine.apply(index, body.command as SessionCommand) : null;
		const waiter = this.#waiters.get(index);
		if (waiter === undefined) return;
		this.#waiters.delete(index);
		// Another leader may have put its own entry at this index. Its answer would acknowledge a command that never ran.
		waiter.outcome.fire(
			answer !== null && waiter.term === term ? { kind: "done", value: answer } : { kind: "unknown" },
		);
	}

	#grant({ reads }: Ready): void {
		for (const { id, index } of reads) {
			if (index < 0) this.#answerRead(id, { kind: "notLeader", leader: this.leader });
			else this.#granted.push({ id, index });
		}
		// A read waits until its index is applied; before that, the state machine can lack an acknowledged write.
		if (this.#granted.length === 0) return;
		for (const { id, index } of this.#granted)
			if (index <= this.#applied) this.#answerRead(id, { kind: "done", value: null });
		this.#granted = this.#granted.filter(({ index }) => index > this.#applied);
	}

	#answerRead(id: number, outcome: Execution<null>): void {
		required(this.#readers.get(id), "the reader of a permit").fire(outcome);
		this.#readers.delete(id);
	}

	*#compact(raft: Raft): Task {
		this.#diskGeneration = this.#drive.generation;
		const data: SnapshotData = { state: this.#machine.save(), chain: this.#logFacts.chainAt(this.#applied) };
		const snapshot = raft.compact(this.#applied, encode(data));
		this.#logFacts.compacted(snapshot.index);
		yield* this.#journal.checkpoint({
			hardState: raft.hardState,
			snapshot,
			entries: raft.log.slice(snapshot.index + 1, raft.log.lastIndex),
		});
	}

	/**
	 * Publishes a new role or term. A server that is no longer the leader tells its clients that the result is unknown.
	 */
	#noteRole(raft: Raft): void {
		if (raft.term !== this.#term) this.#ctx.measure(termMeasure, raft.term);
		const hasChanged = raft.role !== this.#role || raft.term !== this.#term;
		this.#role = raft.role;
		this.#term = raft.term;
		if (!hasChanged) return;
		this.#ctx.log(`${raft.role} in term ${raft.term}`, raft.role === "leader" ? "info" : "debug");
		if (raft.role === "leader") this.#logFacts.leads(raft.term);
		for (const { term, outcome } of this.#waiters.values())
			if (raft.role !== "leader" || term !== raft.term) outcome.fire({ kind: "unknown" });
		if (raft.role !== "leader") this.#waiters.clear();
	}

	#setClock(raft: Raft): void {
		if (raft.wakeUs === Number.POSITIVE_INFINITY) this.#clock.stop();
		else this.#clock.set(Math.max(0, raft.wakeUs - this.#ctx.monoUs()));
	}

	// --- state machine and snapshots

	/** The state of a server whose disk is empty. */
	#initialState(voters: readonly string[]): StoredState {
		const members = { voters: [...voters].sort(), learners: [] };
		const data: SnapshotData = { state: this.#machine.save(), chain: 0 };
		return {
			hardState: { term: 0, vote: null, disk: this.#drive.generation },
			snapshot: { index: 0, term: 0, members, data: encode(data) },
			entries: [],
		};
	}

	#restore(snapshot: Snapshot): void {
		this.#machine.restore((decode(snapshot.data) as SnapshotData).state);
		this.#applied = snapshot.index;
	}

	#chainIn(snapshot: Snapshot): number {
		return (decode(snapshot.data) as SnapshotData).chain;
	}

	inspect(): Inspection {
		const raft = this.#raft;
		if (raft === null) return { role: "starting" };
		const { log, commit, members, term, vote, leader, role } = raft;
		const recent = log
			.slice(Math.max(log.snapshotIndex + 1, log.lastIndex - 30), log.lastIndex)
			.map(({ index, term: entryTerm }) => [index, entryTerm]);
		return {
			role,
			term,
			vote,
			leader,
			commit,
			applied: this.#applied,
			lastIndex: log.lastIndex,
			snapshotIndex: log.snapshotIndex,
			members,
			quorum: raft.quorum,
			hasLostDisk: raft.hasLostDisk,
			sessions: this.#machine.size,
			followers: raft.progress().map(({ node, match, next }) => ({ node, match, next })),
			recent,
		};
	}
}
