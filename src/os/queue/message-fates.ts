/**
 * Follows each message of a queue until it has taken effect or is lost. An effect counts while the database holds it as
 * a committed change. The checks, the work, the narrator and the stories all read this. Pure.
 */
import type { Fact, NodeEvent } from "../../core/node-api.ts";
import { type FactValue, isFact } from "../../shared/fact.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import { type Change, CommittedChanges } from "../database/committed-changes.ts";
import type { Layout } from "../database/config.ts";
import { writeAcknowledged } from "../database/fact-names.ts";
import type { KeyEntry } from "../database/held-entries.ts";
import { effectKey, queueChanged, queueLoaded, workerStepped } from "./fact-names.ts";

/** A write that its worker has given up can still reach the database, so it gets this much time. */
const lateWriteUs = 2_000_000;

export interface TrackedMessage {
	readonly id: string;
	readonly queue: string;
	readonly number: number;
	/** As the queue believes. */
	isInQueue: boolean;
	isDead: boolean;
	/** The first known entry that has put it into its slot, and the entry that has removed it. */
	stored: KeyEntry | null;
	removal: KeyEntry | null;
	readonly workers: Set<string>;
	/** The worker that last sent its effect to the database. `sentUs` is null once that has answered. */
	saving: { readonly worker: string; sentUs: number | null } | null;
	/** The database has had its effect, or an entry for it. */
	hadEffect: boolean;
	/** For a message that has left its queue: the entry for its effect still waits for replicas. */
	isUncommitted: boolean;
}

/**
 * `dead`: it is a dead letter, and no worker is still at it. `returned`: a dead letter waits again.
 * `repeated`: it has taken effect once more.
 */
export type Fate = "appended" | "done" | "dead" | "returned" | "lost" | "repeated";
export type FateListener = (fate: Fate, message: TrackedMessage) => void;

const effectCounters = { isCounter: (key: string): boolean => key.startsWith(effectKey("")), firstCount: 0 };

export class MessageFates {
	static readonly facts = [queueChanged, queueLoaded, workerStepped, ...CommittedChanges.facts] as const;
	readonly #listener: FateListener;
	readonly #changes: CommittedChanges;
	/** These three are by the key of the effect. A producer can append a message again after it has taken effect. */
	readonly #owed = new Map<string, TrackedMessage>();
	readonly #done = new RecentMap<string, TrackedMessage>();
	readonly #lost = new RecentMap<string, TrackedMessage>();
	/** The owed messages that have left their queue, or are dead letters. */
	readonly #inDoubt = new Set<TrackedMessage>();
	/** A repeat is reported when its worker has the answer, or has stopped waiting for it. */
	readonly #repeats = new Set<TrackedMessage>();
	/** By queue. A change of a queue follows the acknowledgement of its entry at once. */
	readonly #latestWrites = new Map<string, { readonly entry: KeyEntry; readonly atUs: number }>();
	/** A paused database server executes the writes in its mailbox when it resumes. */
	readonly #pausedServers = new Set<string>();
	#resumedUs = 0;
	#nowUs = 0;
	#hasSpared = false;

