import { expect, test } from "vitest";
import type { Anomaly, AnomalyTransaction, MicroOperation } from "./anomaly.ts";
import { anomalyLimits, excerptOf, shortenAnomaly } from "./anomaly-excerpt.ts";

const transaction = (name: string, operations: readonly MicroOperation[]): AnomalyTransaction => ({
	name,
	client: "c1",
	server: "n0",
	calledUs: 1,
	answeredUs: 2,
	outcome: "committed",
	operations,
});
const range = (length: number): number[] => Array.from({ length }, (_, i) => i);
const appends = range(50).map((i): MicroOperation => ({ kind: "append", key: i === 45 ? 40 : i, value: 10 * i }));
const anomaly: Anomaly = {
	name: "G1a",
	title: "aborted read",
	transactions: [transaction("T1", appends), transaction("T2", [{ kind: "read", key: 40, value: range(1_000) }])],
	edges: [
		{
			kind: "wr",
			key: 40,
			from: { transaction: 0, operation: 40 },
			to: { transaction: 1, operation: 0 },
			sentence: "T2 saw the append of T1.",
		},
	],
	marked: [],
	conclusion: "Nobody appended 700.",
};
const size = { operationsMax: 3, elementsMax: 4 };

test("a long transaction keeps its evidence and other operations on the same key, and edges follow them", () => {
	const { transactions, edges } = shortenAnomaly(anomaly, size);
	expect(transactions[0]?.operations).toEqual([
		appends[0],
		{ omittedCount: 39 },
		appends[40],
		{ omittedCount: 4 },
		appends[45],
		{ omittedCount: 4 },
	]);
	expect(edges[0]?.from).toEqual({ transaction: 0, operation: 2 });
});

test("a long list keeps its last element, the appended one, and those that a sentence names", () => {
	expect(shortenAnomaly(anomaly, size).transactions[1]?.operations[0]).toMatchObject({
		value: [0, { omittedCount: 399 }, 400, { omittedCount: 299 }, 700, { omittedCount: 298 }, 999],
	});
});

test("shortening an excerpt gives the same as shortening the whole anomaly", () => {
	expect(shortenAnomaly(excerptOf(anomaly)!, size)).toEqual(shortenAnomaly(anomaly, size));
});

test("an excerpt has bounded texts, and there is none of a huge cycle", () => {
	expect(excerptOf({ ...anomaly, conclusion: "x".repeat(10_000) })?.conclusion).toHaveLength(
		anomalyLimits.textCharsMax,
	);
	const transactions = range(anomalyLimits.itemsMax + 1).map((i) => transaction(`T${i}`, appends));
	expect(excerptOf({ ...anomaly, transactions })).toBeNull();
});
