/**
 * The requests of each workload, and the shapes of their replies.
 *
 * @source Maelstrom, doc/workloads.md
 */
import type { Random } from "../../core/node-api.ts";
import type { MaelstromBody } from "../../shared/program/message.ts";
import type { ClientConfig, WorkloadName } from "./config.ts";
import type { Outcome, ReplyValue, RequestBody } from "./fact-names.ts";
import { excerpt, jsonText } from "./json.ts";

export interface RequestContext {
	readonly config: ClientConfig;
	readonly random: Random;
	/** Returns an integer that no client has used before. */
	unique(): number;
}

export interface CompletedRequest {
	readonly request: RequestBody;
	readonly outcome: Outcome;
}

/** The field that a reply must have. */
interface ReplyField {
	readonly name: string;
	/** Completes "it must have the field NAME". */
	readonly expected: string;
	/** @returns undefined if the value has the wrong type */
	read(value: unknown): ReplyValue | undefined;
}

export interface Workload {
	/** A request that gives the checks something to judge. Every run begins with one. */
	first(context: RequestContext): RequestBody;
	next(context: RequestContext, previous: CompletedRequest | null): RequestBody;
	/** Sent to each server after the recovery, in this order. */
	final(context: RequestContext): readonly RequestBody[];
	/** By the type of the request. Other replies have no content. */
	readonly replies: { readonly [type: string]: ReplyField };
}

const anyValue = (name: string): ReplyField => ({ name, expected: "", read: jsonText });

const integer = (name: string): ReplyField => ({
	name,
	expected: " with an integer",
	read: (value) => (Number.isSafeInteger(value) ? (value as number) + 0 : undefined),
});

/** Null is an empty list, because Go writes an empty slice that way and Maelstrom accepts it. */
const list = (name: string): ReplyField => ({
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

function repeating(request: (context: RequestContext) => RequestBody, replies: Workload["replies"]): Workload {
	return { first: request, next: request, final: (context) => [request(context)], replies };
}

function changingAndReading(change: (context: RequestContext) => RequestBody, read: ReplyField): Workload {
	return {
		first: change,
		next: (context) => (context.random.chance(0.5) ? change(context) : { type: "read" }),
		final: () => [{ type: "read" }],
		replies: { read },
	};
}

function counter(deltaMin: number): Workload {
	const workload = changingAndReading(
		({ random }) => ({ type: "add", delta: deltaMin + random.below(5 - deltaMin) }),
		integer("value"),
	);
	// Adding 0 would let a counter pass that never counts.
	return { ...workload, first: ({ random }) => ({ type: "add", delta: 1 + random.below(4) }) };
}

/** The key and value that a successful request has shown. */
function knownValue(previous: CompletedRequest | null): { readonly key: number; readonly value: number } | null {
	if (previous?.outcome.kind !== "ok") return null;
	const { type, key = 0, value: written, to } = previous.request;
	const value: unknown = type === "read" ? JSON.parse(String(previous.outcome.value)) : (written ?? to);
	return Number.isSafeInteger(value) ? { key, value: (value as number) + 0 } : null;
}

/** Every written value is unique, so that a wrong read names the write that it saw. */
const linearizableStore: Workload = {
	first: ({ unique }) => ({ type: "write", key: 0, value: unique() }),
	next({ config, random, unique }, previous) {
		const known = knownValue(previous);
		if (config.usesCas && known !== null && random.chance(0.4))
			return { type: "cas", key: known.key, from: known.value, to: unique() };
		const key = random.below(config.keys);
		return random.chance(0.6) ? { type: "read", key } : { type: "write", key, value: unique() };
	},
	final({ config, unique }) {
		const reads = Array.from({ length: config.keys }, (_, key) => ({ type: "read", key }));
		const value = unique();
		const swaps = config.usesCas ? [{ type: "cas", key: 0, from: value, to: unique() }] : [];
		return [...reads, { type: "write", key: 0, value }, ...swaps, { type: "read", key: 0 }];
	},
	replies: { read: anyValue("value") },
};

export const workloads: { readonly [name in WorkloadName]: Workload } = {
	echo: repeating(({ unique }) => ({ type: "echo", echo: `Please echo ${unique()}` }), { echo: anyValue("echo") }),
	"unique-ids": repeating(() => ({ type: "generate" }), { generate: anyValue("id") }),
	broadcast: changingAndReading(({ unique }) => ({ type: "broadcast", message: unique() }), list("messages")),
	"g-set": changingAndReading(({ unique }) => ({ type: "add", element: unique() }), list("value")),
	"g-counter": counter(0),
	"pn-counter": counter(-5),
	"lin-kv": linearizableStore,
};

/** Validates a reply of the type `TYPE_ok`. Further fields are ignored. */
export function readOkReply(workload: Workload, request: RequestBody, body: MaelstromBody): Outcome {
	const field = workload.replies[request.type];
	if (field === undefined) return { kind: "ok", value: null };
	const value = Object.hasOwn(body, field.name) ? field.read(body[field.name]) : undefined;
	if (value !== undefined) return { kind: "ok", value };
	return {
		kind: "malformed",
		code: null,
		problem: `got the reply ${excerpt(jsonText(body))}, but it must have the field "${field.name}"${field.expected}`,
	};
}
