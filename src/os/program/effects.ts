/**
 * Parses the runtime's effects. A program shares its built-ins with the runtime and can make it say anything, so
 * nothing is trusted.
 */
import { delayUsMax, type Effect, jsonDepthMax } from "./protocol.ts";

type Check = (value: unknown) => boolean;

export const isJsonObject = (value: unknown): value is { [field: string]: unknown } =>
	typeof value === "object" && value !== null && !Array.isArray(value);

export function isNestedDeeperThan(value: unknown, depth: number): boolean {
	if (typeof value !== "object" || value === null) return false;
	return (
		depth === 0 ||
		(Array.isArray(value) ? value : Object.values(value)).some((item) => isNestedDeeperThan(item, depth - 1))
	);
}

/** Returns undefined if the text is not JSON. */
export function tryParseJson(text: string): unknown {
	try {
		return JSON.parse(text);
	} catch {
		return undefined;
	}
}

const text: Check = (value) => typeof value === "string";
const id: Check = Number.isSafeInteger;
const delay: Check = (value) => Number.isInteger(value) && (value as number) >= 1 && (value as number) <= delayUsMax;
const body: Check = (value) => isJsonObject(value) && !isNestedDeeperThan(value, jsonDepthMax);
const oneOf =
	(...words: readonly unknown[]): Check =>
	(value) =>
		words.includes(value);

const checksByKind = new Map<unknown, readonly Check[]>(
	Object.entries({
		send: [text, text, body],
		call: [text, text, body, id, delay],
		reply: [text, text, body, id],
		after: [id, delay],
		every: [id, delay],
		sleep: [id, delay],
		cancel: [id],
		get: [id, text],
		remove: [id, text],
		put: [id, text, text],
		keys: [id],
		sync: [id],
		mode: [oneOf("api", "stdio")],
		stdout: [text, text],
		log: [oneOf("debug", "info", "warn", "error"), text],
		measure: [text, id],
		judgeFail: [text],
		judgePass: [],
		shown: [body],
		failed: [text, text, text, text],
	} satisfies Record<Effect[0], readonly Check[]>),
);

const damagedRuntime: Effect = [
	"failed",
	"the program changed a built-in object that Quorate needs, such as Object.prototype or Array.prototype",
	"",
	"",
	"",
];

/** A text that is no effect becomes a failure. */
export function parseEffect(json: string): Effect {
	const effect = tryParseJson(json);
	const isValid =
		Array.isArray(effect) && checksByKind.get(effect[0])?.every((check, index) => check(effect[index + 1])) === true;
	return isValid ? (effect as unknown as Effect) : damagedRuntime;
}
