/**
 * Infers the dependencies between transactions that hold in every execution that the model allows and that explains the
 * history. The history must be free of the model's anomalies in read-anomalies.ts and key-anomalies.ts. Pure.
 *
 * @source Kingsbury and Alvaro, Elle: Inferring Isolation Anomalies from Experimental Observations (2020), section 4
 */
import { DependencyGraph, type Reason, readWrite, type Sequence, writeRead, writeWrite } from "./graph.ts";
import {
	type IndexedHistory,
	isExternal,
	isPrefix,
	type KeyHistory,
	longestRead,
	type Place,
	type Read,
	type Write,
	writesSeen,
} from "./key-history.ts";
import { forbidsMissedWrites, type ModelRule } from "./models.ts";
import { TimeOrder, timeOrderingsUpTo } from "./time-order.ts";

interface Inference {
	readonly history: IndexedHistory;
	readonly rule: ModelRule;
	readonly graph: DependencyGraph;
	readonly isCommitted: (place: Place) => boolean;
}

/** A transaction with unknown outcome has committed if its write was read, unless the model allows dirty reads. */
function findCommitted({ transactions, keys }: IndexedHistory, { isolation }: ModelRule): readonly boolean[] {
	const committed = transactions.map(({ outcome }) => outcome === "committed");
	if (isolation === "uncommitted") return committed;
	for (const key of keys.values())
		for (const read of key.reads) for (const { transaction } of writesSeen(key, read)) committed[transaction] = true;
	return committed;
}

/** Lets each of `ordered` precede the later ones, and all of `unordered`. */
function linkAppends(graph: DependencyGraph, ordered: readonly Write[], unordered: readonly Write[]): Sequence {
	const appends = [...ordered, ...unordered];
	const sequence = graph.addSequence(appends);
	for (const [position, append] of ordered.entries())
		if (appends[position + 1]?.transaction !== append.transaction)
			graph.link(writeWrite, append, sequence, position + 1);
	return sequence;
}

/** With dirty reads, lists can lose elements again. Each read still shows the order of the committed ones. */
function inferFromDirtyLists({ graph, isCommitted }: Inference, key: KeyHistory): void {
	const longest = longestRead(key);
	if (longest === null) return;
	for (const read of key.reads)
		if (read === longest || !isPrefix(read, longest)) linkAppends(graph, writesSeen(key, read).filter(isCommitted), []);
}

/** The longest read gives the order of the appends. Those that no read has come after it, in an unknown order. */
function inferFromList({ graph, rule, isCommitted }: Inference, key: KeyHistory): void {
	const longest = longestRead(key);
	if (longest === null) return;
	const seen = writesSeen(key, longest);
	const seenSet = new Set(seen);
	const unseen = [...key.writes.values()].filter(
		(append) => isCommitted(append) && !seenSet.has(append) && append.transaction !== seen.at(-1)?.transaction,
	);
	const appends = linkAppends(graph, seen, unseen);
	const readsOfOthers: Read[] = [];
	for (const read of key.reads) {
		const hasOwnAppend = seen.slice(0, read.values.length).some(({ transaction }) => transaction === read.transaction);
		const last = seen[read.values.length - 1];
		if (!hasOwnAppend) readsOfOthers.push(read);
		// The order of the appends already places this transaction after the elements before its own.
		else if (last !== undefined && last.transaction !== read.transaction)
			graph.link(writeRead, last, graph.addSequence([read]));
		if (forbidsMissedWrites(rule) && isExternal(read)) graph.link(readWrite, read, appends, read.values.length);
	}
	readsOfOthers.sort((a, b) => a.values.length - b.values.length);
	const reads = graph.addSequence(readsOfOthers);
	let firstReader = 0;
	for (const [position, append] of seen.entries()) {
		while (readsOfOthers[firstReader]?.values.length === position) firstReader++;
		graph.link(writeRead, append, reads, firstReader);
	}
}

/** For each write, the reads of other transactions that returned it. */
function readersByWrite(key: KeyHistory): ReadonlyMap<Write, readonly Read[]> {
	const readers = new Map<Write, Read[]>();
	for (const read of key.reads) {
		const [write] = writesSeen(key, read);
		if (write === undefined || write.transaction === read.transaction) continue;
		const reads = readers.get(write) ?? [];
		reads.push(read);
		readers.set(write, reads);
	}
	return readers;
}

/** A transaction that reads a value and writes the key replaces that value. Without lost updates, these form chains. */
function linkToReplacements(graph: DependencyGraph, readers: ReadonlyMap<Write, readonly Read[]>): void {
	const replacements = new Map<Write, Write>();
	for (const [write, reads] of readers)
		for (const read of reads)
			if (isExternal(read) && read.finalWrite !== null) replacements.set(write, read.finalWrite);
	const replacing = new Set(replacements.values());
	for (const first of replacements.keys()) {
		if (replacing.has(first)) continue;
		const chain: Write[] = [];
		for (let write: Write | undefined = first; write !== undefined; write = replacements.get(write)) chain.push(write);
		const sequence = graph.addSequence(chain);
		for (const [position, write] of chain.entries())
			for (const read of readers.get(write) ?? []) graph.link(readWrite, read, sequence, position + 1);
	}
}

/**
 * A register does not show the order of its writes. A read has certainly missed a write if it found nothing, if the
 * write replaced the value read, or if the model keeps the two writes in the order of time. Write-write dependencies
 * would add no cycle, because each known one runs beside write-read dependencies or the order of time.
 */
function inferFromRegister({ history, graph, rule, isCommitted }: Inference, key: KeyHistory): void {
	const readers = readersByWrite(key);
	for (const [write, reads] of readers) graph.link(writeRead, write, graph.addSequence(reads));
	if (!forbidsMissedWrites(rule)) return;
	const versions = [...key.writes.values()].filter((write) => write.next === null && isCommitted(write));
	const allVersions = graph.addSequence(versions);
	for (const read of key.reads) if (read.values.length === 0) graph.link(readWrite, read, allVersions);
	linkToReplacements(graph, readers);
	for (const ordering of timeOrderingsUpTo(rule.ordering)) {
		const order = new TimeOrder(graph, history.transactions, ordering, versions);
		const reason: Reason = { kind: "rw", ordering };
		for (const [ended, reads] of readers) for (const from of reads) order.linkToLater(reason, { from, ended });
	}
}

function inferFromTime({ history: { transactions }, graph, rule, isCommitted }: Inference): void {
	const places = transactions.map((_, transaction): Place => ({ transaction, operation: null })).filter(isCommitted);
	for (const ordering of timeOrderingsUpTo(rule.ordering)) {
		const order = new TimeOrder(graph, transactions, ordering, places);
		const reason: Reason = { kind: ordering, ordering };
		for (const place of places) order.linkToLater(reason, { from: place, ended: place });
	}
}

export function inferDependencies(history: IndexedHistory, rule: ModelRule): DependencyGraph {
	const committed = findCommitted(history, rule);
	const graph = new DependencyGraph(history.transactions.length);
	const inference: Inference = { history, rule, graph, isCommitted: (place) => committed[place.transaction] === true };
	const allowsDirtyReads = rule.isolation === "uncommitted";
	for (const key of history.keys.values()) {
		if (history.datatype === "list") (allowsDirtyReads ? inferFromDirtyLists : inferFromList)(inference, key);
		// With dirty reads, any order of a register's writes explains its reads.
		else if (!allowsDirtyReads) inferFromRegister(inference, key);
	}
	inferFromTime(inference);
	return graph;
}
