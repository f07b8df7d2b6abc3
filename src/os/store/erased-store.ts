/**
 * Detects that no server of the Raft store has its log any more. Such a store usually stops answering, so the loss
 * shows in no client's history. For invariants. Pure.
 */
import type { ClusterView, Fact, NodeEvent } from "../../core/node-api.ts";
import { isFact } from "../../shared/fact.ts";
import { erasesJournal } from "../common/journal/erasure.ts";
import { entriesAppended, logRecovered, snapshotInstalled } from "../raft/fact-names.ts";

export const erasedStoreFacts = [logRecovered, entriesAppended, snapshotInstalled];

export class ErasedStore {
	readonly #cluster: ClusterView;
	/** The servers that may have entries, and where. */
	readonly #holders = new Map<string, "disk" | "memory">();
	#hadEntries = false;

	constructor(cluster: ClusterView) {
		this.#cluster = cluster;
	}

	get isErased(): boolean {
		return this.#hadEntries && this.#holders.size === 0;
	}

	onFact(fact: Fact): void {
		if (!erasedStoreFacts.some((name) => name === fact.name)) return;
		if (isFact(fact, logRecovered) && fact.value.index === 0 && fact.value.links.length === 0) {
			this.#holders.delete(fact.node);
			return;
		}
		this.#holders.set(fact.node, "disk");
		this.#hadEntries = true;
	}

	onNodeEvent(event: NodeEvent): void {
		const { node } = event;
		if (erasesJournal(event) && this.#holders.has(node)) this.#holders.set(node, "memory");
		if (this.#holders.get(node) === "memory" && this.#cluster.bootOf(node) === null) this.#holders.delete(node);
	}
}
