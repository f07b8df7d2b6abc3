/** Random anomalies of any shape. They need not be possible: they are for the code that shortens and draws them. */
import * as fc from "fast-check";
import {
	type Anomaly,
	type AnomalyEdge,
	type AnomalyTransaction,
	dependencyKinds,
	type MicroOperation,
	transactionOutcomes,
} from "../../../src/shared/check/anomaly.ts";

/** The keys are unique, so that the text of an operation identifies it. */
function randomTransaction(index: number): fc.Arbitrary<AnomalyTransaction> {
	const list = fc.integer({ min: 0, max: 120 }).map((length) => Array.from({ length }, (_, i) => 1_000 + 7 * i));
	const operation = fc.oneof(
		fc.record({ kind: fc.constantFrom("write" as const, "append" as const), value: fc.nat(100_000) }),
		fc.record({ kind: fc.constant("read" as const), value: fc.oneof(list, fc.nat(), fc.constant(null)) }),
		fc.record({ kind: fc.constant("read" as const) }),
	);
	return fc
		.record({
			calledUs: fc.nat(600_000_000),
			durationUs: fc.option(fc.nat(5_000_000)),
			outcome: fc.constantFrom(...transactionOutcomes),
			client: fc.constantFrom("c1", "c200", "a-client-with-a-remarkably-long-name"),
			operations: fc.oneof(
				fc.array(operation, { minLength: 1, maxLength: 4 }),
				fc.array(operation, { minLength: 1, maxLength: 100, size: "max" }),
			),
		})
		.map(({ calledUs, durationUs, outcome, client, operations }) => ({
			name: `T${index + 1}`,
			client,
			server: "n0",
			calledUs,
			answeredUs: durationUs === null ? null : calledUs + durationUs,
			outcome,
			operations: operations.map((operation, i): MicroOperation => ({ ...operation, key: 100 * index + i })),
		}));
}

function randomEdge(
	transactions: readonly AnomalyTransaction[],
	[from, to]: readonly [number, number],
): fc.Arbitrary<AnomalyEdge> {
	const operationOf = (transaction: number) => fc.nat(transactions[transaction]!.operations.length - 1);
	return fc.tuple(fc.constantFrom(...dependencyKinds), operationOf(from), operationOf(to)).map(([kind, tail, head]) => {
		const isOrder = kind === "process" || kind === "realtime";
		const ends = isOrder ? "" : `, from key ${100 * from + tail} to key ${100 * to + head}`;
		return {
			kind,
			key: isOrder ? null : 100 * from + tail,
			from: { transaction: from, operation: isOrder ? null : tail },
			to: { transaction: to, operation: isOrder ? null : head },
			sentence: `T${from + 1} precedes T${to + 1} by ${kind}${ends}.`,
		};
	});
}

/** @param links the transactions that each edge joins */
export function randomAnomaly(count: number, links: readonly (readonly [number, number])[]): fc.Arbitrary<Anomaly> {
	return fc.tuple(...Array.from({ length: count }, (_, i) => randomTransaction(i))).chain((transactions) =>
		fc.tuple(...links.map((link) => randomEdge(transactions, link))).map((edges) => ({
			name: "G2-item",
			title: "write skew",
			transactions,
			edges,
			marked: [],
			conclusion: "So no order of these transactions is possible.",
		})),
	);
}

export function randomCycle(count: number): fc.Arbitrary<Anomaly> {
	return randomAnomaly(
		count,
		Array.from({ length: count }, (_, i) => [i, (i + 1) % count]),
	);
}
