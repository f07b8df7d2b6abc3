/**
 * The services that Maelstrom offers to programs. The three key-value stores share one API and differ in the state that
 * a request sees.
 *
 * @source Maelstrom, doc/services.md and service.clj
 */
import type { NodeContext } from "../../core/node-api.ts";
import type { MaelstromBody } from "../../shared/program/message.ts";
import { excerpt, jsonText } from "./json.ts";
import { errorCodes } from "./rpc.ts";

export const gossipTimer = "maelstrom.gossip";

/** Keys and values are canonical JSON. */
export type Entry = readonly [key: string, value: string];

export interface Response {
	readonly type: string;
	/** The other fields of the reply as JSON, each after a comma, so that stored values need no parsing. */
	readonly fields: string;
	/** Must be on disk before the reply is sent. */
	readonly written?: Entry;
}

export interface Store {
	/** The latest value of each key. */
	readonly values: Map<string, string>;
	readonly requestTypes: readonly string[];
	handle(client: string, request: MaelstromBody): Response;
}

export const errorResponse = (code: number, text: string): Response => ({
	type: "error",
	fields: `,"code":${code},"text":${JSON.stringify(text)}`,
});
const notSupported = ({ type }: MaelstromBody, known: string): Response =>
	errorResponse(errorCodes.notSupported, `unknown type "${excerpt(type, 40)}"; use ${known}`);

const keyValueTypes = ["read", "write", "cas"];

/** A missing field counts as null, as in Maelstrom. */
function execute(request: MaelstromBody, current: string | undefined): Response {
	const key = jsonText(request.key);
	const missing = (): Response => errorResponse(errorCodes.keyDoesNotExist, "key does not exist");
	switch (request.type) {
		case "read":
			return current === undefined ? missing() : { type: "read_ok", fields: `,"value":${current}` };
		case "write":
			return { type: "write_ok", fields: "", written: [key, jsonText(request.value)] };
		case "cas": {
			const expected = jsonText(request.from);
			// In Clojure, all values except these are true.
			const mayCreate = (request.create_if_not_exists ?? false) !== false;
			if (current === undefined && !mayCreate) return missing();
			if (current !== undefined && current !== expected)
				return errorResponse(
					errorCodes.preconditionFailed,
					`current value ${excerpt(current)} is not ${excerpt(expected)}`,
				);
			return { type: "cas_ok", fields: "", written: [key, jsonText(request.to)] };
		}
		default:
			return notSupported(request, "read, write or cas");
	}
}

export function linearizableStore(): Store {
	const values = new Map<string, string>();
	return {
		values,
		requestTypes: keyValueTypes,
		handle(_, request) {
			const response = execute(request, values.get(jsonText(request.key)));
			if (response.written !== undefined) values.set(...response.written);
			return response;
		},
	};
}

/** A request sees a state that is at most this many changes old. */
const stalenessMax = 31;

/**
 * Each client moves forwards through one sequence of states. A request that changes nothing may run on any state from
 * the client's last one on; any other request runs on the latest.
 */
export function sequentialStore({ random }: NodeContext): Store {
	const values = new Map<string, string>();
	/** The latest changes, oldest first, each with the value that it replaced. */
	const undoLog: { readonly key: string; readonly previous: string | undefined }[] = [];
	/** A state's version is the number of changes before it. */
	const versionsSeen = new Map<string, number>();
	let latest = 0;
	return {
		values,
		requestTypes: keyValueTypes,
		handle(client, request) {
			const key = jsonText(request.key);
			const oldest = Math.max(versionsSeen.get(client) ?? 0, latest - undoLog.length);
			const version = oldest + random.below(latest - oldest + 1);
			const laterChange = undoLog.slice(undoLog.length - (latest - version)).find((change) => change.key === key);
			const past = laterChange === undefined ? values.get(key) : laterChange.previous;
			const { written, ...reply } = execute(request, past);
			if (written === undefined || written[1] === past) {
				versionsSeen.set(client, version);
				return reply;
			}
			const response = execute(request, values.get(key));
			if (response.written !== undefined) {
				undoLog.push({ key, previous: values.get(key) });
				if (undoLog.length > stalenessMax) undoLog.shift();
				values.set(...response.written);
				latest++;
			}
			versionsSeen.set(client, latest);
			return response;
		},
	};
}

const replicaCount = 5;
const skewUsMax = 50_000;
const gossipUsMean = 20_000;

interface StampedValue {
	readonly value: string;
	readonly stampUs: number;
}

/**
 * Each request goes to a random replica. A write reaches the others later, and the higher timestamp wins, although
 * their clocks differ.
 */
export function lastWriteWinsStore(ctx: NodeContext): Store {
	const values = new Map<string, string>();
	const replicas = Array.from({ length: replicaCount }, () => ({
		skewUs: ctx.random.below(skewUsMax),
		entries: new Map<string, StampedValue>(),
	}));
	/** The values that were on disk at boot, for the keys that have been written since. */
	const initial = new Map<string, string | undefined>();
	const winners = new Map<string, StampedValue>();
	const merge = (entries: Map<string, StampedValue>, key: string, stamped: StampedValue): boolean => {
		const old = entries.get(key);
		const wins =
			old === undefined ||
			stamped.stampUs > old.stampUs ||
			(stamped.stampUs === old.stampUs && stamped.value > old.value);
		if (wins) entries.set(key, stamped);
		return wins;
	};
	return {
		values,
		requestTypes: keyValueTypes,
		handle(_, request) {
			const key = jsonText(request.key);
			const { skewUs, entries } = ctx.random.pick(replicas);
			const { written, ...reply } = execute(
				request,
				entries.get(key)?.value ?? (initial.has(key) ? initial : values).get(key),
			);
			if (written === undefined) return reply;
			if (!initial.has(key)) initial.set(key, values.get(key));
			const stamped = {
				value: written[1],
				stampUs: Math.max(ctx.monoUs() + skewUs, (entries.get(key)?.stampUs ?? 0) + 1),
			};
			merge(entries, key, stamped);
			for (const other of replicas)
				if (other.entries !== entries)
					ctx.after(
						1 + ctx.random.exponential(gossipUsMean),
						gossipTimer,
						() => void merge(other.entries, key, stamped),
					);
			if (!merge(winners, key, stamped)) return reply;
			values.set(...written);
			return { ...reply, written };
		},
	};
}

/** Counts from 0. */
export function timestampOracle(): Store {
	const values = new Map<string, string>();
	return {
		values,
		requestTypes: ["ts"],
		handle(_, request) {
			if (request.type !== "ts") return notSupported(request, "ts");
			const timestamp = Number(values.get("next") ?? 0);
			const written: Entry = ["next", String(timestamp + 1)];
			values.set(...written);
			return { type: "ts_ok", fields: `,"ts":${timestamp}`, written };
		},
	};
}
