/**
 * Checks that a client reads its own writes, or that its reads never go back, from the clients' histories. One value
 * counts as older than another only if its write was acknowledged, or last appended by a primary, before the other was
 * sent. So a violation among overlapping writes can be missed. Pure.
 *
 * @source Terry and others, Session Guarantees for Weakly Consistent Replicated Data (PDIS 1994)
 */
import type { Fact, InvariantFold, NodeEvent } from "../../core/node-api.ts";
import type { CitedRequest } from "../../shared/check/violation.ts";
import { type FactValue, isFact } from "../../shared/fact.ts";
import { answerReceived, requestSent } from "../store/fact-names.ts";
import { entryAppended, shownValueLength } from "./fact-names.ts";

/** All writes of one value to one key. Times count the facts. */
interface Writes {
	readonly value: string;
	readonly firstSent: number;
	lastSent: number;
	lastAcknowledged: number;
	unacknowledged: number;
}

/** A value, and when the client sent the request from which it knows it. */
interface Known {
	readonly writes: Writes;
	readonly calledUs: number;
}

interface Pending extends FactValue<typeof requestSent> {
	readonly calledUs: number;
	/** The newest value of the key that the client knew when it sent the request. */
	readonly known: Known | undefined;
}

/** The oldest entries beyond this are forgotten, which can hide a violation but never causes one. */
const entriesMax = 100_000;

function setBounded<Value>(map: Map<string, Value>, key: string, value: Value): void {
	map.set(key, value);
	if (map.size <= entriesMax) return;
	const [oldest = key] = map.keys();
	map.delete(oldest);
}

const entryName = (key: string, value: string): string => JSON.stringify([key, value.slice(0, shownValueLength)]);

export class SessionGuarantee implements InvariantFold {
	static readonly facts = [requestSent, answerReceived, entryAppended] as const;
	readonly #source: "write" | "read";
	readonly #writes = new Map<string, Writes>();
	/** When a primary last appended a value. This dates a write whose client got no answer. */
	readonly #appended = new Map<string, number>();
	readonly #pending = new Map<string, Pending>();
	/** By client and key. A session ends when its client crashes. */
	readonly #known = new Map<string, Map<string, Known>>();
	#time = 0;
	#isTested = false;
	#cited: readonly CitedRequest[] = [];

	/** @param source the client's earlier requests that a read must not fall behind */
	constructor(source: "write" | "read") {
		this.#source = source;
	}

	onNodeEvent({ node, kind }: NodeEvent): null {
		if (kind === "crashed") this.#known.delete(node);
		return null;
	}

	onFact(fact: Fact): string | null {
		const { node } = fact;
		this.#time++;
		if (isFact(fact, requestSent)) this.#onSent(node, fact.value, fact.atUs);
		if (isFact(fact, entryAppended)) this.#onEntry(fact.value);
		if (!isFact(fact, answerReceived)) return null;
		const id = `${node} ${fact.value.id}`;
		const request = this.#pending.get(id);
		this.#pending.delete(id);
		if (request === undefined) return null;
		const { key, operation } = request;
		const writes = this.#writes.get(JSON.stringify([key, fact.value.value]));
		if (operation.kind === "read") return this.#onRead(node, request, fact.value.value === null ? null : writes);
		if (writes === undefined || !fact.value.succeeded) return null;
		writes.unacknowledged--;
		writes.lastAcknowledged = this.#time;
		if (this.#source === "write") this.#learn(node, request, writes);
		return null;
	}

	#onEntry({ about, value }: FactValue<typeof entryAppended>): void {
		if (about !== null && value !== null) setBounded(this.#appended, entryName(about, value), this.#time);
	}

	#onSent(node: string, request: FactValue<typeof requestSent>, calledUs: number): void {
		const { id, key, operation } = request;
		setBounded(this.#pending, `${node} ${id}`, { ...request, calledUs, known: this.#known.get(node)?.get(key) });
		if (operation.kind === "read") return;
		const { value } = operation;
		const name = JSON.stringify([key, value]);
		const writes = this.#writes.get(name) ?? {
			value,
			firstSent: this.#time,
			lastSent: 0,
			lastAcknowledged: 0,
			unacknowledged: 0,
		};
		writes.lastSent = this.#time;
		writes.unacknowledged++;
		setBounded(this.#writes, name, writes);
	}

	#learn(node: string, { key, calledUs }: Pending, writes: Writes): void {
		const byKey = this.#known.get(node) ?? new Map<string, Known>();
		this.#known.set(node, byKey);
		if (writes.firstSent > (byKey.get(key)?.writes.firstSent ?? 0)) setBounded(byKey, key, { writes, calledUs });
	}

	/** @param read null if the key had no value, and undefined if no client of the history wrote the value */
	#onRead(node: string, request: Pending, read: Writes | null | undefined): string | null {
		const { key, known } = request;
		if (read === undefined) return null;
		if (read !== null && this.#source === "read") this.#learn(node, request, read);
		if (known === undefined) return null;
		this.#isTested = true;
		const { firstSent } = known.writes;
		const isKnownAsOlder = read === null || (read.unacknowledged === 0 && read.lastAcknowledged < firstSent);
		if (!isKnownAsOlder && !this.#isLastAppendedBefore(key, read, firstSent)) return null;
		this.#cited = [request, known].map(({ calledUs }) => ({ client: node, calledUs }));
		const before = `${node} ${this.#source === "write" ? "wrote" : "read"} “${known.writes.value}”`;
		const after = read === null ? "no value" : `the older value “${read.value}”`;
		return `${before} ${this.#source === "write" ? "to" : "from"} ${key}, and then read ${after}`;
	}

	/** A value that was sent again since may have an entry that its primary never reported. */
	#isLastAppendedBefore(key: string, { value, lastSent, lastAcknowledged }: Writes, time: number): boolean {
		const appended = this.#appended.get(entryName(key, value));
		return appended !== undefined && Math.max(appended, lastSent, lastAcknowledged) < time;
	}

	requests(): readonly CitedRequest[] {
		return this.#cited;
	}

	undecided(): string | null {
		if (this.#isTested) return null;
		return this.#source === "write" ? "no client read a key that it had written" : "no client read a key twice";
	}
}
