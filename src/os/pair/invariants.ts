/** The guarantees of the pair for its customers. Pure. */
import type { Fact, Invariant, InvariantFold, NodeEvent } from "../../core/node-api.ts";
import { type FactValue, isFact } from "../../shared/fact.ts";
import { pluraliseUngrouped } from "../../shared/plural.ts";
import { erasesJournal } from "../common/journal/erasure.ts";
import { type JournalFacts, WithUnpublishedFacts } from "../common/journal/unpublished-facts.ts";
import { type JournalRecord, journalFolder, recordName } from "./contract.ts";
import { type Content, orderAcknowledged, recordWritten, roleChanged } from "./fact-names.ts";

class OneWriter implements InvariantFold {
	readonly #writers = new Map<number, string>();
	#newest: Content | null = null;

	onFact(fact: Fact): string | null {
		if (!isFact(fact, recordWritten)) return null;
		const { key, by, token, order } = fact.value;
		const writer = this.#writers.get(token) ?? by;
		this.#writers.set(token, writer);
		if (writer !== by) return `${writer} and ${by} both wrote with token ${token}`;
		if (this.#newest === null || token >= this.#newest.token) {
			this.#newest = { by, token, order };
			return null;
		}
		return `${key}: ${by} wrote with token ${token} after ${this.#newest.by} had written with token ${this.#newest.token}`;
	}
}

class NoLostOrder implements InvariantFold {
	readonly #records = new Map<string, FactValue<typeof recordWritten>>();
	/** The acknowledged order for each record. */
	readonly #acknowledged = new Map<string, FactValue<typeof orderAcknowledged>>();
	/** The record that the customer received, for each order. */
	readonly #recordsByOrder = new Map<string, string>();
	#database = "";

	undecided(): string | null {
		return this.#acknowledged.size > 0 ? null : "no order was acknowledged";
	}

	onNodeEvent(event: NodeEvent): string | null {
		const { node, kind } = event;
		if (!erasesJournal(event) || node !== this.#database) return null;
		this.#records.clear();
		if (this.#acknowledged.size === 0) return null;
		const orders = pluraliseUngrouped(this.#acknowledged.size, "acknowledged order");
		return `the disk of ${node} ${kind === "wiped" ? "was wiped" : "failed"}, with ${orders}`;
	}

	onFact(fact: Fact): string | null {
		if (isFact(fact, recordWritten)) {
			this.#database = fact.node;
			this.#records.set(fact.value.key, fact.value);
			return this.#missing(fact.value.key);
		}
		if (!isFact(fact, orderAcknowledged)) return null;
		const { key, record } = fact.value;
		this.#recordsByOrder.set(key, record);
		const other = this.#acknowledged.get(record);
		if (other !== undefined && other.key !== key) return `${record} was acknowledged for ${other.key} and for ${key}`;
		this.#acknowledged.set(record, fact.value);
		return this.#missing(record);
	}

	#missing(record: string): string | null {
		const acknowledged = this.#acknowledged.get(record);
		const stored = this.#records.get(record);
		if (acknowledged === undefined || stored?.order === acknowledged.key) return null;
		if (stored === undefined)
			return `${record} with ${acknowledged.key} was acknowledged by ${acknowledged.by} but is not in the database`;
		return `${record}: ${stored.by} overwrote ${acknowledged.key}, acknowledged by ${acknowledged.by}, with ${stored.order}`;
	}

	affectedCount(): number {
		return [...this.#recordsByOrder].filter(([order, record]) => this.#records.get(record)?.order !== order).length;
	}

	end(): string | null {
		for (const record of this.#acknowledged.keys()) {
			const missing = this.#missing(record);
			if (missing !== null) return missing;
		}
		return null;
	}
}

const savedWrites: JournalFacts = {
	folder: journalFolder,
	factOf(node, stored) {
		const record = stored as JournalRecord;
		if (record.length === 1) return null;
		const [token, number, order, by] = record;
		return { node, name: recordWritten, value: { key: recordName(number), order, by, token, was: null } };
	},
	idOf({ name, value }) {
		if (name !== recordWritten) return name;
		const { key, order, by, token } = value as FactValue<typeof recordWritten>;
		return `${key} ${order} ${by} ${token}`;
	},
};

class OneLeader implements InvariantFold {
	readonly #leaders = new Map<number, string>();

	undecided(): string | null {
		return this.#leaders.size > 0 ? null : "no server was elected for a term";
	}

	onFact(fact: Fact): string | null {
		if (!isFact(fact, roleChanged)) return null;
		const { node } = fact;
		const { role, term } = fact.value;
		if (role !== "active" || term === 0) return null;
		const leader = this.#leaders.get(term) ?? node;
		this.#leaders.set(term, leader);
		return leader === node ? null : `${leader} and ${node} are both active in term ${term}`;
	}
}

export const pairInvariants: readonly Invariant[] = [
	{
		name: "pair.oneWriter",
		shows:
			"Each token has one writer, and after a write with a newer token no older one is accepted (Burrows 2006, 2.4).",
		facts: [recordWritten],
		start: () => new OneWriter(),
	},
	{
		name: "pair.noLostOrder",
		shows: "Every acknowledged order is in the database, in the record that the customer received.",
		version: 3,
		facts: [recordWritten, orderAcknowledged],
		start: () => new WithUnpublishedFacts(new NoLostOrder(), savedWrites),
	},
	{
		name: "pair.oneLeader",
		shows: "Each term has at most one active server.",
		facts: [roleChanged],
		start: () => new OneLeader(),
	},
];
