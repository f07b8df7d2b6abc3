/**
 * A web server of a shop. Each request needs some CPU time. Carts are in its memory or in the shared database
 * (cart-storage.ts). The answer to a change contains the new cart.
 *
 * Must not know: that there is a balancer, or that there are other servers.
 */

import type {
	Inspection,
	Message,
	NodeContext,
	PlainValue,
	Service,
	ServiceDefinition,
	Task,
} from "../../core/node-api.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import {
	type HealthReport,
	type HttpRequest,
	type HttpResponse,
	healthMessage,
	httpAnswers,
	httpErrorReplies,
	isHttpRequest,
	requestMessage,
} from "../common/http/contract.ts";
import { eitherStore } from "../database/store-client.ts";
import { storeClientNames } from "../store/client-names.ts";
import { type CartResult, type CartStorage, type Change, DatabaseCarts, MemoryCarts } from "./cart-storage.ts";
import { type CartContent, cartPath, isCartRequest, withItem, withoutItem } from "./contract.ts";
import { cartKept, cartShelf } from "./fact-names.ts";

const settings = [
	{
		key: "carts",
		label: "Carts in",
		help: "Where carts are kept. The database is the Raft store, or else the one with a primary.",
		type: {
			kind: "choice",
			choices: ["memory", "database"],
			labels: { memory: "in this server's memory", database: "in the database, which the lab must run" },
		},
		default: "database",
		isBasic: true,
	},
	{
		key: "write",
		label: "Writes",
		help: "How a cart is written to the database.",
		onlyWith: { key: "carts", choices: ["database"] },
		type: { kind: "choice", choices: ["compare-and-set", "last-writer-wins"] },
		default: "compare-and-set",
		isBasic: true,
	},
	{
		key: "work",
		label: "CPU time",
		help: "The CPU time of one request.",
		type: { kind: "duration", from: "1us", to: "1min" },
		default: "3ms",
	},
	{
		key: "patience",
		label: "Database timeout",
		help: "The longest wait for an answer of the database.",
		onlyWith: { key: "carts", choices: ["database"] },
		type: { kind: "duration", from: "1ms", to: "1min" },
		default: "1500ms",
		isTimeout: true,
	},
	{
		key: "requestsMax",
		label: "Requests at a time",
		help: "Requests processed at a time; others get 503.",
		type: { kind: "integer", from: 1, to: 100_000, unit: "requests" },
		default: 1_000,
	},
	{
		key: "cartsMax",
		label: "Carts in memory",
		help: "Carts in memory; further ones get 507.",
		onlyWith: { key: "carts", choices: ["memory"] },
		type: { kind: "integer", from: 1, to: 100_000, unit: "carts" },
		default: 10_000,
	},
] as const satisfies readonly Setting[];

type CartServerConfig = ConfigOf<typeof settings>;

function configure(given: PlainValue): CartServerConfig {
	return readSettings("cart-server", settings, given).config;
}

const healthWorkUs = 50;
const retryAfterUs = 200_000;
const noChange: Change = (items) => items;

function changeFor(method: string, item: string): Change | undefined {
	switch (method) {
		case "GET":
			return noChange;
		case "PUT":
			return (items) => withItem(items, item);
		case "DELETE":
			return (items) => withoutItem(items, item);
		default:
			return undefined;
	}
}

class CartServer {
	readonly #ctx: NodeContext;
	readonly #config: CartServerConfig;
	readonly #storage: CartStorage;
	readonly #cores: number;
	#inFlight = 0;
	#tally = { served: 0, refused: 0, unavailable: 0 };

	constructor(ctx: NodeContext, config: CartServerConfig) {
		this.#ctx = ctx;
		this.#config = config;
		this.#storage = config.carts === "memory" ? new MemoryCarts(config.cartsMax) : new DatabaseCarts(ctx, config);
		this.#cores = ctx.cpu().cores;
	}

	boot(): void {
		this.#ctx.fact(cartShelf, { where: this.#storage.where });
	}

	*serve(message: Message<HttpRequest>): Task {
		// The transport discards duplicates (RFC 9293 3.4).
		if (message.copy > 0) return;
		if (this.#inFlight >= this.#config.requestsMax) {
			this.#tally.refused++;
			return this.#ctx.reply(message, { status: 503, retryAfterUs } satisfies HttpResponse);
		}
		this.#inFlight++;
		const startedUs = this.#ctx.monoUs();
		yield* this.#ctx.compute(this.#config.workUs);
		const cpuUs = this.#ctx.monoUs() - startedUs;
		const response = yield* this.#answer(message.body);
		this.#inFlight--;
		this.#tally.served++;
		this.#ctx.reply(message, { ...response, cpuUs } satisfies HttpResponse);
	}

	*#answer(request: HttpRequest): Task<HttpResponse> {
		if (!isHttpRequest(request)) return { status: 400 };
		if (request.path !== cartPath) return { status: 404 };
		const method = request.method ?? "GET";
		const { content } = request;
		if (!isCartRequest(content, method)) return { status: 400 };
		if (method === "POST" && content.item === undefined) return yield* this.#checkOut(content.cart);
		const change = changeFor(method, content.item ?? "");
		if (change === undefined) return { status: 405 };
		const result = yield* this.#storage.change(content.cart, change);
		if (result.ok && change !== noChange) this.#ctx.fact(cartKept, { key: content.cart, items: result.items });
		return this.#responseFor(result);
	}

	*#checkOut(cart: string): Task<HttpResponse> {
		const result = yield* this.#storage.delete(cart);
		if (result.ok) this.#ctx.fact(cartKept, { key: cart, gone: true });
		return this.#responseFor(result);
	}

	#responseFor(result: CartResult): HttpResponse {
		if (result.ok)
			return { status: 200, content: { items: result.items, by: this.#ctx.self.name } satisfies CartContent };
		this.#tally.unavailable++;
		return result.error === "full" ? { status: 507 } : { status: 503, retryAfterUs };
	}

	*health(message: Message<null>): Task {
		if (message.copy > 0) return;
		yield* this.#ctx.compute(healthWorkUs);
		this.#ctx.reply(message, { status: 200, cpuUs: healthWorkUs, cores: this.#cores } satisfies HealthReport);
	}

	inspect(): Inspection {
		const carts = this.#storage instanceof MemoryCarts ? this.#storage.size : 0;
		const collisions = this.#storage instanceof DatabaseCarts ? this.#storage.collisions : 0;
		return { keeps: this.#storage.where, cartsInMemory: carts, collisions, working: this.#inFlight, ...this.#tally };
	}
}

export const cartServerDefinition: ServiceDefinition = {
	name: "cart-server",
	version: 3,
	names: [requestMessage, healthMessage, ...storeClientNames, cartKept, cartShelf],
	errorReplies: httpErrorReplies,
	settings,
	needs: {
		isPassive: true,
		requires: [{ ...eitherStore, atBoot: "anyNode", unless: { key: "carts", choices: ["memory"] } }],
		sendsTo: [{ ...eitherStore, unless: { key: "carts", choices: ["memory"] } }],
		answers: httpAnswers,
	},
	configure,
	start(ctx, config: CartServerConfig): Service {
		const server = new CartServer(ctx, config);
		return {
			boot: () => server.boot(),
			on: {
				[requestMessage]: (message: Message<HttpRequest>) => server.serve(message),
				[healthMessage]: (message: Message<null>) => server.health(message),
			},
			inspect: () => server.inspect(),
		};
	},
};
