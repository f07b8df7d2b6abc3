/** Sends a program's messages, and stops a program that sends without end, such as one that answers answers. */
import type { NodeContext } from "../../core/node-api.ts";
import { type MaelstromBody, type ProgramMessage, programMessageName } from "../../shared/program/message.ts";
import { formatThousands, usPerSecond } from "../../shared/units.ts";
import { shorten } from "./program-log.ts";

/** The sizes of two token buckets, which are full at each start of a node. */
const messagesMax = 250_000;
const charactersMax = 250_000_000;

/** docs/development/sandbox.md derives the rates from measurements. */
const messagesPerSecond = 20_000;
const charactersPerSecond = 10_000_000;
const messageCharactersMax = 1_000_000;
const typeLengthMax = 100;

/** The message of a Maelstrom program whose `src` is not its own name. */
export type ForwardedMessage = readonly [...ProgramMessage, src?: string];

export class Outbox {
	readonly #ctx: NodeContext;
	readonly #addresses: ReadonlySet<string>;
	#refilledLocalUs = 0;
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
		const type = typeof body.type === "string" ? shorten(body.type, typeLengthMax) : "";
		const latest = ` (the latest: "${type}" to ${to})`;
		this.#refillBuckets();
		this.#characterCount += json.length;
		if (json.length > messageCharactersMax)
			return `a message has more than ${formatThousands(messageCharactersMax)} characters${latest}`;
		if (++this.#messageCount > messagesMax)
			return `the node sent more than ${formatThousands(messagesMax)} messages in a short time${latest}. Do nodes answer each other without end?`;
		if (this.#characterCount > charactersMax)
			return `the node sent more than ${formatThousands(charactersMax)} characters in a short time${latest}. Do its messages keep growing?`;
		const message: ProgramMessage = [type, json];
		this.#ctx.send(
			to,
			programMessageName,
			src === this.#ctx.self.name ? message : ([...message, src] satisfies ForwardedMessage),
		);
		return null;
	}

	#refillBuckets(): void {
		const localUs = this.#ctx.monoUs();
		const seconds = (localUs - this.#refilledLocalUs) / usPerSecond;
		this.#refilledLocalUs = localUs;
		this.#messageCount = Math.max(0, this.#messageCount - seconds * messagesPerSecond);
		this.#characterCount = Math.max(0, this.#characterCount - seconds * charactersPerSecond);
	}
}
