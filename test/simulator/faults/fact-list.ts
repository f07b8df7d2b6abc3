/** Collects the published facts, the `ask` requests with their answers, and the program failures of a run. */
import type { EventObserver } from "../../../src/core/log-sink.ts";
import { decode } from "../../../src/shared/codec.ts";
import {
	bodyOf,
	kindId,
	offsetOf,
	readUs,
	recordAtWord,
	recordNodeWord,
} from "../../../src/shared/events/event-record.ts";
import { crashReasons } from "../../../src/shared/events/event-schema.ts";
import type { FactValue } from "../../../src/shared/fact.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";

export interface PublishedFact<Name extends string = string> {
	readonly node: string;
	readonly atUs: number;
	readonly value: FactValue<Name>;
}

export interface AskExchange {
	readonly line: string;
	/** Null if unanswered. */
	answer: string | null;
}

interface EncodedFact {
	readonly node: number;
	readonly atUs: number;
	readonly body: Uint8Array;
}

const factId = kindId("factStated");
const factNameOffset = offsetOf("factStated", "name");
const askedId = kindId("asked");
const askSequenceOffset = offsetOf("asked", "askSequence");
const answeredId = kindId("answered");
const answerSequenceOffset = offsetOf("answered", "askSequence");
const crashedId = kindId("nodeCrashed");
const crashReasonOffset = offsetOf("nodeCrashed", "reason");

export class FactList implements EventObserver {
	readonly kindIds: ReadonlySet<number> = new Set([factId, crashedId, askedId, answeredId]);
	/** One message per program failure. */
	readonly failures: string[] = [];
	readonly #plan: Plan;
	readonly #facts = new Map<number, EncodedFact[]>();
	/** By ask sequence number. */
	readonly #exchanges = new Map<number, AskExchange & { readonly node: number }>();

	constructor(plan: Plan) {
		this.#plan = plan;
	}

	onEvent(words: Int32Array, start: number): void {
		const node = words[start + recordNodeWord] as number;
		switch (words[start]) {
			case crashedId:
				if (words[start + crashReasonOffset] === crashReasons.indexOf("command")) return;
				this.failures.push(
					`the program of ${this.#plan.nodes[node]?.name} failed: ${String(decode(bodyOf(words, start)))}`,
				);
				return;
			case askedId:
				this.#exchanges.set(words[start + askSequenceOffset] as number, {
					node,
					line: String(decode(bodyOf(words, start))),
					answer: null,
				});
				return;
			case answeredId: {
				const exchange = this.#exchanges.get(words[start + answerSequenceOffset] as number);
				if (exchange !== undefined) exchange.answer = String(decode(bodyOf(words, start)));
				return;
			}
			default:
				this.#addFact(node, words, start);
		}
	}

	#addFact(node: number, words: Int32Array, start: number): void {
		const name = words[start + factNameOffset] as number;
		const facts = this.#facts.get(name) ?? [];
		if (facts.length === 0) this.#facts.set(name, facts);
		facts.push({ node, atUs: readUs(words, start + recordAtWord), body: bodyOf(words, start).slice() });
	}

	/** The `ask` requests to a node with their answers, in order. */
	exchangesWith(name: string): readonly AskExchange[] {
		return [...this.#exchanges.values()].filter(({ node }) => this.#plan.nodes[node]?.name === name);
	}

	/** Facts with this name, in log order. */
	of<Name extends string>(name: Name): readonly PublishedFact<Name>[] {
		const facts = this.#facts.get(this.#plan.names.indexOf(name)) ?? [];
		return facts.map(({ node, atUs, body }) => ({
			node: this.#plan.nodes[node]?.name ?? "",
			atUs,
			value: decode(body) as FactValue<Name>,
		}));
	}

	count(name: string, fromUs = 0): number {
		return (this.#facts.get(this.#plan.names.indexOf(name)) ?? []).filter(({ atUs }) => atUs >= fromUs).length;
	}
}
