/**
 * Maelstrom's protocol (its doc/protocol.md), for programs in the sandbox and real processes: `init`, and the lines on
 * stdout. Pure.
 */
import type { MaelstromBody } from "../../shared/program/message.ts";
import { isJsonObject, isNestedDeeperThan, tryParseJson } from "./effects.ts";
import { shorten } from "./program-log.ts";
import { jsonDepthMax } from "./protocol.ts";

export type StdoutLine =
	| { readonly src: string; readonly dest: string; readonly body: MaelstromBody }
	| { readonly problem: string };

const quotedLengthMax = 200;
const initId = 1;
export const initSender = "c0";

export const initBody = (nodeName: string, servers: readonly string[]): MaelstromBody => ({
	type: "init",
	msg_id: initId,
	node_id: nodeName,
	node_ids: servers,
});

/** Returns null for a valid reply. */
export function findInitReplyProblem(body: MaelstromBody): string | null {
	if (body.type === "init_ok" && body.in_reply_to === initId) return null;
	return `the reply to init must have "type": "init_ok" and "in_reply_to": ${initId}. It was: ${shorten(JSON.stringify(body), quotedLengthMax)}`;
}

/**
 * As in Maelstrom, `src` may be another node, so that a server can forward a client's request. A body needs no `type`,
 * because servers may send each other anything. Whether `dest` exists is for the caller to check.
 */
export function parseStdoutLine(line: string, nodeName: string, addresses: readonly string[]): StdoutLine {
	const refuse = (problem: string): StdoutLine => ({
		problem: `${problem}. The line was: ${shorten(line, quotedLengthMax)}`,
	});
	const message = tryParseJson(line);
	if (message === undefined)
		return refuse("a line on stdout is not JSON. Write one message on each line, and everything else to stderr");
	if (!isJsonObject(message) || !isJsonObject(message.body))
		return refuse('a message on stdout must be an object with "src", "dest" and an object "body"');
	if (typeof message.src !== "string" || !addresses.includes(message.src))
		return refuse(`the "src" of a message must be this node's name, "${nodeName}"`);
	if (typeof message.dest !== "string") return refuse('the "dest" of a message must be the name of a node');
	if (isNestedDeeperThan(message.body, jsonDepthMax))
		return refuse(`the body of a message is nested more than ${jsonDepthMax} levels deep`);
	return { src: message.src, dest: message.dest, body: message.body as MaelstromBody };
}
