/**
 * The store's guarantee, checked with what clients publish about their requests and answers. For each key, the store
 * behaves like a single copy: no acknowledged write is lost, and no read returns old data (linearizability). Pure.
 */
import type { ClusterView, Fact, Invariant, InvariantFold, NodeEvent } from "../../core/node-api.ts";
import type { CallHistory } from "../../shared/check/call-history.ts";
import { required } from "../../shared/errors.ts";
import { type Finding, formatSearchStopped } from "../../shared/events/recorded-texts.ts";
import { isFact } from "../../shared/fact.ts";
import { isEndlessConfig } from "../common/config/endless.ts";
import { conflictHistory, conflictSentence } from "./conflict-report.ts";
import { ErasedStore, erasedStoreFacts } from "./erased-store.ts";
import { answerReceived, requestSent } from "./fact-names.ts";
import { KeyHistory } from "./key-history.ts";
import { type Conflict, explain } from "./linearizability.ts";
import { type Call, isAnswered } from "./linearizability-model.ts";

const noAnswerReason = "the store answered no request";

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

/** While a run without an end goes on, a key's history is searched once in this time for each of its calls. */
const searchGapUsPerCall = 2_000;
/** The budget of such a search. A history that needs more is kept for the next one. */
const runningStepsMax = 200_000;

export class Linearizable implements InvariantFold {
	/** A run without an end is checked as the answers arrive, and not only by `end`. */
	readonly #isEndless: boolean;
	readonly #timesReadsApart: boolean;
	readonly #keys = new Map<string, KeyHistory>();
	readonly #keysOfUnanswered = new Map<string, string>();
	readonly #searchTimesUs = new Map<string, number>();
	#hasAnswer = false;
	#undecided: string | null;
	#isSearchStopped = false;
	#history: CallHistory | null = null;

	/** @param timesReadsApart searches after writes do not postpone those after reads, so a stale read shows at once */
	constructor(isEndless: boolean, { timesReadsApart = false }: { readonly timesReadsApart?: boolean } = {}) {
		this.#isEndless = isEndless;
		this.#timesReadsApart = timesReadsApart;
		this.#undecided = isEndless ? noAnswerReason : "it is checked at the end of the run";
	}

	history(): CallHistory | null {
		return this.#history;
	}

	finding(): Finding | null {
		return this.#isSearchStopped ? { code: "searchStopped" } : null;
	}

	undecided(): string | null {
		return this.#keys.size === 0 ? "no client sent a request to the store" : this.#undecided;
	}

	onFact(fact: Fact): string | null {
		if (this.#isEndless && this.#history !== null) return null;
		const { node: client, atUs } = fact;
		if (isFact(fact, requestSent)) {
			const { id, key, operation } = fact.value;
			const history = this.#keys.get(key) ?? new KeyHistory();
			this.#keys.set(key, history);
			this.#keysOfUnanswered.set(`${client} ${id}`, key);
			history.add(`${client} ${id}`, { client, operation, calledUs: atUs });
		}
		if (!isFact(fact, answerReceived)) return null;
		const id = `${client} ${fact.value.id}`;
		const key = this.#keysOfUnanswered.get(id);
		if (key === undefined) return null;
		this.#keysOfUnanswered.delete(id);
		this.#hasAnswer = true;
		const history = required(this.#keys.get(key), "the history of a key");
		const operation = history.answer(id, fact.value, atUs);
		const timer = JSON.stringify([key, this.#timesReadsApart && operation === "read"]);
		return this.#isEndless ? this.#checkSoFar({ key, timer }, history, atUs) : null;
	}

	#checkSoFar(
		{ key, timer }: { readonly key: string; readonly timer: string },
		history: KeyHistory,
		atUs: number,
	): string | null {
		this.#undecided = null;
		if (atUs - (this.#searchTimesUs.get(timer) ?? 0) < searchGapUsPerCall * history.size) return null;
		this.#searchTimesUs.set(timer, atUs);
		const explanation = explain(history.calls, runningStepsMax);
		if (explanation.kind === "explained") history.forgetSettled();
		return explanation.kind === "impossible" ? this.#report(key, history, explanation.conflict) : null;
	}

	#report(key: string, { calls, sinceUs }: KeyHistory, conflict: Conflict): string {
		this.#history = conflictHistory(key, conflict, calls);
		return conflictSentence(key, conflict, calls, sinceUs);
	}

	end(untilUs: number): string | null {
		this.#isSearchStopped = false;
		const tooLong: string[] = [];
		const unread: string[] = [];
		for (const [key, history] of this.#keys) {
			const explanation = explain(history.calls);
			if (explanation.kind === "impossible") return this.#report(key, history, explanation.conflict);
			if (explanation.kind === "undecided") tooLong.push(key);
			// Endless clients would still have read it.
			else if (!this.#isEndless && hasUnread(history.calls, untilUs)) unread.push(key);
		}
		this.#isSearchStopped = tooLong.length > 0;
		const reasons = [
			...(tooLong.length === 0 ? [] : [formatSearchStopped(namesOf(tooLong))]),
			...(unread.length === 0 ? [] : [`no client read ${namesOf(unread)} after the last acknowledged write`]),
			...(this.#hasAnswer ? [] : [noAnswerReason]),
		];
		this.#undecided = reasons.length === 0 ? null : reasons.join("; ");
		return null;
	}
}

/** Hides the facts of other nodes from a fold, because the clients of several stores publish the same facts. */
export function onlyClients(fold: InvariantFold, isClient: (node: string) => boolean): InvariantFold {
	const onFact = fold.onFact.bind(fold);
	fold.onFact = (fact) => (isClient(fact.node) ? onFact(fact) : null);
	return fold;
}

/** Also fails, at the end, if the servers have lost everything and no client's history shows it. */
class StoreLinearizable extends Linearizable {
	readonly #store: ErasedStore;
	readonly #otherClients: ReadonlySet<string>;
	#hasValue = false;
	#isLost = false;
	#isLossUnseen = false;

	constructor(cluster: ClusterView) {
		super(cluster.nodesWith("store-load").some(({ config }) => isEndlessConfig(config)));
		this.#store = new ErasedStore(cluster);
		this.#otherClients = new Set(cluster.nodesWith("db-client").map(({ name }) => name));
	}

	override onFact(fact: Fact): string | null {
		const isAnswer = isFact(fact, answerReceived);
		if ((isAnswer || isFact(fact, requestSent)) && this.#otherClients.has(fact.node)) return null;
		this.#store.onFact(fact);
		this.#hasValue ||= isAnswer && fact.value.succeeded && fact.value.value !== null;
		this.#isLost ||= this.#hasValue && this.#store.isErased;
		return super.onFact(fact);
	}

	onNodeEvent(event: NodeEvent): null {
		this.#store.onNodeEvent(event);
		this.#isLost ||= this.#hasValue && this.#store.isErased;
		return null;
	}

	override end(untilUs: number): string | null {
		const conflict = super.end(untilUs);
		this.#isLossUnseen = conflict === null && this.#isLost;
		return this.#isLossUnseen ? "every server of the store lost its log, with the acknowledged writes" : conflict;
	}

	override finding(): Finding | null {
		return this.#isLossUnseen ? null : super.finding();
	}
}

export const storeInvariants: readonly Invariant[] = [
	{
		name: "store.linearizable",
		shows:
			"The store behaves like a single copy: no acknowledged write is lost, and no read returns old data (Herlihy and Wing 1990).",
		version: 2,
		facts: [requestSent, answerReceived, ...erasedStoreFacts],
		start: (cluster) => new StoreLinearizable(cluster),
	},
];
