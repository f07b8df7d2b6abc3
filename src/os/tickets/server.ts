/**
 * Gives each client a ticket. No ticket is given twice, also after a crash of the server.
 *
 * The node sends an answer only when everything that the service wrote before is synced (core/node/output-gate.ts). So
 * the count on disk is never behind the tickets that clients have.
 */
import type { Drive, Message, NodeContext, Service, Task } from "../../core/node-api.ts";
import { Journal } from "../common/journal/journal.ts";
import type { TicketServerConfig } from "./config.ts";
import { ticketGiven } from "./fact-names.ts";

export const takeMessage = "tickets.take";

export class TicketServer implements Service {
	readonly on = { [takeMessage]: (message: Message) => this.#take(message) };
	readonly #ctx: NodeContext;
	readonly #drive: Drive;
	readonly #journal: Journal;
	readonly #isSaved: boolean;
	/** Tickets given from this disk. Null until it is read. */
	#count: number | null = null;

	constructor(ctx: NodeContext, config: TicketServerConfig) {
		this.#ctx = ctx;
		this.#drive = ctx.drives[0] as Drive;
		this.#journal = new Journal(ctx, "tickets");
		this.#isSaved = config.storage === "disk";
	}

	*boot(): Task {
		const counts = yield* this.#journal.load();
		this.#count = (counts.at(-1) as number | undefined) ?? 0;
	}

	#take(message: Message): void {
		// No answer: the client asks again.
		if (this.#count === null) return;
		this.#count++;
		if (this.#isSaved) this.#save(this.#count);
		// A wiped disk has lost the count. Its number makes its tickets different from those of the disk before.
		const ticket = `${this.#drive.generation}-${this.#count}`;
		this.#ctx.fact(ticketGiven, { ticket, client: message.from });
		this.#ctx.reply(message, ticket);
	}

	#save(count: number): void {
		this.#journal.append(count);
		if (this.#journal.needsCompaction(1)) this.#ctx.spawn(this.#journal.compact([count]));
	}

	inspect(): { readonly count: number | null } {
		return { count: this.#count };
	}
}
