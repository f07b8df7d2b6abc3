/**
 * Validates the replies of programs, and converts them to the values of facts. Pure.
 *
 * @source Maelstrom, the schemas in src/maelstrom/workload
 */
import type { MaelstromBody } from "../../shared/program/message.ts";
import type { Element, MicroOperation, Outcome, ReplyValue, RequestBody } from "./fact-names.ts";
import { excerpt, jsonText } from "./json.ts";

/** The field that a reply must have. */
export interface ReplyField {
	readonly name: string;
	/** Completes "it must have the field NAME". */
	readonly expected: string | ((request: RequestBody) => string);
	/** @returns undefined if the value has the wrong type */
	read(value: unknown, request: RequestBody): ReplyValue | undefined;
}

/** By the type of the request. Other replies have no content. */
export type ReplyFields = { readonly [type: string]: ReplyField };

/** Adding 0 turns -0 into 0. */
export const readInteger = (value: unknown): number | undefined =>
	Number.isSafeInteger(value) ? (value as number) + 0 : undefined;

export const readElement = (value: unknown): Element => readInteger(value) ?? excerpt(jsonText(value), 40);

/**
 * Null is an empty list, because Go writes an empty slice that way and Maelstrom accepts it.
 * @returns undefined unless the value is a list and `readItem` accepts all its items
 */
export function readList<Item>(
	value: unknown,
	readItem: (item: unknown, index: number) => Item | undefined,
): readonly Item[] | undefined {
	if (value === null) return [];
	if (!Array.isArray(value)) return undefined;
	const items = value.map(readItem);
	return items.every((item): item is Item => item !== undefined) ? items : undefined;
}

export const anyField = (name: string): ReplyField => ({ name, expected: "", read: jsonText });

export const integerField = (name: string): ReplyField => ({ name, expected: " with an integer", read: readInteger });

/** Keeps the integers, and only the first of the other items. */
export const setField = (name: string): ReplyField => ({
	name,
	expected: " with a list",
	read(value) {
		if (value === null) return [];
		if (!Array.isArray(value)) return undefined;
		const integers = value.filter((item): item is number => Number.isSafeInteger(item)).map((item) => item + 0);
		const foreign = value.findIndex((item) => !Number.isSafeInteger(item));
		return foreign < 0 ? integers : [...integers, excerpt(jsonText(value[foreign]))];
	},
});

/**
 * The reply repeats the steps of the request, and fills in the reads.
 * @param readsText completes "each read has null or"
 */
export function transactionField(
	readsText: string,
	readValue: (value: unknown) => MicroOperation[2] | undefined,
): ReplyField {
	function readStep(step: unknown, sent: MicroOperation | undefined): MicroOperation | undefined {
		if (sent === undefined || !Array.isArray(step) || step.length !== sent.length) return undefined;
		const [kind, key, written] = sent;
		if (step[0] !== kind || step[1] !== key) return undefined;
		if (kind !== "r") return step[2] === written ? sent : undefined;
		const value = step[2] === null ? null : readValue(step[2]);
		return value === undefined ? undefined : [kind, key, value];
	}
	return {
		name: "txn",
		expected: ({ txn }) => ` with the steps ${excerpt(jsonText(txn))}, in which each read has null or ${readsText}`,
		read(value, { txn: sent = [] }) {
			const txn = readList(value, (step, index) => readStep(step, sent[index]));
			return txn?.length === sent.length ? { txn } : undefined;
		},
	};
}

/** Validates a reply of the type `TYPE_ok`. Further fields are ignored. */
export function readOkReply(fields: ReplyFields, request: RequestBody, body: MaelstromBody): Outcome {
	const field = fields[request.type];
	if (field === undefined) return { kind: "ok", value: null };
	const value = Object.hasOwn(body, field.name) ? field.read(body[field.name], request) : undefined;
	if (value !== undefined) return { kind: "ok", value };
	const expected = typeof field.expected === "string" ? field.expected : field.expected(request);
	return {
		kind: "malformed",
		code: null,
		problem: `got the reply ${excerpt(jsonText(body))}, but it must have the field "${field.name}"${expected}`,
	};
}
