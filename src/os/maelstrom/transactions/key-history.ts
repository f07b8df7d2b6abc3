/**
 * The transactions that clients observed, and their reads and writes by key. Each value is written to a key only once,
 * so a read names the writes that it saw. Pure.
 */
import type { AnomalyTransaction } from "../../../shared/check/anomaly.ts";
import type { Element, MicroOperation } from "../fact-names.ts";

export interface Transaction extends Omit<AnomalyTransaction, "name" | "operations"> {
	/** Reads have their results only if the transaction is committed. */
	readonly steps: readonly MicroOperation[];
}

/** A transaction by its index in the history, or one of its steps. */
export interface Place {
	readonly transaction: number;
	readonly operation: number | null;
}

interface Step extends Place {
	readonly operation: number;
	readonly key: number;
}

/** A write to a register, or an append to a list. */
export interface Write extends Step {
	readonly value: Element;
	/** The same transaction's writes to the key before and after this one. */
	readonly previous: Write | null;
	next: Write | null;
}

/** A read of a committed transaction. */
export interface Read extends Step {
	/** The elements of a list, or the value of a register. Empty for null. */
	readonly values: readonly Element[];
	/** The same transaction's latest earlier read of the key, and its latest earlier write to it. */
	readonly previous: Read | null;
	readonly ownWrite: Write | null;
	/** The same transaction's last write to the key, before or after this read. */
	finalWrite: Write | null;
}

export interface KeyHistory {
	/** By value. Writes and reads are in the order of the history. */
	readonly writes: Map<Element, Write>;
	readonly reads: Read[];
}

export interface IndexedHistory {
	readonly datatype: "list" | "register";
	/** In the order of their calls. */
	readonly transactions: readonly Transaction[];
	readonly keys: ReadonlyMap<number, KeyHistory>;
	/** False if a value is written to a key twice. Reads then do not name their writes. */
	readonly hasUniqueWrites: boolean;
}

const noValues: readonly Element[] = [];

function valuesOf(value: MicroOperation[2]): readonly Element[] {
	if (value === null) return noValues;
	return typeof value === "object" ? value : [value];
}

export function indexHistory(
	datatype: IndexedHistory["datatype"],
	transactions: readonly Transaction[],
): IndexedHistory {
	const keys = new Map<number, KeyHistory>();
	let hasUniqueWrites = true;
	for (const [transaction, { steps, outcome }] of transactions.entries()) {
		const lastWrites = new Map<number, Write>();
		const reads: Read[] = [];
		for (const [operation, [kind, key, value]] of steps.entries()) {
			const history: KeyHistory = keys.get(key) ?? { writes: new Map(), reads: [] };
			keys.set(key, history);
			const ownWrite = lastWrites.get(key) ?? null;
			if (kind !== "r") {
				const write: Write = { transaction, operation, key, value: value as Element, previous: ownWrite, next: null };
				if (ownWrite !== null) ownWrite.next = write;
				hasUniqueWrites &&= !history.writes.has(write.value);
				history.writes.set(write.value, write);
				lastWrites.set(key, write);
			} else if (outcome === "committed") {
				const latest = history.reads.at(-1);
				const previous = latest?.transaction === transaction ? latest : null;
				const read: Read = {
					transaction,
					operation,
					key,
					values: valuesOf(value),
					previous,
					ownWrite,
					finalWrite: null,
				};
				history.reads.push(read);
				reads.push(read);
			}
		}
		for (const read of reads) read.finalWrite = lastWrites.get(read.key) ?? null;
	}
	return { datatype, transactions, keys, hasUniqueWrites };
}

/** Whether the read is its transaction's first use of the key, and so shows the state that others left. */
export const isExternal = (read: Read): boolean => read.previous === null && read.ownWrite === null;

/** The writes of the values that a read returned. The history must have no read of a value that nobody wrote. */
export const writesSeen = ({ writes }: KeyHistory, read: Read): readonly Write[] =>
	read.values.map((value) => writes.get(value) as Write);

/** The first of the longest reads, or null if the key has no read. */
export const longestRead = ({ reads }: KeyHistory): Read | null =>
	reads.reduce<Read | null>(
		(best, read) => (best === null || read.values.length > best.values.length ? read : best),
		null,
	);

export const isPrefix = (shorter: Read, longer: Read): boolean =>
	shorter.values.every((value, position) => value === longer.values[position]);
