/**
 * The store's guarantee, checked with what clients publish about their requests and answers. For each key, the store
 * behaves like a single copy: no acknowledged write is lost, and no read returns old data (linearizability). Pure.
 */
import type { Fact, Invariant, InvariantFold } from "../../core/node-api.ts";
import type { CallHistory } from "../../shared/check/call-history.ts";
import { formatSearchStopped } from "../../shared/events/recorded-texts.ts";
import { type FactValue, isFact } from "../../shared/fact.ts";
import { type ClientCall, conflictHistory, conflictSentence } from "./conflict-report.ts";
import { answerReceived, requestSent } from "./fact-names.ts";
import { explain } from "./linearizability.ts";
import { type Call, isAnswered } from "./linearizability-model.ts";

type SentRequest = FactValue<typeof requestSent>;
type ReceivedAnswer = FactValue<typeof answerReceived>;

interface RecordedCall {
	readonly fact: SentRequest;
	readonly client: string;
	readonly calledUs: number;
	answeredUs: number;
	answer: ReceivedAnswer | null;
}

function callOf({ fact: { operation }, client, calledUs, answeredUs, answer }: RecordedCall): ClientCall {
	const call = { client, calledUs, answeredUs };
	if (operation.kind === "read") return { ...call, operation: { kind: "read", value: answer?.value ?? null } };
	if (operation.kind === "write") return { ...call, operation: { ...operation, found: answer?.found } };
	return { ...call, operation: { ...operation, succeeded: answer?.succeeded, found: answer?.found } };
}

function callsByKey(recorded: Iterable<RecordedCall>): ReadonlyMap<string, readonly ClientCall[]> {
	const byKey = new Map<string, ClientCall[]>();
	for (const call of recorded) {
		const calls = byKey.get(call.fact.key) ?? [];
		calls.push(callOf(call));
		byKey.set(call.fact.key, calls);
	}
	return byKey;
}

/** A write in the last second of a run may stay unread. */
const unreadUsMax = 1_000_000;

/**
 * Whether a change was acknowledged that no client has read since: it may be lost. Clients of older sessions do not
 * publish what their changes replaced, so only their reads are checked.
 */
function hasUnread(calls: readonly Call[], untilUs: number): boolean {
	const answered = calls.filter(isAnswered);
	const seen = new Set(
		answered.map(({ operation }) => (operation.kind === "read" ? operation.value : operation.found)),
	);
	const lastCallUs = answered.reduce((lastUs, { calledUs }) => Math.max(lastUs, calledUs), 0);
	return answered.some(({ operation, answeredUs }) => {
		if (
			operation.kind === "read" ||
			operation.found === undefined ||
			(operation.kind === "swap" && operation.succeeded !== true)
		)
			return false;
		return answeredUs >= lastCallUs && answeredUs < untilUs - unreadUsMax && !seen.has(operation.value);
	});
}

/** Number of keys that are listed if a check is not decided. */
const keysNamed = 3;

function namesOf(keys: readonly string[]): string {
	const named = keys.slice(0, keysNamed).join(", ");
	return keys.length > keysNamed ? `${named} and ${keys.length - keysNamed} more` : named;
}

function linearizable(): InvariantFold {
	const recorded = new Map<string, RecordedCall>();
	let undecided: string | null = "it is checked at the end of the run";
	let isSearchStopped = false;
	let history: CallHistory | null = null;
	return {
		history: () => history,
		finding: () => (isSearchStopped ? { code: "searchStopped" } : null),
		undecided: () => (recorded.size === 0 ? "no client sent a request to the store" : undecided),
		onFact(fact: Fact): null {
			if (isFact(fact, requestSent)) {
				const called = fact.value;
				const id = `${fact.node} ${called.id}`;
				recorded.set(id, {
					fact: called,
					client: fact.node,
					calledUs: fact.atUs,
					answeredUs: Number.POSITIVE_INFINITY,
					answer: null,
				});
			} else if (isFact(fact, answerReceived)) {
				const answer = fact.value;
				const call = recorded.get(`${fact.node} ${answer.id}`);
				if (call !== undefined) {
					call.answeredUs = fact.atUs;
					call.answer = answer;
				}
			}
			return null;
		},
		end(untilUs): string | null {
			isSearchStopped = false;
			const tooLong: string[] = [];
			const unread: string[] = [];
			for (const [key, calls] of callsByKey(recorded.values())) {
				const explanation = explain(calls);
				if (explanation.kind === "impossible") {
					history = conflictHistory(key, explanation.conflict, calls);
					return conflictSentence(key, explanation.conflict, calls);
				}
				if (explanation.kind === "undecided") tooLong.push(key);
				else if (hasUnread(calls, untilUs)) unread.push(key);
			}
			isSearchStopped = tooLong.length > 0;
			const reasons = [
				...(tooLong.length === 0 ? [] : [formatSearchStopped(namesOf(tooLong))]),
				...(unread.length === 0 ? [] : [`no client read ${namesOf(unread)} after the last acknowledged write`]),
			];
			if (![...recorded.values()].some(isAnswered)) reasons.push("the store answered no request");
			undecided = reasons.length === 0 ? null : reasons.join("; ");
			return null;
		},
	};
}

export const storeInvariants: readonly Invariant[] = [
	{
		name: "store.linearizable",
		shows:
			"The store behaves like a single copy: no acknowledged write is lost, and no read returns old data (Herlihy and Wing 1990).",
		facts: [requestSent, answerReceived],
		start: linearizable,
	},
];
