/**
 * The guarantees of a quorum store, checked with what nodes store and what clients receive. With some settings they do
 * not hold. Pure.
 */
import type { ClusterView, Fact, Invariant, InvariantFold, NodeEvent } from "../../core/node-api.ts";
import { type FactValue, isFact } from "../../shared/fact.ts";
import { HashRing } from "../../shared/hashing/hash-ring.ts";
import { pluraliseUngrouped } from "../../shared/plural.ts";
import { erasesJournal } from "../common/journal/erasure.ts";
import { readQuorumConfig } from "./config.ts";
import { quorumStoreService } from "./contract.ts";
import {
	hintStored,
	itemAdded,
	itemsDropped,
	keysLoaded,
	readAnswered,
	readSent,
	versionsStored,
} from "./fact-names.ts";
import { nameOf } from "./versions.ts";

class ReadsSeeWrites implements InvariantFold {
	/** Acknowledged items that have not been replaced, oldest first, by key and item. */
	readonly #added = new Map<string, Map<string, number>>();
	#addedCount = 0;
	/** With the number of acknowledgements when the read began. */
	readonly #pendingReads = new Map<string, { readonly about: string; readonly count: number }>();
	#isAnyRead = false;

	onFact(fact: Fact): string | null {
		const { node } = fact;
		if (isFact(fact, itemAdded)) {
			const added = fact.value;
			if ("gone" in added) for (const items of this.#added.values()) items.delete(added.key);
			else this.#added.set(added.to, (this.#added.get(added.to) ?? new Map()).set(added.key, this.#addedCount++));
		} else if (isFact(fact, readSent)) {
			const { id, about } = fact.value;
			this.#pendingReads.set(`${node} ${id}`, { about, count: this.#addedCount });
		} else if (isFact(fact, readAnswered)) return this.#judge(node, fact.value);
		return null;
	}

	#judge(node: string, { id, items }: FactValue<typeof readAnswered>): string | null {
		const place = `${node} ${id}`;
		const read = this.#pendingReads.get(place);
		this.#pendingReads.delete(place);
		if (read === undefined) return null;
		const expected = [...(this.#added.get(read.about) ?? [])].filter(([, order]) => order < read.count);
		this.#isAnyRead ||= expected.length > 0;
		const seen = new Set(items);
		const [missing] = expected.find(([item]) => !seen.has(item)) ?? [];
		return missing === undefined
			? null
			: `${node} read ${read.about} without ${missing}, which was acknowledged before the read began`;
	}

	undecided(): string | null {
		return this.#isAnyRead ? null : "no client read a key after an acknowledged write";
	}
}

class NothingLost implements InvariantFold {
	#added: { readonly key: string; readonly to: string }[] = [];
	/** Stored items, by node and key. */
	readonly #stored = new Map<string, { readonly of: string; readonly items: readonly string[] }>();
	/** The latest reason why a copy of an item was lost, by key and item. */
	readonly #causes = new Map<string, string>();
	readonly #everStored = new Set<string>();
	#isOver = false;
	#lostCount = 0;

	onNodeEvent(event: NodeEvent): null {
		if (!erasesJournal(event)) return null;
		const { node, kind } = event;
		this.#forget(node, `its last copy was on the disk of ${node}, which ${kind === "wiped" ? "was wiped" : "failed"}`);
		return null;
	}

	#forget(node: string, cause?: string): void {
		for (const [place, { of, items }] of this.#stored) {
			if (!place.startsWith(`${node} `)) continue;
			this.#stored.delete(place);
			if (cause !== undefined) for (const item of items) this.#causes.set(`${of} ${item}`, cause);
		}
	}

	#forgetReplaced(item: string): void {
		this.#added = this.#added.filter(({ key }) => key !== item);
		const expected = new Set(this.#added.map(({ key, to }) => `${to} ${key}`));
		for (const ids of [this.#everStored, this.#causes])
			for (const id of ids.keys()) if (!expected.has(id)) ids.delete(id);
	}

	#onDropped({ of, items, winner }: FactValue<typeof itemsDropped>): void {
		for (const id of items.map((item) => `${of} ${item}`)) {
			const cause = this.#everStored.has(id)
				? `${winner} had not seen it and overwrote it with a later time`
				: `its write was dropped on arrival, because its timestamp was older than that of a version that ${winner} had written before`;
			this.#causes.set(id, cause);
		}
	}

	onFact(fact: Fact): null {
		const { node } = fact;
		if (isFact(fact, itemAdded)) {
			const added = fact.value;
			if ("gone" in added) this.#forgetReplaced(added.key);
			else this.#added.push(added);
		} else if (isFact(fact, keysLoaded)) this.#forget(node);
		else if (isFact(fact, itemsDropped)) this.#onDropped(fact.value);
		else if (isFact(fact, versionsStored)) {
			const { key, versions } = fact.value;
			const items = versions.flatMap((version) => version.items);
			this.#stored.set(`${node} ${key}`, { of: key, items });
			for (const item of items) this.#everStored.add(`${key} ${item}`);
		} else if (isFact(fact, hintStored)) {
			const hint = fact.value;
			if ("gone" in hint) this.#stored.delete(`${node} for ${hint.key}`);
			else this.#stored.set(`${node} for ${hint.key}`, { of: hint.of, items: hint.items });
		}
		return null;
	}

	undecided(): string | null {
		if (this.#added.length === 0) return "no write was acknowledged";
		return this.#isOver ? null : "it is checked at the end of the run";
	}

	affectedCount(): number {
		return this.#lostCount;
	}

	end(): string | null {
		this.#isOver = true;
		const surviving = new Set(
			[...this.#stored.values()].flatMap(({ of, items }) => items.map((item) => `${of} ${item}`)),
		);
		const lost = this.#added.filter(({ key, to }) => !surviving.has(`${to} ${key}`));
		this.#lostCount = lost.length;
		const [first] = lost;
		if (first === undefined) return null;
		const why = this.#causes.get(`${first.to} ${first.key}`);
		const because = why === undefined ? "" : `: ${why}`;
		return `${lost.length} of ${pluraliseUngrouped(this.#added.length, "acknowledged item")} ${lost.length === 1 ? "is" : "are"} lost; the first one is ${first.key} of ${first.to}${because}`;
	}
}

class Converges implements InvariantFold {
	readonly #stored = new Map<string, Map<string, string>>();
	readonly #cluster: ClusterView;
	#hasTwoCopies = false;

	constructor(cluster: ClusterView) {
		this.#cluster = cluster;
	}

	undecided(): string | null {
		return this.#hasTwoCopies ? null : "no key has two copies";
	}

	onNodeEvent(event: NodeEvent): null {
		if (!erasesJournal(event)) return null;
		this.#forget(event.node);
		return null;
	}

	#forget(node: string): void {
		for (const byNode of this.#stored.values()) byNode.delete(node);
	}

	onFact(fact: Fact): null {
		if (isFact(fact, keysLoaded)) this.#forget(fact.node);
		if (!isFact(fact, versionsStored)) return null;
		const { key, versions } = fact.value;
		const byNode = this.#stored.get(key) ?? new Map<string, string>();
		this.#stored.set(key, byNode.set(fact.node, versions.map(nameOf).join("; ")));
		this.#hasTwoCopies ||= byNode.size > 1;
		return null;
	}

	end(): string | null {
		for (const [key, byNode] of this.#stored) {
			const [[firstNode, first] = ["", ""], ...others] = [...byNode];
			const other = others.find(([, stored]) => stored !== first);
			if (other !== undefined) return `${firstNode} and ${other[0]} have different versions of ${key} at the end`;
		}
		return this.#findMissingCopy();
	}

	/** Each of a key's N nodes must have it, unless the node is down. */
	#findMissingCopy(): string | null {
		const nodes = this.#cluster.nodesWith(quorumStoreService);
		const { replicas, places } = readQuorumConfig(nodes[0]?.config ?? null);
		const names = nodes.map(({ name }) => name);
		const ring = new HashRing(names, places);
		for (const [key, byNode] of this.#stored) {
			const [holder] = byNode.keys();
			const owners = ring.preference(key).slice(0, replicas);
			const lacking = owners.find((node) => !byNode.has(node) && this.#cluster.bootOf(node) !== null);
			if (holder !== undefined && lacking !== undefined)
				return `${lacking} has no copy of ${key} at the end, although ${holder} has one`;
		}
		return null;
	}
}

export const quorumInvariants: readonly Invariant[] = [
	{
		name: "quorum.readsSeeWrites",
		shows: "A read sees every write that was acknowledged before it began (Gifford 1979, R + W > N).",
		facts: [itemAdded, readSent, readAnswered],
		start: () => new ReadsSeeWrites(),
	},
	{
		name: "quorum.nothingLost",
		shows: "At the end of the run, every acknowledged item is in at least one copy.",
		version: 2,
		facts: [itemAdded, versionsStored, hintStored, keysLoaded, itemsDropped],
		start: () => new NothingLost(),
	},
	{
		name: "quorum.converges",
		shows: "At the end of the run, all copies of a key are equal, and no running node lacks its copy.",
		version: 2,
		facts: [versionsStored, keysLoaded],
		isAboutEnd: true,
		start: (cluster) => new Converges(cluster),
	},
];
