/** Finds the acknowledged writes that the database no longer holds. Pure. */
import type { ClusterView, DiskEvent, Fact, InvariantFold, NodeEvent } from "../../core/node-api.ts";
import { isFact } from "../../shared/fact.ts";
import { Layout } from "./config.ts";
import { writeAcknowledged } from "./fact-names.ts";
import { HeldEntries, type KeyEntry } from "./held-entries.ts";

type Acknowledged = KeyEntry & { readonly client: string };

/** A run without an end keeps at least half as many of its latest writes. */
const writesMax = 100_000;

export class LostWrites implements InvariantFold {
	static readonly facts = [writeAcknowledged, ...HeldEntries.facts] as const;
	readonly #layout: Layout;
	readonly #entries: HeldEntries;
	#writes: Acknowledged[] = [];
	/** The first version saw only a new primary, and the wipe of a shard's only server. Null before a loss. */
	#hasFirstVersionSeenLoss: boolean | null = null;
	/** Set by `end`. */
	#uncertainServer: string | undefined;

	constructor(cluster: ClusterView) {
		this.#layout = new Layout(cluster);
		this.#entries = new HeldEntries(this.#layout);
	}

	onFact(fact: Fact): string | null {
		if (isFact(fact, writeAcknowledged)) return this.#onWrite(fact.node, fact.value);
		return this.#entries.onFact(fact) ? this.#report(this.#writes, !this.#entries.isDiskless(fact.node)) : null;
	}

	#onWrite(client: string, entry: KeyEntry): string | null {
		const write = { ...entry, client };
		if (this.#writes.length === writesMax) this.#writes = this.#writes.slice(writesMax / 2);
		this.#writes.push(write);
		return this.#report([write], true);
	}

	onNodeEvent(event: NodeEvent): string | null {
		return this.#entries.onNodeEvent(event) ? this.#reportErasure(event.node) : null;
	}

	onDiskEvent(event: DiskEvent): string | null {
		return this.#entries.onDiskEvent(event) ? this.#reportErasure(event.node) : null;
	}

	#reportErasure(node: string): string | null {
		const isAlone = this.#layout.shards.some((shard) => this.#layout.serversOf(shard).join() === node);
		return this.#report(this.#writes, isAlone && !this.#entries.hasFailedDrive);
	}

	end(): string | null {
		this.#uncertainServer = this.#entries.findUncertainServer();
		return this.#describe(this.#withoutCopy()[0]);
	}

	#report(writes: readonly Acknowledged[], isSeenByFirstVersion: boolean): string | null {
		const lost = writes.find((write) => !this.#entries.survives(write));
		if (lost !== undefined) this.#hasFirstVersionSeenLoss ??= isSeenByFirstVersion;
		return this.#describe(lost);
	}

	#withoutCopy(): readonly Acknowledged[] {
		return this.#writes.filter((write) => !this.#entries.hasCopy(write));
	}

	#describe(write: Acknowledged | undefined): string | null {
		if (write === undefined) return null;
		const cause = this.#entries.causeOfLoss(write);
		return `the acknowledged write of ${write.client} to ${write.about} is lost${cause === undefined ? "" : `, because ${cause}`}`;
	}

	affectedCount(): number {
		return this.#withoutCopy().length;
	}

	undecided(): string | null {
		if (this.#writes.length === 0) return "no write was acknowledged";
		const server = this.#uncertainServer;
		return server === undefined ? null : `${server} crashed while it wrote its log to its wiped disk again`;
	}

	differsFromVersion(version: number): boolean {
		if (this.#entries.hasRestoredLog) return true;
		if (version > 1) return false;
		return !(this.#hasFirstVersionSeenLoss ?? this.#withoutCopy().length === 0);
	}
}
