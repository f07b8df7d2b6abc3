/**
 * The changes that the database has committed, from its servers' facts, whatever a client has heard. Pure.
 *
 * It follows keys that count: each write puts the next number, on the condition that the key has the previous one. A
 * fact shows only the number, so an entry has changed its key if that number follows the one in its primary's log.
 */
import type { DiskEvent, Fact, NodeEvent } from "../../core/node-api.ts";
import { type FactValue, isFact } from "../../shared/fact.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import type { Layout } from "./config.ts";
import { entryAppended, includes, logChanged, roleChanged, writeAcknowledged } from "./fact-names.ts";
import { HeldEntries, type KeyEntry } from "./held-entries.ts";

export interface Change extends KeyEntry {
	readonly count: number;
	/** Null until a primary commits it. */
	committedUs: number | null;
}

export interface Counters {
	isCounter(key: string): boolean;
	/** The count of a key that does not exist. */
	readonly firstCount: number;
}

export interface ChangeListener {
	/** Not called for the commit of a replaced primary, whose entries are lost already. */
	onCommit?(change: Change): void;
	/** A shard has a new primary, or has lost all its copies. Changes may be lost, or be back. */
	onNewLog?(): void;
}

/** Of a key's older changes, every second one is forgotten. */
const changesMax = 64;
/** A primary refuses writes before it has this many that wait for replicas. */
const pendingMax = 4_096;
/** A run without an end keeps at least half as many of its latest keys. */
const keysMax = 100_000;

/** A crash of a primary, whose next entry can have reached the disk although its fact was never published. */
interface Crash {
	readonly server: string;
	readonly atUs: number;
	readonly nextEntry: KeyEntry;
	hasRestarted: boolean;
}
const crashesMax = 100;

const idOf = ({ shard, epoch, index }: KeyEntry): string => `${shard} ${epoch} ${index}`;

export class CommittedChanges {
	static readonly facts = [entryAppended, writeAcknowledged, ...HeldEntries.facts] as const;
	readonly entries: HeldEntries;
	readonly #counters: Counters;
	readonly #listener: ChangeListener;
	/** By key, oldest first. Includes those that are lost, because a later primary may have them. */
	#changes = new Map<string, readonly Change[]>();
	#pending: readonly Change[] = [];
	/** The latest entries for counters, including those whose condition has failed. */
	readonly #recent = new RecentMap<string, Change>();

	/** The pending changes that a promoted or restarted primary had in its log when it began. */
	readonly #inherited = new WeakSet<Change>();

	/** The epochs of the servers that are primaries. */
	readonly #epochs = new Map<string, number>();
	/** Without those after which the restarted server had no such entry. */
	#crashes: readonly Crash[] = [];

	constructor(layout: Layout, counters: Counters, listener: ChangeListener = {}) {
		this.entries = new HeldEntries(layout);
		this.#counters = counters;
		this.#listener = listener;
	}

	/** The committed changes of a key that the database still holds, oldest first. */
	heldOf(key: string): readonly Change[] {
		return this.#allOf(key).filter((change) => change.committedUs !== null && this.entries.survives(change));
	}

	/** Whether the key has a change that may yet be committed. */
	isPending(key: string): boolean {
		return this.#allOf(key).some((change) => change.committedUs === null && this.entries.survives(change));
	}

	/** Whether the key has a change that a primary began with. A primary never drops an entry, committed or not. */
	isInherited(key: string): boolean {
		return this.#allOf(key).some((change) => this.#inherited.has(change) && this.entries.hasCopy(change));
	}

