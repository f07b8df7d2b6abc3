/** An anomaly as the parts of the checker report it, and the words that their sentences share. Pure. */
import type { DependencyKind } from "../../../shared/check/anomaly.ts";
import type { IndexedHistory, Place, Read, Write } from "./key-history.ts";

export interface ExplainedEdge {
	readonly kind: DependencyKind;
	readonly from: Place;
	readonly to: Place;
	readonly sentence: string;
}

/** The fields are those of `Anomaly`, but places refer to the history. */
export interface Finding {
	readonly name: string;
	readonly title: string;
	/** Indexes into the history, without repeats. The sentences call them T1, T2 and so on. */
	readonly transactions: readonly number[];
	readonly edges: readonly ExplainedEdge[];
	readonly marked: readonly Place[];
	readonly conclusion: string;
}

export const transactionName = (position: number): string => `T${position + 1}`;

/** The names of the transactions at the start and at the end of an edge. */
export type Names = readonly [from: string, to: string];

const elementsShownMax = 6;

/** `[1, 2]`. A long list is cut to the elements around `focus`, which is its end by default: `[…, 8, 9]`. */
export function listText(values: Read["values"], focus = values.length): string {
	const start = Math.max(0, Math.min(focus - elementsShownMax / 2, values.length - elementsShownMax));
	const end = start + elementsShownMax;
	const shown = [...(start > 0 ? ["…"] : []), ...values.slice(start, end), ...(end < values.length ? ["…"] : [])];
	return `[${shown.join(", ")}]`;
}

/** `read [1, 2] from key 5`, `read 3 from key 5` or `found key 5 empty` */
export function readText({ datatype }: IndexedHistory, { key, values }: Read, focus?: number): string {
	if (values.length === 0) return `found key ${key} empty`;
	return `read ${datatype === "list" ? listText(values, focus) : values[0]} from key ${key}`;
}

export const writeVerb = ({ datatype }: IndexedHistory): string => (datatype === "list" ? "appended" : "wrote");

/** `T2's append of 4` */
export const writeText = ({ datatype }: IndexedHistory, owner: string, { value }: Write): string =>
	`${owner}'s ${datatype === "list" ? "append" : "write"} of ${value}`;

/** `T1 appended 3 to key 5, and T2 read it.` */
export const writeReadSentence = (history: IndexedHistory, write: Write, [writer, reader]: Names): string =>
	`${writer} ${writeVerb(history)} ${write.value} to key ${write.key}, and ${reader} read it.`;

/** `T1 found key 5 empty and missed T2's write of 3, so it must come before T2.` */
export const missedWriteSentence = (
	history: IndexedHistory,
	read: Read,
	write: Write,
	[reader, writer]: Names,
): string =>
	`${reader} ${readText(history, read)} and missed ${writeText(history, writer, write)}, so it must come before ${writer}.`;
