/**
 * Shortens an anomaly's transactions and lists to a bounded size, for check results and for the picture. Gaps mark
 * what is left out, and the evidence stays. Pure.
 */
import { required } from "../errors.ts";
import type { Anomaly, AnomalyPlace, AnomalyTransaction, MicroOperation, Scalar } from "./anomaly.ts";

/** Consecutive operations or list elements that are left out. */
export interface Gap {
	readonly omittedCount: number;
}

export interface OperationExcerpt extends Omit<MicroOperation, "value"> {
	readonly value?: Scalar | readonly (Scalar | Gap)[] | null;
}

export interface TransactionExcerpt extends Omit<AnomalyTransaction, "operations"> {
	readonly operations: readonly (OperationExcerpt | Gap)[];
}

/** The indexes of its places count a gap as one operation. */
export interface AnomalyExcerpt extends Omit<Anomaly, "transactions"> {
	readonly transactions: readonly TransactionExcerpt[];
}

export interface ExcerptSize {
	/** For each transaction. Operations that are evidence stay even if there are more. */
	readonly operationsMax: number;
	/** For each list. */
	readonly elementsMax: number;
}

/** What a check result holds. `itemsMax` bounds the transactions, the edges and the marked operations. */
export const anomalyLimits = { itemsMax: 64, operationsMax: 32, elementsMax: 32, textCharsMax: 4_096 } as const;

export function isGap(item: Scalar | OperationExcerpt | Gap): item is Gap {
	return typeof item === "object" && "omittedCount" in item;
}

/** Both ends of every edge, and the marked operations. */
export function evidencePlaces({ edges, marked }: Pick<Anomaly, "edges" | "marked">): readonly AnomalyPlace[] {
	return [...edges.flatMap(({ from, to }) => [from, to]), ...marked];
}

/** @returns the kept items with gaps between them, and the new index of each kept item */
function keepOnly<Item extends Scalar | OperationExcerpt>(
	items: readonly (Item | Gap)[],
	kept: ReadonlySet<number>,
): { readonly items: readonly (Item | Gap)[]; readonly newIndexes: ReadonlyMap<number, number> } {
	const result: (Item | Gap)[] = [];
	const newIndexes = new Map<number, number>();
	for (const [i, item] of items.entries()) {
		if (kept.has(i) && !isGap(item)) {
			newIndexes.set(i, result.length);
			result.push(item);
			continue;
		}
		const omittedCount = isGap(item) ? item.omittedCount : 1;
		const last = result.at(-1);
		if (last !== undefined && isGap(last))
			result[result.length - 1] = { omittedCount: last.omittedCount + omittedCount };
		else result.push({ omittedCount });
	}
	return { items: result, newIndexes };
}

function clip(text: string): string {
	const { textCharsMax } = anomalyLimits;
	return text.length <= textCharsMax ? text : `${text.slice(0, textCharsMax - 1).toWellFormed()}…`;
}

const clipScalar = <Value>(value: Value): Value | string => (typeof value === "string" ? clip(value) : value);

/** What makes an element of a list worth keeping. */
interface Clues {
	/** The operations that are evidence. */
	readonly operations: readonly OperationExcerpt[];
	/** The words and numbers of the sentences. */
	readonly words: ReadonlySet<string>;
}

function findClues(anomaly: AnomalyExcerpt): Clues {
	const operations = evidencePlaces(anomaly).flatMap(({ transaction, operation }) => {
		const item = operation === null ? undefined : anomaly.transactions[transaction]?.operations[operation];
		return item === undefined || isGap(item) ? [] : [item];
	});
	const text = [...anomaly.edges.map(({ sentence }) => sentence), anomaly.conclusion].join(" ");
	return { operations, words: new Set(text.match(/-?\w+(\.\d+)?/g)) };
}

/** Keeps the last element, those that the evidence appends, those that the sentences name, the first, then the end. */
function shortenList(
	list: readonly (Scalar | Gap)[],
	key: Scalar,
	clues: Clues,
	elementsMax: number,
): readonly (Scalar | Gap)[] {
	const appended = new Set(clues.operations.filter((other) => other.key === key).map(({ value }) => value));
	const indexes = [...list.keys()].filter((i) => !isGap(list[i] as Scalar | Gap)).reverse();
	const byPriority = new Set([
		...indexes.slice(0, 1),
		...indexes.filter((i) => appended.has(list[i] as Scalar)),
		...indexes.filter((i) => clues.words.has(String(list[i]))),
		...indexes.slice(-1),
		...indexes,
	]);
	return keepOnly(list, new Set([...byPriority].slice(0, elementsMax))).items.map(clipScalar);
}

function shortenOperation({ kind, key, value }: OperationExcerpt, clues: Clues, elementsMax: number): OperationExcerpt {
	if (value === undefined) return { kind, key: clipScalar(key) };
	const isList = typeof value === "object" && value !== null;
	return {
		kind,
		key: clipScalar(key),
		value: isList ? shortenList(value, key, clues, elementsMax) : clipScalar(value),
	};
}

/** Keeps the evidence, then other operations on its keys, then the first operations. */
function selectOperations(
	operations: TransactionExcerpt["operations"],
	evidence: readonly number[],
	clues: Clues,
	operationsMax: number,
): ReadonlySet<number> {
	const keys = new Set(clues.operations.map(({ key }) => key));
	const candidates = operations.flatMap((item, i) => (isGap(item) ? [] : [{ i, isRelated: keys.has(item.key) }]));
	const kept = new Set(evidence);
	for (const { i } of [...candidates.filter(({ isRelated }) => isRelated), ...candidates])
		if (kept.size < operationsMax) kept.add(i);
	return kept;
}

export function shortenAnomaly(anomaly: AnomalyExcerpt, { operationsMax, elementsMax }: ExcerptSize): AnomalyExcerpt {
	const clues = findClues(anomaly);
	const places = evidencePlaces(anomaly);
	const shortened = anomaly.transactions.map(({ operations }, i) => {
		const evidence = places.flatMap(({ transaction, operation }) =>
			transaction === i && operation !== null ? [operation] : [],
		);
		return keepOnly(operations, selectOperations(operations, evidence, clues, operationsMax));
	});
	const move = ({ transaction, operation }: AnomalyPlace): AnomalyPlace => ({
		transaction,
		operation:
			operation === null ? null : required(shortened[transaction]?.newIndexes.get(operation), "an evidence operation"),
	});
	return {
		name: anomaly.name,
		title: anomaly.title,
		transactions: anomaly.transactions.map(({ name, client, server, calledUs, answeredUs, outcome }, i) => {
			const { items } = required(shortened[i], "a shortened transaction");
			const operations = items.map((item) => (isGap(item) ? item : shortenOperation(item, clues, elementsMax)));
			return { name, client, server, calledUs, answeredUs, outcome, operations };
		}),
		edges: anomaly.edges.map(({ kind, key, from, to, sentence }) => ({
			kind,
			key: clipScalar(key),
			from: move(from),
			to: move(to),
			sentence: clip(sentence),
		})),
		marked: anomaly.marked.map(move),
		conclusion: clip(anomaly.conclusion),
	};
}

/** The anomaly as a check result holds it, or null if it has too many transactions, edges or marks for a picture. */
export function excerptOf(anomaly: Anomaly): AnomalyExcerpt | null {
	const { transactions, edges, marked } = anomaly;
	if (Math.max(transactions.length, edges.length, marked.length) > anomalyLimits.itemsMax) return null;
	return shortenAnomaly(anomaly, anomalyLimits);
}
