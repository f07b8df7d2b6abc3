/**
 * Tells which log entries the database still holds. An entry survives while the log of its shard's newest primary has
 * it, or while another shard's log has the entry with which its key moved there. Pure.
 */
import type { DiskEvent, Fact, NodeEvent } from "../../core/node-api.ts";
import { type FactValue, isFact } from "../../shared/fact.ts";
import { Compactions } from "../common/journal/compactions.ts";
import { erasesJournal } from "../common/journal/erasure.ts";
import type { Layout } from "./config.ts";
import {
	fullCopy,
	type History,
	includes,
	journalFolder,
	keyArrived,
	keyReleased,
	logChanged,
	type Position,
	roleChanged,
} from "./fact-names.ts";

/** An entry of a shard's log that writes the key `about`. */
export type KeyEntry = Position & { readonly shard: string; readonly about: string };

type Move = FactValue<typeof keyArrived> & { readonly release?: Position };

/** A shard's newest primary, and its log when its epoch began. */
interface Lineage {
	readonly epoch: number;
	readonly history: History;
	/** Completes "because". */
	readonly cause: string;
	/**
	 * `erased`: all copies were wiped, and there is no primary yet. A wiped monitor can give that an earlier epoch.
	 * `diskless`: the first primary has restarted with a failed drive, and `epoch` has not begun yet.
	 */
	readonly kind: "promoted" | "erased" | "diskless";
}

type LogTest = (shard: string, entry: Position) => boolean;

/** The epoch of a shard's first promoted primary. */
const secondEpoch = 2;

export class HeldEntries {
	static readonly facts = [roleChanged, logChanged, keyArrived, keyReleased, fullCopy] as const;
	readonly #layout: Layout;
	readonly #shards: ReadonlyMap<string, string>;
	readonly #running = new Set<string>();
	/**
	 * The servers that have kept their memory since a wipe. Later entries are useless on the disk, unless the journal
	 * has the start of the log too: the log was empty at the wipe, or a full copy has arrived since.
	 */
	readonly #wiped = new Map<string, { readonly hasLogStart: boolean }>();
	readonly #compactions = new Compactions(journalFolder);
	/** The wiped servers that are down, and have their log only because a compaction wrote it again. */
	readonly #restored = new Set<string>();
	/** The servers that have lost both disk and memory, and have got no entry since. */
	readonly #erased = new Set<string>();
	readonly #logs = new Map<string, History>();
	readonly #lineages = new Map<string, Lineage>();
	readonly #moves = new Map<string, readonly Move[]>();
	readonly #failedDrives = new Set<string>();
	#hasErasure = false;

	constructor(layout: Layout) {
		this.#layout = layout;
		this.#shards = new Map(layout.shards.flatMap((shard) => layout.serversOf(shard).map((name) => [name, shard])));
	}

