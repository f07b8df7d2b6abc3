/**
 * Follows each message of a queue until it has taken effect or is lost. An effect counts while the database holds it as
 * a committed change. The checks, the work, the narrator and the stories all read this. Pure.
 */
import type { DiskEvent, Fact, NodeEvent } from "../../core/node-api.ts";
import { type FactValue, isFact } from "../../shared/fact.ts";
import { type Change, CommittedChanges } from "../database/committed-changes.ts";
import type { Layout } from "../database/config.ts";
import { writeAcknowledged } from "../database/fact-names.ts";
import type { KeyEntry } from "../database/held-entries.ts";
import { effectKey, queueChanged, queueLoaded, workerStepped } from "./fact-names.ts";
import { isOutstanding, type MessageIdentity, type TrackedMessage, TrackedMessages } from "./tracked-messages.ts";

/** A write that its worker has given up can still reach the database, so it gets this much time. */
const lateWriteUs = 2_000_000;

/**
 * Whether a write of a message's effect can still reach the database, or be there without a fact.
 * - `expected`: it was sent within `lateWriteUs`, or a new primary has inherited its entry.
 * - `stalled`: it is overdue, but a server was paused, or has restarted with an entry that it never published.
 * - `unknown`: it is overdue, and the primary that may have it is down.
 */
