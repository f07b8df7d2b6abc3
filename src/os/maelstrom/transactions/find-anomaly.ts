/** Checks a history of transactions against one consistency model. Pure. */
import type * as shown from "../../../shared/check/anomaly.ts";
import type { MicroOperation } from "../fact-names.ts";
import { describeCycle } from "./cycle-finding.ts";
import { inferDependencies } from "./dependencies.ts";
import { type Finding, transactionName } from "./finding.ts";
import { findIncompatibleOrder, findLostUpdate } from "./key-anomalies.ts";
import type { IndexedHistory, KeyHistory, Place, Transaction } from "./key-history.ts";
import { type ConsistencyModel, forbidsMissedWrites, type ModelRule, modelRules } from "./models.ts";
import { findReadAnomaly } from "./read-anomalies.ts";
import { findSmallestCycle } from "./smallest-cycle.ts";

function findInKeys({ keys }: IndexedHistory, find: (key: KeyHistory) => Finding | null): Finding | null {
	for (const key of keys.values()) {
		const finding = find(key);
		if (finding !== null) return finding;
	}
	return null;
}

/** Each stage relies on those before it having found nothing. */
function findViolation(history: IndexedHistory, rule: ModelRule, searchStepsMax?: number): Finding | null {
	const finding =
		findInKeys(history, (key) => findReadAnomaly(history, key, rule.isolation)) ??
		(rule.isolation === "uncommitted" ? null : findInKeys(history, (key) => findIncompatibleOrder(history, key))) ??
		(forbidsMissedWrites(rule) ? findInKeys(history, (key) => findLostUpdate(history, key)) : null);
	if (finding !== null) return finding;
	const cycle = findSmallestCycle(inferDependencies(history, rule), rule, searchStepsMax);
	return cycle === null ? null : describeCycle(history, cycle, rule);
}

function shownStep([kind, key, value]: MicroOperation, { outcome }: Transaction): shown.MicroOperation {
	if (kind !== "r") return { kind: kind === "w" ? "write" : "append", key, value };
	return outcome === "committed" ? { kind: "read", key, value } : { kind: "read", key };
}

function toAnomaly({ transactions }: IndexedHistory, finding: Finding): shown.Anomaly {
	const positions = new Map(finding.transactions.map((transaction, position) => [transaction, position]));
	const shownPlace = ({ transaction, operation }: Place): shown.AnomalyPlace => ({
		transaction: positions.get(transaction) as number,
		operation,
	});
	const keyAt = ({ transaction, operation }: Place): number | null =>
		operation === null ? null : (transactions[transaction]?.steps[operation]?.[1] ?? null);
	return {
		...finding,
		transactions: finding.transactions.map((index, position) => {
			const transaction = transactions[index] as Transaction;
			const { steps, ...call } = transaction;
			return {
				name: transactionName(position),
				...call,
				operations: steps.map((step) => shownStep(step, transaction)),
			};
		}),
		edges: finding.edges.map(({ kind, from, to, sentence }) => ({
			kind,
			key: keyAt(from),
			from: shownPlace(from),
			to: shownPlace(to),
			sentence,
		})),
		marked: finding.marked.map(shownPlace),
	};
}

/**
 * @param history must have unique writes
 * @param searchStepsMax the budget for making a cycle smaller. It never decides whether there is an anomaly.
 * @returns an anomaly that proves a violation of the model, or null if the history shows none
 */
export function findAnomaly(
	history: IndexedHistory,
	model: ConsistencyModel,
	searchStepsMax?: number,
): shown.Anomaly | null {
	const finding = findViolation(history, modelRules[model], searchStepsMax);
	return finding === null ? null : toAnomaly(history, finding);
}
