/**
 * Maelstrom's protocol, for programs in the sandbox and real processes: `init`, and the lines on stdin and stdout. Pure.
 *
 * @source Maelstrom, doc/protocol.md; where that is silent, net.clj, process.clj and service.clj
 */
import type { MaelstromBody } from "../../shared/program/message.ts";
import { isJsonObject, isNestedDeeperThan, tryParseJson } from "./effects.ts";
import { shorten } from "./program-log.ts";
import { type JsonObject, jsonDepthMax } from "./protocol.ts";

/**
 * Programs log the lines that they read, so every detail of a line shows in the events of saved sessions and
 * assignments. A JavaScript program therefore keeps version 1 unless its config has `protocolVersion: 2`.
 *
 * 1. The protocol as Maelstrom documents it.
 * 2. Also what its source does: `id` in the envelope, integers of any size, an omitted body, `in_reply_to` in each
 *    reply of a service, and messages from peers before `init_ok`.
 */
export type ProtocolVersion = 1 | 2;
export const latestProtocolVersion = 2 satisfies ProtocolVersion;

export type StdoutLine =
	{ readonly src: string; readonly dest: string; readonly body: MaelstromBody } | { readonly problem: string };

/** A node that runs a Maelstrom program. */
export interface Endpoint {
	readonly name: string;
	/** The nodes that run the same program. */
	readonly servers: readonly string[];
	/** All nodes. */
	readonly addresses: readonly string[];
	readonly version: ProtocolVersion;
}

export interface Delivery {
	readonly from: string;
	/** The original sender, if `from` forwarded the message. */
	readonly src?: string | undefined;
	/** Counts the messages of `from`, from 1. */
	readonly sequence: number;
	/** The body, which is an object. */
	readonly json: string;
}

const quotedLengthMax = 200;
const initId = 1;
export const initSender = "c0";
const serviceNames: readonly string[] = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"];
const notAMessage = 'a message on stdout must be an object with "src", "dest" and an object "body"';
const envelopeFields: readonly string[] = ["id", "src", "dest", "body"];

export const initBody = ({ name, servers }: Endpoint): MaelstromBody => ({
	type: "init",
	msg_id: initId,
	node_id: name,
	node_ids: servers,
});

/** Returns null for a valid reply. */
export function findInitReplyProblem(body: MaelstromBody): string | null {
	if (body.type === "init_ok" && body.in_reply_to === initId) return null;
	return `the reply to init must have "type": "init_ok" and "in_reply_to": ${initId}. It was: ${shorten(JSON.stringify(body), quotedLengthMax)}`;
}

function envelope({ name, version }: Endpoint, id: number, { src, json }: { src: string; json: string }): string {
	const idField = version === 1 ? "" : `"id":${id},`;
	return `{${idField}"src":${JSON.stringify(src)},"dest":${JSON.stringify(name)},"body":${json}}`;
}

export function initLine(endpoint: Endpoint): string {
	const json = JSON.stringify(initBody(endpoint));
	return envelope(endpoint, endpoint.addresses.indexOf(endpoint.name), { src: initSender, json });
}

const hasReplyField = (json: string): boolean => Object.hasOwn(JSON.parse(json) as JsonObject, "in_reply_to");

/** No two messages of a run have the same `id`. Those below the number of nodes belong to `init`. */
export function stdinLine(endpoint: Endpoint, { from, src = from, sequence, json }: Delivery): string {
	const { addresses, version } = endpoint;
	const id = sequence * addresses.length + addresses.indexOf(from);
	if (version === 1) return envelope(endpoint, id, { src, json: JSON.stringify(JSON.parse(json)) });
	// Our services omit the field if the request had no `msg_id`.
	const needsNull = serviceNames.includes(from) && json.startsWith('{"type"') && !hasReplyField(json);
	return envelope(endpoint, id, { src, json: needsNull ? `${json.slice(0, -1)},"in_reply_to":null}` : json });
}

/**
 * Whether a message is delivered between `init` and `init_ok`. In Maelstrom only the clients wait, so a program may
 * call services and peers before it answers.
 */
export function passesDuringInit({ servers, version }: Endpoint, { from, json }: Delivery): boolean {
	return hasReplyField(json) || (version > 1 && (servers.includes(from) || serviceNames.includes(from)));
}

/** The body of a valid line. `JSON.stringify` writes its integers beyond 2^53, such as Snowflake IDs, unrounded. */
function parseBodyExactly(line: string): MaelstromBody {
	const { rawJSON } = JSON as unknown as { rawJSON(text: string): unknown };
	const keepDigits = (_key: string, value: unknown, context?: { readonly source?: string }): unknown =>
		typeof value === "number" && !Number.isSafeInteger(value) && context?.source !== undefined
			? rawJSON(context.source)
			: value;
	return (JSON.parse(line, keepDigits) as { readonly body: MaelstromBody }).body;
}

/** With other fields beside it, a missing body is a mistake: they were meant to be inside. */
const hasEmptyBody = (message: JsonObject): boolean =>
	(message.body ?? null) === null && Object.keys(message).every((field) => envelopeFields.includes(field));

/**
 * As in Maelstrom, `src` may be another node, so that a server can forward a client's request. A body needs no `type`,
 * because servers may send each other anything. Whether `dest` exists is for the caller to check.
 */
export function parseStdoutLine(line: string, { name, addresses, version }: Endpoint): StdoutLine {
	const refuse = (problem: string): StdoutLine => ({
		problem: `${problem}. The line was: ${shorten(line, quotedLengthMax)}`,
	});
	const message = tryParseJson(line);
	if (message === undefined)
		return refuse("a line on stdout is not JSON. Write one message on each line, and everything else to stderr");
	if (!isJsonObject(message)) return refuse(notAMessage);
	const { src, dest } = message;
	const body = version > 1 && hasEmptyBody(message) ? {} : message.body;
	if (!isJsonObject(body)) return refuse(notAMessage);
	if (typeof src !== "string" || !addresses.includes(src))
		return refuse(`the "src" of a message must be this node's name, "${name}"`);
	if (typeof dest !== "string") return refuse('the "dest" of a message must be the name of a node');
	if (isNestedDeeperThan(body, jsonDepthMax))
		return refuse(`the body of a message is nested more than ${jsonDepthMax} levels deep`);
	// The reviver recurses into the other fields too.
	const isExact = version > 1 && /\d{16}/.test(line) && !isNestedDeeperThan(message, jsonDepthMax + 1);
	return { src, dest, body: isExact && body === message.body ? parseBodyExactly(line) : (body as MaelstromBody) };
}