	/** A server that is down, and may or may not have the last log of its shard. */
	findUncertainServer(): string | undefined {
		const isWithoutLog = (server: string): boolean =>
			this.#erased.has(server) || this.#compactions.of(server) === "uncertain";
		return this.#layout.shards
			.map((shard) => this.#layout.serversOf(shard))
			.filter((servers) => servers.every(isWithoutLog))
			.flat()
			.find((server) => this.#restored.has(server));
	}

	/** Such a primary cannot make its replicas drop entries, so a failover brings them back. */
	get hasDisklessPrimary(): boolean {
		return [...this.#lineages.values()].some(({ kind }) => kind === "diskless");
	}

	/** Whether the server has lost its memory, and has no drive on which it could store an entry again. */
	#isDiskless(server: string): boolean {
		return this.#failedDrives.has(server) && this.#erased.has(server);
	}

	/** Undefined for a node that is no database server. */
	shardOf(node: string): string | undefined {
		return this.#shards.get(node);
	}

	logOf(server: string): History {
		return this.#logs.get(server) ?? [];
	}

	/** @returns whether a shard has another log now */
	onFact(fact: Fact): boolean {
		if (isFact(fact, roleChanged)) return this.#onRole(fact.node, fact.value);
		if (isFact(fact, logChanged)) {
			this.#logs.set(fact.node, fact.value.history);
			if (fact.value.history.length > 0) this.#erased.delete(fact.node);
		} else if (isFact(fact, keyArrived) || isFact(fact, keyReleased))
			this.#moves.set(fact.value.key, [...this.#movesOf(fact.value.key), fact.value]);
		else if (isFact(fact, fullCopy) && fact.value.state === "finished" && this.#wiped.has(fact.value.key))
			this.#wiped.set(fact.value.key, { hasLogStart: true });
		return false;
	}

	/**
	 * A shard loses its entries once no server has its disk or its memory, even if none of them restarts.
	 * @returns whether that has just happened
	 */
	onNodeEvent(event: NodeEvent): boolean {
		const { node, kind } = event;
		const shard = this.shardOf(node);
		if (shard === undefined) return false;
		this.#compactions.onNodeEvent(event);
		if (kind === "booted" || erasesJournal(event)) this.#restored.delete(node);
		if (kind === "booted") this.#running.add(node);
		if (kind === "crashed") this.#running.delete(node);
		const hasEntries = this.logOf(node).length > 0;
		if (erasesJournal(event)) this.#wiped.set(node, { hasLogStart: !hasEntries });
		if (erasesJournal(event) && kind === "driveFailed") this.#failedDrives.add(node);
		const wipe = this.#wiped.get(node);
		if (this.#running.has(node) || wipe === undefined) return false;
		this.#wiped.delete(node);
		if (wipe.hasLogStart && hasEntries) return false;
		if (!hasEntries || this.#compactions.of(node) === "none") return this.#erase(node, shard);
		this.#restored.add(node);
		// If the crash has undone the compaction after all, the log after the restart shows it.
		this.#hasErasure = true;
		return false;
	}

	/** @returns as `onNodeEvent`, because a crash can undo a compaction that was not synced */
	onDiskEvent(event: DiskEvent): boolean {
		const { node } = event;
		const shard = this.shardOf(node);
		if (shard === undefined) return false;
		this.#compactions.onDiskEvent(event);
		return this.#compactions.of(node) === "none" && this.#restored.delete(node) && this.#erase(node, shard);
	}

	/** @returns whether the server was the shard's last one with a log */
	#erase(node: string, shard: string): boolean {
		this.#erased.add(node);
		this.#logs.delete(node);
		this.#hasErasure = true;
		const servers = this.#layout.serversOf(shard);
		if (!servers.every((server) => this.#erased.has(server))) return false;
		const cause =
			this.#failedDrives.size > 0
				? "every disk with a copy has failed or was wiped"
				: servers.length === 1
					? `the only copy was on the disk of ${node}, which was wiped`
					: `the disks of all ${servers.length} servers that had a copy were wiped`;
		const epoch = (this.#lineages.get(shard)?.epoch ?? 1) + 1;
		this.#lineages.set(shard, { epoch, history: [], cause, kind: "erased" });
		return true;
	}

	#onRole(node: string, { role, shard, epoch }: FactValue<typeof roleChanged>): boolean {
		const known = this.#lineages.get(shard);
		if (role !== "primary") return false;
		if (this.#isDiskless(node)) return this.#onDisklessPrimary(node, shard);
		const isNewer = epoch >= (known?.kind === "promoted" ? known.epoch + 1 : secondEpoch);
		if (!isNewer && known?.kind !== "erased") return false;
		const cause = known?.kind === "erased" ? known.cause : `${node} became the primary without it`;
		this.#lineages.set(shard, { epoch, history: this.logOf(node), cause, kind: "promoted" });
		return true;
	}

	/** A failed drive looks unused, so the first primary resumes the first epoch with an empty log after a restart. */
	#onDisklessPrimary(node: string, shard: string): boolean {
		if (this.#lineages.has(shard)) return false;
		const cause = `${node} restarted as the primary without it, after its drive had failed`;
		this.#lineages.set(shard, { epoch: secondEpoch, history: [], cause, kind: "diskless" });
		return true;
	}

	survives(entry: KeyEntry): boolean {
		return this.#follow(entry.shard, entry, this.#movesOf(entry.about), this.#isInLineage);
	}

	/**
	 * As `survives`, but a server must also have a copy. Before the end of a run, false proves no loss, because an entry
	 * can still be on its way to a replica when its primary is wiped.
	 */
	hasCopy(entry: KeyEntry): boolean {
		const isCopied: LogTest = (shard, position) =>
			this.#isInLineage(shard, position) &&
			(!this.#hasErasure || this.#layout.serversOf(shard).some((server) => includes(this.logOf(server), position)));
		return this.#follow(entry.shard, entry, this.#movesOf(entry.about), isCopied);
	}

	/** For an entry without a copy. Completes "because". */
	causeOfLoss(entry: KeyEntry): string | undefined {
		if (this.survives(entry)) return "no replica had received it when its primary lost its disk";
		const home = this.#movesOf(entry.about).at(-1)?.to ?? entry.shard;
		return this.#lineages.get(this.#isInLineage(entry.shard, entry) ? home : entry.shard)?.cause;
	}

	#movesOf(key: string): readonly Move[] {
		return this.#moves.get(key) ?? [];
	}

	readonly #isInLineage: LogTest = (shard, entry) => {
		const lineage = this.#lineages.get(shard);
		return lineage === undefined || entry.epoch >= lineage.epoch || includes(lineage.history, entry);
	};

	/** @param moves those of the entry's key that can follow it, oldest first */
	#follow(shard: string, entry: Position, moves: readonly Move[], isInLog: LogTest): boolean {
		const departures = moves.filter(({ from, sourceLog }) => from === shard && includes(sourceLog, entry));
		const isReleased = departures.some(({ release }) => release !== undefined && isInLog(shard, release));
		if (!isReleased && isInLog(shard, entry)) return true;
		// A key is handed over again if its arrival was lost in a failover, so the last arrival before the release counts.
		const move = departures.find(({ release }) => release !== undefined) ?? departures.at(-1);
		return move !== undefined && this.#follow(move.to, move.arrival, moves.slice(moves.indexOf(move) + 1), isInLog);
	}
}
