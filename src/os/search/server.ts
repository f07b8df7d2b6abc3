/**
 * Has one part of an index, and a copy of the part of the server before it. It answers a few requests much later than
 * the others, as a real server does while another program of its computer is busy.
 */
import type { Message, NodeContext, Service, Task } from "../../core/node-api.ts";
import type { SearchServerConfig } from "./config.ts";
import { isPartRequest, pagesIn, partMessage } from "./protocol.ts";

export const workTimer = "search.work";

export class SearchServer implements Service {
	readonly on = { [partMessage]: (message: Message<unknown>) => this.#search(message) };
	readonly #ctx: NodeContext;
	readonly #config: SearchServerConfig;
	readonly #total = { answered: 0, slow: 0 };

	constructor(ctx: NodeContext, config: SearchServerConfig) {
		this.#ctx = ctx;
		this.#config = config;
	}

	*#search(message: Message<unknown>): Task {
		const { body } = message;
		if (message.copy > 0 || !isPartRequest(body)) return;
		const { random } = this.#ctx;
		const { usualUs, slowUs, slowRatio } = this.#config;
		const isSlow = random.chance(slowRatio);
		yield* this.#ctx.sleep(isSlow ? slowUs : Math.round(usualUs / 2) + random.below(usualUs + 1), workTimer);
		this.#total.answered++;
		if (isSlow) this.#total.slow++;
		this.#ctx.reply(message, pagesIn(body));
	}

	inspect(): { readonly [field: string]: number } {
		return this.#total;
	}
}
