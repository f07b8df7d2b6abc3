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
	readonly #entries: HeldEntries;
	#writes: Acknowledged[] = [];
	/** Set by `end`. */
	#uncertainServer: string | undefined;

	constructor(cluster: ClusterView) {
		this.#entries = new HeldEntries(new Layout(cluster));
	}

	onFact(fact: Fact): string | null {
		if (isFact(fact, writeAcknowledged)) return this.#onWrite(fact.node, fact.value);
		return this.#entries.onFact(fact) ? this.#report(this.#writes) : null;
	}

	#onWrite(client: string, entry: KeyEntry): string | null {
		const write = { ...entry, client };
		if (this.#writes.length === writesMax) this.#writes = this.#writes.slice(writesMax / 2);
		this.#writes.push(write);
		return this.#report([write]);
	}

	onNodeEvent(event: NodeEvent): string | null {
		return this.#entries.onNodeEvent(event) ? this.#report(this.#writes) : null;
	}

	onDiskEvent(event: DiskEvent): string | null {
		return this.#entries.onDiskEvent(event) ? this.#report(this.#writes) : null;
	}

	end(): string | null {
		this.#uncertainServer = this.#entries.findUncertainServer();
		return this.#describe(this.#withoutCopy()[0]);
	}

	#report(writes: readonly Acknowledged[]): string | null {
		return this.#describe(writes.find((write) => !this.#entries.survives(write)));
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
}
