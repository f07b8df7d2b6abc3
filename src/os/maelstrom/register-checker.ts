/** Checks the workload `lin-kv`: the history of each key is linearizable. Pure. */
import type { CallHistory } from "../../shared/check/call-history.ts";
import { formatSearchStopped } from "../../shared/events/recorded-texts.ts";
import {
	type ClientCall,
	conflictHistory,
	conflictSentence,
	observationText,
	observedValue,
} from "../store/conflict-report.ts";
import { explain } from "../store/linearizability.ts";
import type { RegisterOperation } from "../store/linearizability-model.ts";
import { type Checker, isAnswer, type Operation, problemText } from "./history.ts";
import { excerpt } from "./json.ts";
import { errorCodes } from "./rpc.ts";

/** @returns null for a request that had no effect and shows nothing */
function registerOperation(operation: Operation): RegisterOperation | null {
	const { request, outcome } = operation;
	const isAnswered = isAnswer(operation);
	if (outcome?.kind === "failed" && !isAnswered) return null;
	if (outcome?.kind === "failed" && outcome.code === errorCodes.keyDoesNotExist) return { kind: "read", value: null };
	if (request.type === "write") return { kind: "write", value: String(request.value) };
	if (request.type === "cas")
		return {
			kind: "swap",
			expected: String(request.from),
			value: String(request.to),
			succeeded: isAnswered ? outcome?.kind === "ok" : undefined,
		};
	// A shortened value cannot be mistaken for a written one, which is an integer.
	return outcome?.kind === "ok"
		? { kind: "read", value: outcome.value === "null" ? null : excerpt(String(outcome.value), 40) }
		: null;
}

const keyText = ({ request }: Operation): string => `key ${request.key}`;

function callsByKey(operations: readonly Operation[]): ReadonlyMap<string, readonly ClientCall[]> {
	const byKey = new Map<string, ClientCall[]>();
	for (const recorded of operations) {
		const operation = registerOperation(recorded);
		if (operation === null) continue;
		const { client, server, calledUs, completedUs } = recorded;
		const key = keyText(recorded);
		const calls = byKey.get(key) ?? [];
		calls.push({
			client,
			server,
			operation,
			calledUs,
			answeredUs: isAnswer(recorded) ? completedUs : Number.POSITIVE_INFINITY,
		});
		byKey.set(key, calls);
	}
	return byKey;
}

/**
 * The calls leave out refused changes, so their values seem to come from no client.
 * @returns null unless the observer found the value of such a change
 */
function describeRefusedChange(key: string, observer: ClientCall, operations: readonly Operation[]): string | null {
	const refused = operations.findLast((operation) => {
		const { request, outcome, calledUs } = operation;
		if (keyText(operation) !== key || outcome?.kind !== "failed" || calledUs > observer.answeredUs) return false;
		return String(request.type === "cas" ? request.to : request.value) === observedValue(observer);
	});
	if (refused === undefined) return null;
	return `${key} has the value of a refused request: ${observationText(observer)}, but ${problemText(refused)}, which promises that it had no effect`;
}

export function registerChecker(): Checker {
	let undecided: string | null = "it is checked at the end of the run";
	let isSearchStopped = false;
	let history: CallHistory | null = null;
	return {
		onOperation: () => null,
		end(operations) {
			isSearchStopped = false;
			undecided = operations.some(({ request, outcome }) => request.type === "write" && outcome?.kind === "ok")
				? null
				: "no write has succeeded";
			for (const [key, calls] of callsByKey(operations)) {
				const explanation = explain(calls);
				if (explanation.kind === "undecided") {
					undecided = formatSearchStopped(key);
					isSearchStopped = true;
				}
				if (explanation.kind !== "impossible") continue;
				isSearchStopped = false;
				const { conflict } = explanation;
				history = conflictHistory(key, conflict, calls);
				const observer = conflict.kind === "unwritten" ? calls[conflict.observer] : undefined;
				const refusal = observer === undefined ? null : describeRefusedChange(key, observer, operations);
				return refusal ?? conflictSentence(key, conflict, calls);
			}
			return null;
		},
		undecided: () => undecided,
		history: () => history,
		finding: () => (isSearchStopped ? { code: "searchStopped" } : null),
	};
}