	constructor(layout: Layout, listener: FateListener) {
		this.#listener = listener;
		this.#changes = new CommittedChanges(layout, effectCounters, {
			onCommit: (change) => this.#onEffect(change),
			onNewLog: () => this.#reviewEffects(),
		});
	}

	/** Whether a message that left its queue and its workers was spared by a stopped server, or by a lost removal. */
	get hasSpared(): boolean {
		return this.#hasSpared;
	}

	onFact(fact: Fact): void {
		this.#changes.onFact(fact);
		if (isFact(fact, writeAcknowledged)) this.#latestWrites.set(fact.node, { entry: fact.value, atUs: fact.atUs });
		else if (isFact(fact, queueChanged)) this.#onChange(fact.node, fact.value, fact.atUs);
		else if (isFact(fact, workerStepped)) this.#onStep(fact.node, fact.value, fact.atUs);
		else if (isFact(fact, queueLoaded)) this.#onLoad(fact.node, new Set(fact.value.ids));
		this.advanceTo(fact.atUs);
	}

	onNodeEvent(event: NodeEvent): void {
		this.#changes.onNodeEvent(event);
		if (event.kind === "crashed") {
			this.setPaused(event.node, false, this.#resumedUs);
			for (const { workers } of [...this.#owed.values(), ...this.#done.values()]) workers.delete(event.node);
		}
		this.advanceTo(event.atUs);
	}

	setPaused(node: string, isPaused: boolean, atUs: number): void {
		if (this.#changes.entries.shardOf(node) === undefined) return;
		if (isPaused) this.#pausedServers.add(node);
		else if (this.#pausedServers.delete(node)) this.#resumedUs = atUs;
	}

	advanceTo(nowUs: number): void {
		this.#nowUs = nowUs;
		for (const message of this.#repeats) if (!this.#isAwaitingAnswer(message)) this.#reportRepeat(message);
		for (const message of this.#inDoubt) this.#judge(message);
	}

	/** For the end of a run: the repeats whose worker still waits for the answer. */
	listUnreportedRepeats(): readonly TrackedMessage[] {
		return [...this.#repeats];
	}

	/**
	 * For the end of a run: the messages that the database has lost, although nobody has noticed it yet, and those whose
	 * effect it has still not committed.
	 */
	listUnnoticedLosses(): readonly TrackedMessage[] {
		const { entries } = this.#changes;
		const isGone = (message: TrackedMessage): boolean =>
			message.workers.size === 0 &&
			!this.#changes.heldOf(effectKey(message.id)).some((change) => entries.hasCopy(change)) &&
			!this.#isStillQueued(message);
		const owed = [...this.#owed.values()].filter((message) => !this.#mayTakeEffect(message));
		return [...owed, ...this.#done.values()].filter(isGone);
	}

	#isStillQueued({ isInQueue, stored, removal }: TrackedMessage): boolean {
		const { entries } = this.#changes;
		if (stored === null) return isInQueue;
		return entries.hasCopy(stored) && (isInQueue || (removal !== null && !entries.hasCopy(removal)));
	}

	#find(id: string): TrackedMessage | undefined {
		return this.#owed.get(effectKey(id)) ?? this.#done.get(effectKey(id));
	}

	#onChange(queue: string, { did, message: changed }: FactValue<typeof queueChanged>, atUs: number): void {
		if (changed === null || did === "expire") return;
		const { id, number, copies } = changed;
		const message =
			this.#find(id) ?? (did === "miss" || did === "remove" ? undefined : this.#add({ id, queue, number }));
		if (message === undefined) return;
		const write = this.#latestWrites.get(queue);
		this.#latestWrites.delete(queue);
		const entry = write?.atUs === atUs && did !== "miss" && did !== "find" ? write.entry : null;
		const isReturning = copies > 0 && (!message.isInQueue || did === "append" || did === "find");
		if (did !== "remove") message.stored = isReturning ? entry : (message.stored ?? entry);
		message.removal = did === "remove" ? entry : null;
		const isOwed = this.#owed.has(effectKey(id));
		if (did === "redrive" && isOwed) this.#listener("returned", message);
		message.isDead = did === "deadLetter";
		message.isInQueue = copies > 0;
		if (isOwed && (message.isDead || !message.isInQueue)) this.#inDoubt.add(message);
	}

	#add(identity: Pick<TrackedMessage, "id" | "queue" | "number">): TrackedMessage {
		const place = { isInQueue: true, isDead: false, stored: null, removal: null };
		const effect = { saving: null, hadEffect: false, isUncommitted: false };
		const message: TrackedMessage = { ...identity, ...place, ...effect, workers: new Set() };
		const key = effectKey(message.id);
		this.#lost.delete(key);
		this.#owed.set(key, message);
		this.#listener("appended", message);
		if (this.#changes.heldOf(key).length > 0) this.#markDone(message);
		return message;
	}

	#onLoad(queue: string, ids: ReadonlySet<string>): void {
		for (const message of [...this.#owed.values(), ...this.#done.values()]) {
			if (message.queue !== queue) continue;
			message.isInQueue = ids.has(message.id);
			message.removal = null;
			if (!message.isInQueue && this.#owed.has(effectKey(message.id))) this.#inDoubt.add(message);
		}
	}

	#onStep(worker: string, { id, queue, number, step }: FactValue<typeof workerStepped>, atUs: number): void {
		// A queue that restarts can deliver a message whose append it never published.
		const message = this.#find(id) ?? this.#lost.get(effectKey(id)) ?? this.#add({ id, queue, number });
		if (step === "received") message.workers.add(worker);
		else if (step === "saving") message.saving = { worker, sentUs: atUs };
		else if (step === "finished" || step === "failed") message.workers.delete(worker);
		if (step !== "saved" && step !== "skipped") return;
		message.hadEffect = true;
		if (message.saving?.worker === worker) message.saving.sentUs = null;
		else if (step === "saved" && this.#repeats.has(message)) this.#reportRepeat(message, worker);
	}

	#onEffect({ about: key, count }: Change): void {
		const message = this.#owed.get(key) ?? this.#done.get(key) ?? this.#lost.get(key);
		if (message === undefined) return;
		this.#markDone(message);
		if (count > 1) this.#repeats.add(message);
	}

	#markDone(message: TrackedMessage): void {
		const key = effectKey(message.id);
		if (!this.#owed.delete(key)) return;
		message.hadEffect = true;
		message.isUncommitted = false;
		this.#inDoubt.delete(message);
		this.#done.set(key, message);
		this.#listener("done", message);
	}

	#reviewEffects(): void {
		for (const [key, message] of this.#done) {
			if (this.#changes.heldOf(key).length > 0) continue;
			this.#done.delete(key);
			this.#owed.set(key, message);
		}
		for (const [key, message] of this.#owed) {
			if (this.#changes.heldOf(key).length > 0) this.#markDone(message);
			else if (!message.isInQueue) this.#inDoubt.add(message);
		}
	}

	#isAwaitingAnswer({ saving, workers }: TrackedMessage): boolean {
		return saving !== null && saving.sentUs !== null && workers.has(saving.worker);
	}

	#reportRepeat(message: TrackedMessage, worker?: string): void {
		this.#repeats.delete(message);
		this.#listener("repeated", worker === undefined ? message : { ...message, saving: { worker, sentUs: null } });
	}

	#judge(message: TrackedMessage): void {
		const key = effectKey(message.id);
		const isPending = this.#changes.isPending(key);
		message.isUncommitted = isPending;
		message.hadEffect ||= isPending;
		if (message.workers.size > 0 || isPending) return;
		if (!message.isInQueue && this.#changes.entries.hasDisklessPrimary) return;
		if (!message.isInQueue && (this.#mayTakeEffect(message) || this.#isUnseen(message) === "unknown")) return;
		this.#inDoubt.delete(message);
		if (message.isInQueue) {
			if (message.isDead) this.#listener("dead", message);
		} else if (this.#isStillStored(message)) this.#hasSpared = true;
		else {
			this.#owed.delete(key);
			this.#lost.set(key, message);
			this.#listener("lost", message);
		}
	}

	#mayTakeEffect(message: TrackedMessage): boolean {
		const { id, saving } = message;
		if (this.#changes.isInherited(effectKey(id))) return true;
		if (saving === null || saving.sentUs === null) return false;
		if (this.#nowUs < saving.sentUs + lateWriteUs) return true;
		const isInMailbox = this.#pausedServers.size > 0 || this.#nowUs < this.#resumedUs + lateWriteUs;
		const isUnseen = this.#isUnseen(message);
		this.#hasSpared ||= isInMailbox || isUnseen !== "no";
		return isInMailbox || isUnseen === "yes";
	}

	#isUnseen({ saving }: TrackedMessage): ReturnType<CommittedChanges["mayBeUnseen"]> {
		const sentUs = saving?.sentUs ?? null;
		return sentUs === null ? "no" : this.#changes.mayBeUnseen(sentUs, sentUs + lateWriteUs);
	}

	/** After a failover has lost its removal, the queue finds the message again when it next uses the slot. */
	#isStillStored({ stored, removal }: TrackedMessage): boolean {
		const { entries } = this.#changes;
		return stored !== null && removal !== null && entries.survives(stored) && !entries.survives(removal);
	}
}