	/**
	 * Whether a write from this period can be in the log without a fact.
	 * @returns `unknown` while its primary is down
	 */
	mayBeUnseen(fromUs: number, toUs: number): "no" | "unknown" | "yes" {
		const crashes = this.#crashes.filter(
			({ atUs, nextEntry }) => atUs >= fromUs && atUs <= toUs && this.entries.survives(nextEntry),
		);
		if (crashes.length === 0) return "no";
		return crashes.some(({ hasRestarted }) => hasRestarted) ? "yes" : "unknown";
	}

	onFact(fact: Fact): void {
		if (this.entries.onFact(fact)) this.#listener.onNewLog?.();
		if (isFact(fact, entryAppended)) this.#onEntry(fact.node, fact.value);
		else if (isFact(fact, logChanged)) this.#onLog(fact.node, fact.value, fact.atUs);
		else if (isFact(fact, roleChanged)) this.#onRole(fact.node, fact.value);
		else if (isFact(fact, writeAcknowledged)) this.#onAcknowledged(fact.value, fact.atUs);
	}

	onNodeEvent(event: NodeEvent): void {
		if (event.kind === "crashed") this.#onCrash(event.node, event.atUs);
		if (this.entries.onNodeEvent(event)) this.#listener.onNewLog?.();
	}

	onDiskEvent(event: DiskEvent): void {
		if (this.entries.onDiskEvent(event)) this.#listener.onNewLog?.();
	}

	#onRole(server: string, { role, epoch }: FactValue<typeof roleChanged>): void {
		if (role === "primary" && this.#epochs.get(server) !== epoch) this.#inherit(server);
		if (role === "primary") this.#epochs.set(server, epoch);
		else this.#epochs.delete(server);
	}

	#inherit(primary: string): void {
		const [shard, log] = [this.entries.shardOf(primary), this.entries.logOf(primary)];
		for (const change of this.#pending)
			if (change.shard === shard && includes(log, change)) this.#inherited.add(change);
	}

	#onCrash(server: string, atUs: number): void {
		const [shard, epoch] = [this.entries.shardOf(server), this.#epochs.get(server)];
		this.#epochs.delete(server);
		if (shard === undefined || epoch === undefined) return;
		const index = (this.entries.logOf(server).at(-1)?.index ?? 0) + 1;
		const crash = { server, atUs, nextEntry: { shard, epoch, index, about: "" }, hasRestarted: false };
		this.#crashes = [...this.#crashes.slice(-crashesMax), crash];
	}

	#allOf(key: string): readonly Change[] {
		return this.#changes.get(key) ?? [];
	}

	#onEntry(primary: string, { epoch, index, about, value }: FactValue<typeof entryAppended>): void {
		const shard = this.entries.shardOf(primary);
		if (shard === undefined || about === null || value === null || !this.#counters.isCounter(about)) return;
		const change: Change = { shard, epoch, index, about, count: Number(value), committedUs: null };
		this.#recent.set(idOf(change), change);
		const log = this.entries.logOf(primary);
		const previous = this.#allOf(about).findLast((earlier) =>
			earlier.shard === shard ? includes(log, earlier) : this.entries.survives(earlier),
		);
		if (change.count !== (previous?.count ?? this.#counters.firstCount) + 1) return;
		this.#add(change);
		this.#pending = [...this.#pending.slice(-pendingMax), change];
	}

	#onLog(server: string, { history, committed }: FactValue<typeof logChanged>, atUs: number): void {
		const crash = this.#crashes.find((one) => one.server === server && !one.hasRestarted);
		if (crash !== undefined && includes(history, crash.nextEntry)) crash.hasRestarted = true;
		else if (crash !== undefined) this.#crashes = this.#crashes.filter((one) => one !== crash);
		if (committed === 0 || this.#pending.length === 0) return;
		const shard = this.entries.shardOf(server);
		const isCommitted = (change: Change): boolean =>
			change.shard === shard && change.index <= committed && includes(history, change);
		const changes = this.#pending.filter(isCommitted);
		this.#pending = this.#pending.filter((change) => !isCommitted(change));
		for (const change of changes) this.#commit(change, atUs);
	}

	/** An entry can reach the disk of a primary that crashes before it publishes the fact. A retry then shows it. */
	#onAcknowledged(entry: KeyEntry, atUs: number): void {
		const { shard, epoch, index, about } = entry;
		if (!this.#counters.isCounter(about)) return;
		const known = this.#recent.get(idOf(entry));
		if (known?.about === about && (known.committedUs !== null || Number.isNaN(known.count))) return;
		const count = (this.heldOf(about).at(-1)?.count ?? this.#counters.firstCount) + 1;
		const change = known?.about === about ? known : { shard, epoch, index, about, count, committedUs: null };
		if (!this.#allOf(about).includes(change)) this.#add(change);
		this.#commit(change, atUs);
	}

	#add(change: Change): void {
		if (this.#changes.size >= keysMax) this.#changes = new Map([...this.#changes].slice(keysMax / 2));
		const all = this.#allOf(change.about);
		const isKept = (_: Change, position: number): boolean => position % 2 === 0 || position >= changesMax / 2;
		this.#changes.set(change.about, [...(all.length < changesMax ? all : all.filter(isKept)), change]);
	}

	#commit(change: Change, atUs: number): void {
		if (change.committedUs !== null) return;
		change.committedUs = atUs;
		if (this.entries.survives(change)) this.#listener.onCommit?.(change);
	}
}
