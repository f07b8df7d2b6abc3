/** Sends a program's messages, and stops a program that sends without end, such as one that answers answers. */
import type { NodeContext } from "../../core/node-api.ts";
import { type MaelstromBody, type ProgramMessage, programMessageName } from "../../shared/program/message.ts";
import { formatThousands } from "../../shared/units.ts";
import { shorten } from "./program-log.ts";

/** Counted from each start of a node. */
const messagesMax = 250_000;
const charactersMax = 250_000_000;
const messageCharactersMax = 1_000_000;
const typeLengthMax = 100;

/** The message of a Maelstrom program whose `src` is not its own name. */
export type ForwardedMessage = readonly [...ProgramMessage, src?: string];

export class Outbox {
	readonly #ctx: NodeContext;
	readonly #addresses: ReadonlySet<string>;
	#messageCount = 0;
	#characterCount = 0;

	constructor(ctx: NodeContext) {
		this.#ctx = ctx;
		this.#addresses = new Set(ctx.nodes.map(({ name }) => name));
	}

	/** Returns the reason if the message is refused. */
	send(to: string, body: MaelstromBody, src: string = this.#ctx.self.name): string | null {
		if (!this.#addresses.has(to))
			return `there is no node called ${JSON.stringify(to)}. The nodes are ${[...this.#addresses].join(", ")}`;
		const json = JSON.stringify(body);
		this.#characterCount += json.length;
		if (json.length > messageCharactersMax)
			return `a message has more than ${formatThousands(messageCharactersMax)} characters`;
		if (++this.#messageCount > messagesMax)
			return `the node sent more than ${formatThousands(messagesMax)} messages. Do nodes answer each other without end?`;
		if (this.#characterCount > charactersMax)
			return `the node sent more than ${formatThousands(charactersMax)} characters. Do its messages keep growing?`;
		const type = typeof body.type === "string" ? shorten(body.type, typeLengthMax) : "";
		const message: ProgramMessage = [type, json];
		this.#ctx.send(
			to,
			programMessageName,
			src === this.#ctx.self.name ? message : ([...message, src] satisfies ForwardedMessage),
		);
		return null;
	}
}
