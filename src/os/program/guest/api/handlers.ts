/** Passes messages to the program's handlers, and turns their results into replies. */
import type { JsonObject } from "../../protocol.ts";
import { type Callback, reportError, requireFunction, UsageError } from "../errors.ts";
import { inspect } from "../format.ts";
import { emit, stringify } from "../host.ts";
import { log } from "../output.ts";
import { toBody, toText } from "./arguments.ts";

interface Message {
	readonly from: string;
	readonly type: string;
	readonly id: number | undefined;
}

type Handler = (body: JsonObject, message: Message) => unknown;

/** The result of `node.error`. */
export class Refusal extends Error {
	override readonly name = "Refusal";
	readonly code: number;

	constructor(code: unknown, text: unknown) {
		super(String(text ?? ""));
		if (!Number.isSafeInteger(code))
			throw new UsageError(
				`node.error takes a whole number and a text, such as (20, "no such key"), but got ${inspect(code)}`,
			);
		this.code = code as number;
	}
}

const handlers = new Map<string, Handler>();
/** Messages without a handler, while the default function is still running; null afterwards. */
let waiting: (readonly [JsonObject, Message])[] | null = [];

export function addHandler(type: unknown, handler: unknown): void {
	const name = toText(type, "the type of a message");
	if (handlers.has(name)) throw new UsageError(`there is already a handler for "${name}". Each type has one handler`);
	handlers.set(name, requireFunction(handler, `the handler for "${name}"`) as Handler);
	// The default function may never return, so deliver as soon as it pauses.
	if (waiting !== null && waiting.length > 0) void Promise.resolve().then(() => redeliver(waiting && []));
}

export function finishStart(): void {
	redeliver(null);
}

function redeliver(next: typeof waiting): void {
	const messages = waiting ?? [];
	waiting = next;
	for (const [body, message] of messages) receiveMessage(body, message);
}

function refuse(error: unknown, handler: Callback, message: Message): void {
	if (!(error instanceof Refusal)) reportError(error, handler, message);
	else if (message.id === undefined)
		log("warn", [`refused ${message.type} from ${message.from}, which expects no reply: ${error.message}`]);
	else emit(["reply", message.from, "error", { code: error.code, text: error.message }, message.id]);
}

function reply(result: unknown, handler: Callback, message: Message): void {
	try {
		if (message.id !== undefined)
			emit(["reply", message.from, `${message.type}_ok`, toBody(result, "reply"), message.id]);
	} catch (error) {
		reportError(error, handler, message);
	}
}

function reportMissingHandler(message: Message): void {
	const type = stringify(message.type);
	const known =
		handlers.size === 0
			? ""
			: `. There are handlers for ${[...handlers.keys()].map((name) => stringify(name)).join(", ")}`;
	reportError(
		new UsageError(`there is no handler for ${type}. Add one with node.on(${type}, (body) => { ... })${known}`),
		undefined,
		message,
	);
}

export function receiveMessage(body: JsonObject, message: Message): void {
	const handler = handlers.get(message.type);
	if (handler === undefined) {
		if (waiting === null) reportMissingHandler(message);
		else waiting.push([body, message]);
		return;
	}
	try {
		const result = handler(body, message);
		if (result instanceof Promise)
			result.then(
				(value) => reply(value, handler, message),
				(error) => refuse(error, handler, message),
			);
		else reply(result, handler, message);
	} catch (error) {
		refuse(error, handler, message);
	}
}
