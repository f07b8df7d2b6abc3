/** The anomalies that a single read shows. Pure. */
import type { Element } from "../fact-names.ts";
import { type Finding, listText, readText, writeReadSentence, writeText, writeVerb } from "./finding.ts";
import { type IndexedHistory, type KeyHistory, type Read, type Write, writesSeen } from "./key-history.ts";
import type { Isolation } from "./models.ts";

interface ReadCase {
	readonly history: IndexedHistory;
	readonly key: KeyHistory;
	readonly read: Read;
}

type ReadRule = (readCase: ReadCase) => Finding | null;
type Wording = Pick<Finding, "name" | "title" | "conclusion">;

/** T1 is the reader. */
function inReader(read: Read, wording: Wording, cause: Read | Write | null = null): Finding {
	return { ...wording, transactions: [read.transaction], edges: [], marked: cause === null ? [read] : [cause, read] };
}

/** T1 is the writer, and T2 the reader. */
function betweenWriterAndReader({ history, read }: ReadCase, write: Write, wording: Wording): Finding {
	const sentence = writeReadSentence(history, write, ["T1", "T2"]);
	const edges = [{ kind: "wr", from: write, to: read, sentence }] as const;
	return { ...wording, transactions: [write.transaction, read.transaction], edges, marked: [] };
}

function hintAt(value: Element): string {
	if (typeof value === "string") return " The clients write only integers.";
	return value === 0 ? " A key without a value must be read as null, not as 0." : "";
}

const unwrittenValue: ReadRule = ({ history, key, read }) => {
	const position = read.values.findIndex((value) => !key.writes.has(value));
	const value = read.values[position];
	if (value === undefined) return null;
	return inReader(read, {
		name: "garbage-read",
		title: "value that nobody wrote",
		conclusion: `T1 ${readText(history, read, position)}, but no transaction ${writeVerb(history)} ${value} to that key.${hintAt(value)}`,
	});
};

const duplicateElement: ReadRule = ({ history, read }) => {
	if (read.values.length < 2) return null;
	const seen = new Set<Element>();
	for (const [position, value] of read.values.entries()) {
		if (seen.has(value))
			return inReader(read, {
				name: "duplicate-elements",
				title: "append applied twice",
				conclusion: `T1 ${readText(history, read, position)}. The list has ${value} more than once, but it was appended only once.`,
			});
		seen.add(value);
	}
	return null;
};

const abortedRead: ReadRule = (readCase) => {
	const { history, key, read } = readCase;
	const outcomeOf = ({ transaction }: Write): unknown => history.transactions[transaction]?.outcome;
	const writes = writesSeen(key, read);
	const aborted = writes.find((write) => outcomeOf(write) === "aborted");
	if (aborted === undefined) return null;
	const server = history.transactions[aborted.transaction]?.server;
	const promise = `But ${server} answered T1 with a definite error, which promises that T1 had no effect.`;
	const later = writes.slice(writes.indexOf(aborted)).find((write) => outcomeOf(write) === "committed");
	if (later === undefined)
		return betweenWriterAndReader(readCase, aborted, { name: "G1a", title: "aborted read", conclusion: promise });
	return betweenWriterAndReader(readCase, aborted, {
		name: "dirty-update",
		title: "append on top of an aborted one",
		conclusion: `${promise} A committed transaction even appended ${later.value} after it.`,
	});
};

const futureRead: ReadRule = ({ history, key, read }) => {
	if (read.finalWrite === null) return null;
	const writes = writesSeen(key, read);
	const later = writes.find((write) => write.transaction === read.transaction && write.operation > read.operation);
	if (later === undefined) return null;
	const conclusion = `T1 ${readText(history, read, writes.indexOf(later))}, but it ${writeVerb(history)} ${later.value} only in a later step. The steps of a transaction must run in order.`;
	return inReader(read, { name: "future-read", title: "read of its own later write", conclusion }, later);
};

