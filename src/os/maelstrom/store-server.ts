/** Serves one of Maelstrom's services to programs, and keeps its values on disk. */
import type { Inspection, Message, NodeContext, Service, Signal, Task } from "../../core/node-api.ts";
import { type ProgramMessage, programMessageName } from "../../shared/program/message.ts";
import { Journal } from "../common/journal/journal.ts";
import { depthMax, excerpt, isTooDeep, jsonText, parseBody } from "./json.ts";
import { errorCodes } from "./rpc.ts";
import { type Entry, errorResponse, type Store } from "./stores.ts";

const inspectedKeysMax = 20;

export class StoreServer implements Service {
	readonly on: NonNullable<Service["on"]> = {
		[programMessageName]: (message: Message<unknown>) => this.#receive(message),
	};
	readonly #ctx: NodeContext;
	readonly #store: Store;
	readonly #journal: Journal;
	readonly #loaded: Signal<null>;

	constructor(ctx: NodeContext, store: Store) {
		this.#ctx = ctx;
		this.#store = store;
		this.#journal = new Journal(ctx, "maelstrom");
		this.#loaded = ctx.signal();
	}

	*boot(): Task {
		for (const record of yield* this.#journal.load()) this.#store.values.set(...(record as Entry));
		this.#loaded.fire(null);
	}

	*#receive({ from: sender, body: message }: Message<unknown>): Task {
		// A program can forward a request in the name of its client.
		const from =
			(Array.isArray(message) ? this.#ctx.nodes.find(({ name }) => name === message[2])?.name : undefined) ?? sender;
		const request = parseBody(message);
		if (request === null) return;
		// Answering a reply could start an endless exchange of errors. But as in Maelstrom, only the type tells a request:
		// a struct without optional fields has an `in_reply_to` of 0.
		if ((request.in_reply_to ?? null) !== null && !this.#store.requestTypes.includes(request.type)) return;
		if (!this.#loaded.fired) yield* this.#loaded.wait();
		if (isTooDeep(request.msg_id)) return;
		const { type, fields, written } = isTooDeep(request)
			? errorResponse(errorCodes.malformedRequest, `the request has more than ${depthMax} levels`)
			: this.#store.handle(from, request);
		if (written !== undefined) this.#journal.append(written);
		const inReplyTo = request.msg_id === undefined ? "" : `,"in_reply_to":${jsonText(request.msg_id)}`;
		const reply: ProgramMessage = [type, `{"type":"${type}"${fields}${inReplyTo}}`];
		this.#ctx.send(from, programMessageName, reply);
		if (this.#journal.needsCompaction(this.#store.values.size)) yield* this.#journal.compact([...this.#store.values]);
	}

	inspect(): Inspection {
		const { values } = this.#store;
		return {
			keys: values.size,
			values: [...values].slice(0, inspectedKeysMax).map(([key, value]) => `${excerpt(key, 40)}: ${excerpt(value)}`),
		};
	}
}