type LateWrite = "none" | "expected" | "stalled" | "unknown";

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
	readonly #messages = new TrackedMessages();
	/** A repeat is reported when its worker has the answer, or has stopped waiting for it, in any state. */
	readonly #repeats = new Set<TrackedMessage>();
	/** By queue. A change of a queue follows the acknowledgement of its entry at once. */
	readonly #latestWrites = new Map<string, { readonly entry: KeyEntry; readonly atUs: number }>();
	/** A paused database server executes the writes in its mailbox when it resumes. */
	readonly #pausedServers = new Set<string>();
	#resumedUs = 0;
	#nowUs = 0;

	constructor(layout: Layout, listener: FateListener) {
		this.#listener = listener;
		this.#changes = new CommittedChanges(layout, effectCounters, {
			onCommit: (change) => this.#onEffect(change),
			onNewLog: () => this.#reviewEffects(),
		});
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
			for (const { workers } of [...this.#messages.outstanding, ...this.#messages.done]) workers.delete(event.node);
		}
		this.advanceTo(event.atUs);
	}

	onDiskEvent(event: DiskEvent): void {
		this.#changes.onDiskEvent(event);
	}

	setPaused(node: string, isPaused: boolean, atUs: number): void {
		if (this.#changes.entries.shardOf(node) === undefined) return;
		if (isPaused) this.#pausedServers.add(node);
		else if (this.#pausedServers.delete(node)) this.#resumedUs = atUs;
	}

	advanceTo(nowUs: number): void {
		this.#nowUs = nowUs;
		for (const message of this.#repeats) if (!this.#isAwaitingAnswer(message)) this.#reportRepeat(message);
		for (const message of this.#messages.inDoubt) this.#judge(message);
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
		const mayTakeEffect = (message: TrackedMessage): boolean =>
			["expected", "stalled"].includes(this.#lateWriteOf(message));
		const owed = [...this.#messages.outstanding].filter((message) => !mayTakeEffect(message));
		return [...owed, ...this.#messages.done].filter(isGone);
	}

	#isStillQueued({ isInQueue, stored, removal }: TrackedMessage): boolean {
		const { entries } = this.#changes;
		if (stored === null) return isInQueue;
		return entries.hasCopy(stored) && (isInQueue || (removal !== null && !entries.hasCopy(removal)));
	}

	#onChange(queue: string, { did, message: changed }: FactValue<typeof queueChanged>, atUs: number): void {
		if (changed === null || did === "expire") return;
		const { id, number, copies } = changed;
		const known = this.#messages.find(effectKey(id));
		const isNew = known === undefined || known.state === "lost";
		if (isNew && (did === "miss" || did === "remove")) return;
		const message = isNew ? this.#add({ id, queue, number }) : known;
		const write = this.#latestWrites.get(queue);
		this.#latestWrites.delete(queue);
		const entry = write?.atUs === atUs && did !== "miss" && did !== "find" ? write.entry : null;
		const isReturning = copies > 0 && (!message.isInQueue || did === "append" || did === "find");
		if (did !== "remove") message.stored = isReturning ? entry : (message.stored ?? entry);
		message.removal = did === "remove" ? entry : null;
		if (did === "redrive" && isOutstanding(message)) this.#listener("returned", message);
		message.isDead = did === "deadLetter";
		message.isInQueue = copies > 0;
		if (message.isDead || !message.isInQueue) this.#doubt(message);
	}

	#add(identity: MessageIdentity): TrackedMessage {
		const message = this.#messages.add(identity);
		this.#listener("appended", message);
		if (this.#hasCommittedEffect(message)) this.#markDone(message);
		return message;
	}

	#hasCommittedEffect({ id }: TrackedMessage): boolean {
		return this.#changes.heldOf(effectKey(id)).length > 0;
	}

	#doubt(message: TrackedMessage): void {
		if (message.state === "owed") this.#messages.moveTo(message, "inDoubt");
	}

	#onLoad(queue: string, ids: ReadonlySet<string>): void {
		for (const message of [...this.#messages.outstanding, ...this.#messages.done]) {
			if (message.queue !== queue) continue;
			message.isInQueue = ids.has(message.id);
			message.removal = null;
			if (!message.isInQueue) this.#doubt(message);
		}
	}

	#onStep(worker: string, { id, queue, number, step }: FactValue<typeof workerStepped>, atUs: number): void {
		// A queue that restarts can deliver a message whose append it never published.
		const message = this.#messages.find(effectKey(id)) ?? this.#add({ id, queue, number });
		if (step === "received") message.workers.add(worker);
		else if (step === "saving") message.saving = { worker, sentUs: atUs };
		else if (step === "finished" || step === "failed") message.workers.delete(worker);
		if (step !== "saved" && step !== "skipped") return;
		message.hadEffect = true;
		if (message.saving?.worker === worker) message.saving.sentUs = null;
		else if (step === "saved" && this.#repeats.has(message)) this.#reportRepeat(message, worker);
	}

	#onEffect({ about: key, count }: Change): void {
		const message = this.#messages.find(key);
		if (message === undefined) return;
		this.#markDone(message);
		if (count > 1) this.#repeats.add(message);
	}

	#markDone(message: TrackedMessage): void {
		if (!isOutstanding(message)) return;
		message.hadEffect = true;
		this.#messages.moveTo(message, "done");
		this.#listener("done", message);
	}

	#reviewEffects(): void {
		for (const message of this.#messages.done)
			if (!this.#hasCommittedEffect(message)) this.#messages.moveTo(message, "owed");
		for (const message of this.#messages.outstanding) {
			if (this.#hasCommittedEffect(message)) this.#markDone(message);
			else if (!message.isInQueue) this.#doubt(message);
		}
	}

	#isAwaitingAnswer({ saving, workers }: TrackedMessage): boolean {
		return saving !== null && saving.sentUs !== null && workers.has(saving.worker);
	}

	#reportRepeat(message: TrackedMessage, worker?: string): void {
		this.#repeats.delete(message);
		this.#listener("repeated", worker === undefined ? message : { ...message, saving: { worker, sentUs: null } });
	}

	/** Ends the doubt about a message, unless a worker or the database may still make it take effect. */
	#judge(message: TrackedMessage): void {
		const isPending = this.#changes.isPending(effectKey(message.id));
		message.hadEffect ||= isPending;
		this.#messages.moveTo(message, isPending ? "uncommitted" : "inDoubt");
		if (message.workers.size > 0 || isPending) return;
		if (message.isInQueue) {
			this.#messages.moveTo(message, "owed");
			if (message.isDead) this.#listener("dead", message);
			return;
		}
		if (this.#changes.entries.hasDisklessPrimary) return;
		if (this.#lateWriteOf(message) !== "none") return;
		if (this.#isStillStored(message)) {
			this.#messages.moveTo(message, "owed");
			return;
		}
		this.#messages.moveTo(message, "lost");
		this.#listener("lost", message);
	}

	#lateWriteOf({ id, saving }: TrackedMessage): LateWrite {
		if (this.#changes.isInherited(effectKey(id))) return "expected";
		if (saving === null || saving.sentUs === null) return "none";
		const dueUs = saving.sentUs + lateWriteUs;
		if (this.#nowUs < dueUs) return "expected";
		const isInMailbox = this.#pausedServers.size > 0 || this.#nowUs < this.#resumedUs + lateWriteUs;
		const unseen = this.#changes.mayBeUnseen(saving.sentUs, dueUs);
		if (isInMailbox || unseen === "yes") return "stalled";
		return unseen === "unknown" ? "unknown" : "none";
	}

	/** After a failover has lost its removal, the queue finds the message again when it next uses the slot. */
	#isStillStored({ stored, removal }: TrackedMessage): boolean {
		const { entries } = this.#changes;
		return stored !== null && removal !== null && entries.survives(stored) && !entries.survives(removal);
	}
}