const intermediateRead: ReadRule = (readCase) => {
	const { history, key, read } = readCase;
	const value = read.values.at(-1);
	const last = value === undefined ? undefined : key.writes.get(value);
	if (last === undefined || last.next === null || last.transaction === read.transaction) return null;
	const finding = betweenWriterAndReader(readCase, last, {
		name: "G1b",
		title: "intermediate read",
		conclusion: `But T2 did not see ${writeText(history, "T1", last.next)} to the same key, so it saw T1 half done.`,
	});
	return { ...finding, marked: [last.next] };
};

/** A transaction's appends to a key are in the list in their order, and without gaps. */
const disorderedAppends: ReadRule = (readCase) => {
	const { history, key, read } = readCase;
	if (history.datatype !== "list") return null;
	const writes = writesSeen(key, read);
	const latest = new Map<number, Write>();
	for (const [position, write] of writes.entries()) {
		const { previous, transaction } = write;
		if (previous === null && write.next === null) continue;
		if (previous !== null && latest.get(transaction) !== previous) {
			const isOwn = transaction === read.transaction;
			const conclusion = `T1 appended ${previous.value} before ${write.value}, but ${isOwn ? "it" : "T2"} ${readText(history, read, position)}.`;
			const wording = { name: "incompatible-order", title: "appends out of order", conclusion };
			if (isOwn) return inReader(read, wording, previous);
			return { ...betweenWriterAndReader(readCase, write, wording), marked: [previous] };
		}
		latest.set(transaction, write);
	}
	return null;
};

/** The values that the transaction has written to the key since its previous read of it, or else since its start. */
function ownValuesSince({ ownWrite, previous }: Read): readonly Element[] {
	const values: Element[] = [];
	for (let write = ownWrite; write !== null && write.operation > (previous?.operation ?? -1); write = write.previous)
		values.push(write.value);
	return values.reverse();
}

/** A read must agree with the earlier steps of its own transaction. */
const internalInconsistency: ReadRule = ({ history, read }) => {
	const { previous, ownWrite, values } = read;
	if (previous === null && ownWrite === null) return null;
	const written = ownValuesSince(read);
	const known = [...(previous?.values ?? []), ...written];
	const expected = history.datatype === "list" ? known : known.slice(-1);
	// Without an earlier read, only the end of a list is known.
	const compared = previous === null ? values.slice(-expected.length) : values;
	if (compared.length === expected.length && compared.every((value, index) => value === expected[index])) return null;
	const difference = previous === null ? undefined : values.findIndex((value, index) => value !== expected[index]);
	const focus = difference === -1 ? values.length : difference;
	if (previous !== null && written.length === 0) {
		const conclusion = `T1 ${readText(history, previous, focus)}, and then ${readText(history, read, focus)}, although it had not changed the key in between.`;
		return inReader(read, { name: "internal", title: "non-repeatable read", conclusion }, previous);
	}
	const expectation =
		history.datatype === "list"
			? `the list must ${previous === null ? "end with" : "be"} ${listText(expected, focus)}`
			: `the value must be ${expected[0]}`;
	const conclusion = `T1 ${readText(history, read, focus)}, but after its own earlier steps ${expectation}.`;
	return inReader(read, { name: "internal", title: "read that contradicts its own transaction", conclusion }, ownWrite);
};

/** Each rule may assume that the read has passed those before it. */
const uncommittedRules = [unwrittenValue, duplicateElement];
const committedRules = [...uncommittedRules, abortedRead, futureRead, disorderedAppends, intermediateRead];
const snapshotRules = [...committedRules, internalInconsistency];

const rulesByLevel: { readonly [level in Isolation]: readonly ReadRule[] } = {
	uncommitted: uncommittedRules,
	committed: committedRules,
	snapshot: snapshotRules,
	serial: snapshotRules,
};

/** The first anomaly among the reads of a key that the level forbids. */
export function findReadAnomaly(history: IndexedHistory, key: KeyHistory, isolation: Isolation): Finding | null {
	for (const read of key.reads) {
		const readCase = { history, key, read };
		for (const rule of rulesByLevel[isolation]) {
			const finding = rule(readCase);
			if (finding !== null) return finding;
		}
	}
	return null;
}
