/**
 * Publishes the content of a server's log, so that Raft's invariants can be checked (invariants.ts). Each entry has a
 * chain value: a hash of the entry and of all entries before it. If two logs have the same chain value at an index,
 * they are equal up to there. Pure.
 */

import type { NodeContext } from "../../core/node-api.ts";
import { encode } from "../../shared/codec.ts";
import { required } from "../../shared/errors.ts";
import type { FactValue } from "../../shared/fact.ts";
import {
	entriesAppended,
	entriesCommitted,
	type Link,
	leaderElected,
	logRecovered,
	snapshotInstalled,
} from "./fact-names.ts";
import type { Entry } from "./types.ts";

/** @source FNV-1a, 32 bits */
function folded(hash: number, byte: number): number {
	return Math.imul(hash ^ byte, 16_777_619) >>> 0;
}

function chained(previous: number, { term, body }: Entry): number {
	let hash = 2_166_136_261;
	for (let word = previous, i = 0; i < 4; i++, word >>>= 8) hash = folded(hash, word & 0xff);
	for (let word = term, i = 0; i < 4; i++, word >>>= 8) hash = folded(hash, word & 0xff);
	for (const byte of encode(body)) hash = folded(hash, byte);
	return hash;
}

/** Number of entries that the window shows. */
const tailEntries = 16;

export class LogFacts {
	readonly #ctx: NodeContext;
	#baseIndex = 0;
	#baseChain = 0;
	#chains: number[] = [];
	/** Terms of the last entries, at most as many as the window shows. */
	#tail: number[] = [];

	constructor(ctx: NodeContext) {
		this.#ctx = ctx;
	}

	/** Chain value at `index`, which is in the log or is the end of the snapshot. */
	chainAt(index: number): number {
		if (index === this.#baseIndex) return this.#baseChain;
		return required(this.#chains[index - this.#baseIndex - 1], "the chain value of an entry");
	}

	recovered(base: { readonly index: number; readonly chain: number }, entries: readonly Entry[]): void {
		this.#rebase(base);
		this.#ctx.fact(logRecovered, { ...base, links: this.#extend(entries) });
	}

	appended(after: number, entries: readonly Entry[]): void {
		const length = Math.max(0, after - this.#baseIndex);
		this.#tail.length = Math.max(0, this.#tail.length - (this.#chains.length - length));
		this.#chains.length = length;
		const links = this.#extend(entries);
		this.#ctx.fact(entriesAppended, { after, links, tail: [...this.#tail] });
	}

	installed(base: FactValue<typeof snapshotInstalled>): void {
		this.#rebase(base);
		this.#ctx.fact(snapshotInstalled, base);
	}

	committed(index: number, term: number): void {
		this.#ctx.fact(entriesCommitted, { index, chain: this.chainAt(index), term });
	}

	leads(term: number): void {
		this.#ctx.fact(leaderElected, { term });
	}

	/** Entries up to `index` were removed from the log. */
	compacted(index: number): void {
		const chain = this.chainAt(index);
		this.#chains = this.#chains.slice(index - this.#baseIndex);
		this.#baseIndex = index;
		this.#baseChain = chain;
	}

	#rebase({ index, chain }: { readonly index: number; readonly chain: number }): void {
		this.#baseIndex = index;
		this.#baseChain = chain;
		this.#chains = [];
		this.#tail = [];
	}

	#extend(entries: readonly Entry[]): Link[] {
		for (const { term } of entries.slice(-tailEntries)) this.#tail.push(term);
		this.#tail = this.#tail.slice(-tailEntries);
		return entries.map((entry) => {
			const chain = chained(this.#chains[this.#chains.length - 1] ?? this.#baseChain, entry);
			this.#chains.push(chain);
			return [entry.term, chain];
		});
	}
}
