/**
 * The JSON texts that pass between the service and its runtime inside the sandbox (`guest/`, `python/`). Both the service
 * and `guest/` import this file.
 */

export type JsonObject = { readonly [field: string]: unknown };

export interface StartInfo {
	readonly entry: string;
	readonly id: string;
	/** The nodes that run this program. */
	readonly nodes: readonly string[];
	/** Every node that can receive a program's messages. */
	readonly addresses: readonly string[];
	readonly config: JsonObject;
	readonly isJudge: boolean;
	/** Four 32-bit words. */
	readonly seed: readonly number[];
	/** Differs between nodes and between starts, because programs derive unique ids from it. */
	readonly pid: number;
}

export type GuestEvent =
	| readonly [kind: "start", info: StartInfo]
	| readonly [kind: "message", from: string, type: string, id: number | null, body: JsonObject]
	| readonly [kind: "stdin", line: string]
	| readonly [kind: "timer", id: number]
	/** Completes a call, a sleep or a disk operation. */
	| readonly [kind: "result", id: number, value?: unknown]
	| readonly [kind: "show"];

/** A peek has no `logLinesLeft`. */
export type GuestInput = readonly [monoUs: number, wallUs: number, event: GuestEvent, logLinesLeft?: number];

/** `api`: the default export gets a `Node`. `stdio`: Maelstrom's protocol. */
export type ProgramMode = "api" | "stdio";
export type LogLevel = "debug" | "info" | "warn" | "error";

export type DiskEffect =
	| readonly [kind: "get" | "remove", id: number, key: string]
	| readonly [kind: "put", id: number, key: string, json: string]
	| readonly [kind: "keys" | "sync", id: number];

export type MessageEffect =
	| readonly [kind: "send", to: string, type: string, body: JsonObject]
	| readonly [kind: "call", to: string, type: string, body: JsonObject, id: number, timeoutUs: number]
	| readonly [kind: "reply", to: string, type: string, body: JsonObject, inReplyTo: number];

export type TimerEffect =
	readonly [kind: "after" | "every" | "sleep", id: number, delayUs: number] | readonly [kind: "cancel", id: number];

export type Effect =
	| MessageEffect
	| TimerEffect
	| DiskEffect
	| readonly [kind: "mode", mode: ProgramMode]
	/** `stack` is empty unless the line looks wrong, because a stack trace is expensive. */
	| readonly [kind: "stdout", line: string, stack: string]
	| readonly [kind: "log", level: LogLevel, text: string]
	| readonly [kind: "measure", name: string, value: number]
	| readonly [kind: "judgeFail", explanation: string]
	| readonly [kind: "judgePass"]
	| readonly [kind: "shown", state: JsonObject]
	/**
	 * `from` and `type` are those of the message whose handler failed, or empty. `refusal` is set if a real process would
	 * not fail: `true` for Node, or what a Python program has missed.
	 */
	| readonly [kind: "failed", message: string, stack: string, from: string, type: string, refusal?: unknown];

/** Returns null for a value that can be measured. @param shown the value as the program would print it */
export function findMeasureProblem(value: unknown, shown: () => string): string | null {
	if (Number.isSafeInteger(value)) return null;
	const advice = Number.isFinite(value) ? ". Round it, or use a smaller unit" : "";
	return `a measured value must be a whole number below 2^53, but it is ${shown()}${advice}`;
}

/** The names that Maelstrom's protocol reserves in a body. */
export const reservedFields = ["type", "msg_id", "in_reply_to"] as const;

/** Keeps recursive code on both sides far from the end of its stack, which depends on the computer. */
export const jsonDepthMax = 64;

/** The reserve of log lines at each start of a node. Lines past it are dropped. */
export const logLinesMax = 5_000;
export const stepLogLinesMax = 200;
export const logLineLengthMax = 2_000;
export const delayUsMax = 365 * 86_400_000_000;
