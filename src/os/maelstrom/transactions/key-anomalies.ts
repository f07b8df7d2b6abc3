/** The anomalies that two reads of one key show. Pure. */
import type { Element } from "../fact-names.ts";
import { type ExplainedEdge, type Finding, missedWriteSentence, type Names, readText } from "./finding.ts";
import { type IndexedHistory, isExternal, isPrefix, type KeyHistory, type Read, type Write } from "./key-history.ts";

/** A list only grows at its end, so of any two reads one is a prefix of the other. */
export function findIncompatibleOrder(history: IndexedHistory, { reads }: KeyHistory): Finding | null {
	let longest = reads[0];
	if (history.datatype !== "list" || longest === undefined) return null;
	for (const read of reads) {
		if (isPrefix(read, longest)) continue;
		if (isPrefix(longest, read)) {
			longest = read;
			continue;
		}
		const earlier = longest;
		const fork = read.values.findIndex((value, position) => value !== earlier.values[position]);
		const transactions = [...new Set([earlier.transaction, read.transaction])];
		const both = `T1 ${readText(history, earlier, fork)}, and ${transactions.length === 1 ? "then" : "T2"} ${readText(history, read, fork)}.`;
		return {
			name: "incompatible-order",
			title: "two versions of one list",
			transactions,
			edges: [],
			marked: [earlier, read],
			conclusion: `${both} A list only grows at its end, so element number ${fork + 1} cannot be both ${earlier.values[fork]} and ${read.values[fork]}.`,
		};
	}
	return null;
}

interface Update {
	readonly read: Read;
	readonly write: Write;
}

function missedUpdate(history: IndexedHistory, { read }: Update, { write }: Update, names: Names): ExplainedEdge {
	return { kind: "rw", from: read, to: write, sentence: missedWriteSentence(history, read, write, names) };
}

/** Two transactions read the same version of a key, and both change it. The key's reads must be compatible. */
export function findLostUpdate(history: IndexedHistory, { reads }: KeyHistory): Finding | null {
	const updates = new Map<Element | undefined, Update>();
	for (const read of reads) {
		if (!isExternal(read) || read.finalWrite === null) continue;
		const version = read.values.at(-1);
		const first = updates.get(version);
		const second = { read, write: read.finalWrite };
		if (first === undefined) {
			updates.set(version, second);
			continue;
		}
		return {
			name: "lost-update",
			title: "lost update",
			transactions: [first.read.transaction, read.transaction],
			edges: [missedUpdate(history, first, second, ["T1", "T2"]), missedUpdate(history, second, first, ["T2", "T1"])],
			marked: [],
			conclusion: "Both changed the key and committed, but whichever came second had to see the change of the first.",
		};
	}
	return null;
}
