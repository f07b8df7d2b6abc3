/** The calls whose senders still wait, indexed by the events that can end the wait. Bounded. Pure. */
import { nodesMax } from "../../plan/plan.ts";

/** Identifies a message, a span or a timer's name at one node. */
export const keyAt = (node: number, id: number): number => id * nodesMax + node;

/** Bounds each table. Slack's queue reaches it after about half an hour of overload. */
const entriesMax = 65_536;
/** Evicting in batches avoids rescanning a map's deleted slots for every new entry. */
const evictionCount = 256;

/** Evicts the oldest entries of a full table. */
export function makeRoom(table: Map<number, unknown>, evict?: (key: number) => void): void {
	if (table.size < entriesMax) return;
	for (const key of table.keys()) {
		if (table.size <= entriesMax - evictionCount) return;
		evict?.(key);
		table.delete(key);
	}
}

export interface Call {
	/** Of the request. */
	readonly key: number;
	readonly from: number;
	readonly to: number;
	readonly name: number;
	/** The sender's part in the span of the request; null outside a trace. */
	readonly scope: number | null;
	/** It is part of a flow, which has not counted its outcome yet. */
	readonly needsOutcome: boolean;
}

/** A call's place in a circular list, oldest first. The list itself is the link without a call. */
class Link {
	readonly group: number;
	call: Call | undefined;
	previous: Link = this;
	next: Link = this;

	constructor(group: number, call?: Call) {
		this.group = group;
		this.call = call;
	}
}

/** Linked lists, because a set for each group made this the costliest part of counting a busy run's flows. */
class CallIndex {
	readonly #lists = new Map<number, Link>();
	readonly #keptListsMax: number;

	/** @param keptListsMax up to this many lists stay when they are empty, for groups that recur */
	constructor(keptListsMax: number) {
		this.#keptListsMax = keptListsMax;
	}

	/** The link of the oldest call. The last call's `next` has no call. */
	first(group: number): Link | undefined {
		return this.#lists.get(group)?.next;
	}

	add(group: number, call: Call): Link {
		let list = this.#lists.get(group);
		if (list === undefined) {
			list = new Link(group);
			this.#lists.set(group, list);
		}
		const link = new Link(group, call);
		link.previous = list.previous;
		link.next = list;
		list.previous.next = link;
		list.previous = link;
		return link;
	}

	delete({ group, previous, next }: Link): void {
		previous.next = next;
		next.previous = previous;
		const isEmpty = previous === next;
		if (isEmpty && this.#lists.size > this.#keptListsMax) this.#lists.delete(group);
	}
}

interface Entry {
	readonly byName: Link;
	readonly byScope: Link | null;
}

/** A node calls with a few names again and again. A scope does not recur. */
const keptNameListsMax = 4 * nodesMax;
const noCalls: readonly Call[] = [];

export class OpenCalls {
	readonly #entries = new Map<number, Entry>();
	readonly #byName = new CallIndex(keptNameListsMax);
	readonly #byScope = new CallIndex(0);

	clone(): OpenCalls {
		const copy = new OpenCalls();
		for (const { byName } of this.#entries.values()) copy.add(byName.call as Call);
		return copy;
	}

	get(key: number): Call | undefined {
		return this.#entries.get(key)?.byName.call;
	}

	add(call: Call): void {
		this.delete(call.key); // only a forged log repeats a key
		const byName = this.#byName.add(keyAt(call.from, call.name), call);
		const byScope = call.scope === null ? null : this.#byScope.add(call.scope, call);
		makeRoom(this.#entries.set(call.key, { byName, byScope }), this.delete);
	}

	/** The call stays open, and keeps its age. */
	markCounted(call: Call): void {
		const entry = this.#entries.get(call.key);
		if (entry === undefined) return;
		entry.byName.call = { ...call, needsOutcome: false };
		if (entry.byScope !== null) entry.byScope.call = entry.byName.call;
	}

	readonly delete = (key: number): void => {
		const entry = this.#entries.get(key);
		if (entry === undefined) return;
		this.#entries.delete(key);
		this.#byName.delete(entry.byName);
		if (entry.byScope !== null) this.#byScope.delete(entry.byScope);
	};

	deleteFrom(node: number): void {
		for (const [key, { byName }] of this.#entries) if (byName.call?.from === node) this.delete(key);
	}

	oldest({ from, name }: Pick<Call, "from" | "name">): Call | undefined {
		return this.#byName.first(keyAt(from, name))?.call;
	}

	hasSeveral({ from, name }: Pick<Call, "from" | "name">): boolean {
		return this.#byName.first(keyAt(from, name))?.next.call !== undefined;
	}

	oldestUntraced({ from, name }: Pick<Call, "from" | "name">): Call | undefined {
		let link = this.#byName.first(keyAt(from, name));
		while (link?.call !== undefined && link.call.scope !== null) link = link.next;
		return link?.call;
	}

	oldestIn(scope: number): Call | undefined {
		return this.#byScope.first(scope)?.call;
	}

	/** Oldest first. */
	allIn(scope: number): readonly Call[] {
		const first = this.#byScope.first(scope);
		if (first === undefined) return noCalls;
		const calls: Call[] = [];
		for (let link = first; link.call !== undefined; link = link.next) calls.push(link.call);
		return calls;
	}
}
