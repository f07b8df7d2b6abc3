/**
 * The requests of each workload, and the shapes of their replies.
 *
 * @source Maelstrom, doc/workloads.md
 */
import type { Random } from "../../core/node-api.ts";
import type { ClientConfig, WorkloadName } from "./config.ts";
import type { MicroOperation, Outcome, RequestBody } from "./fact-names.ts";
import type { KeyPool } from "./key-pool.ts";
import {
	anyField,
	integerField,
	type ReplyField,
	type ReplyFields,
	readElement,
	readList,
	setField,
	transactionField,
} from "./reply-fields.ts";

export interface RequestContext {
	readonly config: ClientConfig;
	readonly random: Random;
	readonly keyPool: KeyPool;
	/** Returns an integer that no client has used before. */
	unique(): number;
}

export interface CompletedRequest {
	readonly request: RequestBody;
	readonly outcome: Outcome;
}

export interface Workload {
	/** A request that gives the checks something to judge. Every run begins with one. */
	first(context: RequestContext): RequestBody;
	next(context: RequestContext, previous: CompletedRequest | null): RequestBody;
	/** Sent to each server after the recovery, in this order. */
	final(context: RequestContext): readonly RequestBody[];
	readonly replies: ReplyFields;
}

function repeating(request: (context: RequestContext) => RequestBody, replies: ReplyFields): Workload {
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
		integerField("value"),
	);
	// Adding 0 would let a counter pass that never counts.
	return { ...workload, first: ({ random }) => ({ type: "add", delta: 1 + random.below(4) }) };
}

/** The key and value that a successful request has shown. */
function knownValue(previous: CompletedRequest | null): { readonly key: number; readonly value: number } | null {
	if (previous?.outcome.kind !== "ok") return null;
	const { type, key = 0, value: written, to } = previous.request;
	const value: unknown = type === "read" ? JSON.parse(String(previous.outcome.value)) : (written ?? to);
	return Number.isSafeInteger(value) ? { key: Number(key), value: (value as number) + 0 } : null;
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
	replies: { read: anyField("value") },
};

/** Each step is a read or a write with equal probability. */
function transactional(writeKind: "w" | "append", reply: ReplyField): Workload {
	function write({ keyPool }: RequestContext): MicroOperation {
		const { key, value } = keyPool.nextWrite();
		return [writeKind, key, value];
	}
	const read = (key: number): MicroOperation => ["r", key, null];
	return {
		first: (context) => ({ type: "txn", txn: [write(context)] }),
		next(context) {
			const { config, random, keyPool } = context;
			const length = 1 + random.below(config.transactionLength);
			const txn = Array.from({ length }, () => (random.chance(0.5) ? write(context) : read(keyPool.nextRead())));
			return { type: "txn", txn };
		},
		// The write and its read give the checker something to judge even in the shortest run.
		final(context) {
			const reads = context.keyPool.latestKeys().slice(0, context.config.transactionLength).map(read);
			const written = write(context);
			return [reads, [written], [read(written[1])]].map((txn) => ({ type: "txn", txn }));
		},
		replies: { txn: reply },
	};
}

/** The requests of `kafka` depend on each other, so it has a driver of its own. */
export const workloads: { readonly [name in Exclude<WorkloadName, "kafka">]: Workload } = {
	echo: repeating(({ unique }) => ({ type: "echo", echo: `Please echo ${unique()}` }), { echo: anyField("echo") }),
	"unique-ids": repeating(() => ({ type: "generate" }), { generate: anyField("id") }),
	broadcast: changingAndReading(({ unique }) => ({ type: "broadcast", message: unique() }), setField("messages")),
	"g-set": changingAndReading(({ unique }) => ({ type: "add", element: unique() }), setField("value")),
	"g-counter": counter(0),
	"pn-counter": counter(-5),
	"lin-kv": linearizableStore,
	"txn-rw-register": transactional("w", transactionField("a value", readElement)),
	"txn-list-append": transactional(
		"append",
		transactionField("a list", (value) => readList(value, readElement)),
	),
};
