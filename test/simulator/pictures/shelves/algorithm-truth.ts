/** Runs a lab of a textbook algorithm, and gives a comparison its drawing, its kernel and its raw facts. */
import { bodyOf, decodeRecord, kindId, recordKindWord } from "../../../../src/shared/events/event-record.ts";
import { decodeOrNull } from "../../../../src/shared/events/preview.ts";
import type { Token } from "../../../../src/shared/view/shelves.ts";
import { observeShelves, type ShelfMoment } from "./observe-shelves.ts";

interface RawFact<Value> {
	readonly node: number;
	readonly index: number;
	readonly value: Value;
}

interface AlgorithmMoment extends ShelfMoment {
	/** Without a node, those of the lab. */
	tokensOf(node?: number): readonly Token[];
	/** Each as its kind and the name of its target. */
	arrowsFrom(node: number): readonly string[];
	/** Every publication so far, from the event log. */
	published<Value>(name: string): readonly RawFact<Value>[];
	/** Whether the node's facts cannot be waiting for its disk. */
	isSettled(node: number): boolean;
}

const syncUs = 10_000;

/** @returns the states of tokens and the kinds of arrows that occurred, sorted */
export async function compareShelves(
	cases: readonly Parameters<typeof observeShelves>[0][],
	compare: (moment: AlgorithmMoment) => void,
): Promise<readonly string[]> {
	const seen = new Set<string>();
	let facts: (RawFact<unknown> & { readonly name: string | undefined })[] = [];
	const record: Parameters<typeof observeShelves>[1] = ({ log, plan }) => {
		facts = [];
		log.observe({
			onEvent(words, start, index) {
				const event = words[start + recordKindWord] === kindId("factStated") ? decodeRecord(words, start) : "";
				if (typeof event === "string") return;
				const name = plan.names[Number(event.fields.name)];
				facts.push({ node: event.node, index, name, value: decodeOrNull(bodyOf(words, start)) });
			},
		});
	};
	for (const labCase of cases)
		for await (const moment of observeShelves(labCase, record)) {
			const { shelves, plan, atUs, deliveredUs, window } = moment;
			const { arrows = [] } = moment.captions;
			for (const { state } of shelves.flatMap(({ tokens }) => tokens)) seen.add(state);
			for (const { kind } of arrows) seen.add(kind);
			compare({
				...moment,
				tokensOf: (node) => shelves.filter(({ nodes }) => nodes[0] === node).flatMap(({ tokens }) => tokens),
				arrowsFrom: (node) =>
					arrows.flatMap(({ from, to, kind }) =>
						"node" in from && "node" in to && from.node === node ? `${kind} ${plan.nodes[to.node]?.name}` : [],
					),
				published: <Value>(name: string) =>
					facts.filter((fact) => fact.name === name) as RawFact<unknown>[] as RawFact<Value>[],
				isSettled: (node) =>
					atUs - Math.max(deliveredUs.get(node) ?? 0, window.view.nodes[node]?.restartedUs ?? 0) > syncUs,
			});
		}
	return [...seen].sort();
}

export const textsOf = (tokens: readonly Token[], ...states: readonly Token["state"][]): readonly string[] =>
	tokens.filter(({ state }) => states.length === 0 || states.includes(state)).map(({ text }) => text);
