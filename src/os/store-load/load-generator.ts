/**
 * Clients that write, read and swap a few keys. They publish their requests and answers, which are used to check the
 * store's guarantee.
 */

import type { NodeContext, PlainValue, Service, ServiceDefinition, Task } from "../../core/node-api.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { endlessConfig, endlessSetting } from "../common/config/endless.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { think } from "../common/config/think-time.ts";
import { eitherStore, StoreClient } from "../database/store-client.ts";
import { storeClientNames } from "../store/client-names.ts";
import { keyLengthMax, type Transaction, type Versioned } from "../store/contract.ts";
import { answerReceived, requestSent } from "../store/fact-names.ts";

export const thinkTimer = "store-load.think";
/** One request of a client; it ends with an error if the store was not available. */
export const requestSpan = "store-load.request";

const settings = [
	{
		key: "clients",
		label: "Clients",
		help: "The number of clients on this node.",
		type: { kind: "integer", from: 1, to: 1_000, unit: "clients" },
		default: 3,
		isBasic: true,
	},
	{
		key: "keys",
		label: "Keys",
		help: "The number of keys that they share.",
		type: { kind: "integer", from: 1, to: 10_000, unit: "keys" },
		default: 3,
		isBasic: true,
	},
	{
		key: "think",
		label: "Pause",
		help: "The mean time between an answer and the next request.",
		type: { kind: "duration", from: "0us", to: "1000h" },
		default: "20ms",
		isBasic: true,
	},
	{
		key: "readRatio",
		label: "Share of reads",
		help: "The share of requests that are reads.",
		type: { kind: "number", from: 0, to: 1 },
		default: 0.4,
		isBasic: true,
	},
	{
		key: "swapRatio",
		label: "Share of swaps",
		help: "The share of requests that are swaps. The rest are writes.",
		type: { kind: "number", from: 0, to: 1 },
		default: 0.2,
	},
	{
		key: "patience",
		label: "Patience",
		help: "The maximum duration of a request.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "3s",
	},
	{
		key: "requests",
		label: "Requests",
		help: "The clients stop after this number of requests.",
		type: { kind: "integer", from: 0, to: 10_000_000, unit: "requests" },
		default: 1_000,
	},
	{
		key: "lasts",
		label: "Stop after",
		help: "The clients stop after this time.",
		type: { kind: "duration", from: "0us", to: "100000h" },
		default: "100000h",
	},
	{
		key: "valueBytes",
		label: "Value size",
		help: "The additional size of a value.",
		type: { kind: "integer", from: 0, to: 500_000, unit: "bytes" },
		default: 0,
	},
	endlessSetting("The clients wait until the store has a leader, never stop, and take the commands write and read."),
] as const satisfies readonly Setting[];

type LoadConfig = ConfigOf<typeof settings>;

function configure(given: PlainValue): LoadConfig {
	return readSettings("store-load", settings, given).config;
}

/** A value as published: only its number, without the other bytes. */
function nameIn(entry: Versioned | null): string | null {
	return entry === null ? null : String((entry.value as { readonly number?: string }).number);
}

/** A client and its state. */
interface Client {
	readonly store: StoreClient;
	/** Keys that it has changed and not read since. */
	readonly unread: Set<string>;
	/** The last value that it saw, and its key: the next swap expects it. */
	latest: { readonly key: string; readonly expected: string } | null;
}

type Request =
	| { readonly kind: "read" | "write"; readonly key: string }
	| { readonly kind: "swap"; readonly key: string; readonly expected: string };

class Load {
	readonly #ctx: NodeContext;
	readonly #config: LoadConfig;
	/** Sends the requests of `ask`. */
	#userClient: Client | null = null;
	#asked = 0;
	#tally = { ok: 0, unavailable: 0 };

	constructor(ctx: NodeContext, config: LoadConfig) {
		this.#ctx = ctx;
		this.#config = config;
	}

	boot(): void {
		for (let client = 1; client <= this.#config.clients; client++) this.#ctx.spawn(this.#runClient());
	}

	/** One client. It reads everything it wrote again, at the latest before it stops. */
	*#runClient(): Task {
		const { requests, endless } = this.#config;
		const client = this.#createClient();
		if (endless) yield* client.store.waitForLeader();
		while ((yield* think(this.#ctx, this.#config, thinkTimer)) && (endless || this.#asked < requests))
			yield* this.#request(client, this.#choose(client));
		for (const key of [...client.unread]) yield* this.#request(client, { kind: "read", key });
	}

	#createClient(): Client {
		const store = new StoreClient(this.#ctx, { patienceUs: this.#config.patienceUs });
		return { store, unread: new Set(), latest: null };
	}

	*ask(line: string): Task<string> {
		const [kind, key = "key-0", ...rest] = line.trim().split(/\s+/);
		if ((kind !== "write" && kind !== "read") || rest.length > 0)
			return "unknown command; use write [KEY] or read [KEY]";
		if (key.length > keyLengthMax) return `a key has at most ${keyLengthMax} characters`;
		this.#userClient ??= this.#createClient();
		const value = yield* this.#request(this.#userClient, { kind, key });
		if (value === undefined)
			return kind === "read"
				? "no leader answered in time"
				: "no leader answered in time; the write may still take effect";
		if (value === null) return `${key} has no value yet`;
		return kind === "read" ? `${key} has the value “${value}”.` : `The value “${value}” was written to ${key}.`;
	}

	#choose({ unread, latest }: Client): Request {
		const { random } = this.#ctx;
		const { keys, readRatio, swapRatio } = this.#config;
		const key = `key-${random.below(keys)}`;
		const choice = random.ratio();
		if (choice < readRatio) return { kind: "read", key: unread.values().next().value ?? key };
		return choice < readRatio + swapRatio && latest !== null ? { kind: "swap", ...latest } : { kind: "write", key };
	}

	/** @returns the same as a read */
	*#request(client: Client, request: Request): Task<string | null | undefined> {
		const { key } = request;
		const number = `${this.#ctx.incarnation}.${++this.#asked}`;
		const span = this.#ctx.startSpan(requestSpan);
		const value = yield* request.kind === "read"
			? this.#read(client, key, number)
			: this.#change(client, request, number);
		span.finish(value === undefined ? "error" : "ok");
		if (value === undefined) {
			this.#tally.unavailable++;
			return undefined;
		}
		this.#tally.ok++;
		client.latest = value === null ? null : { key, expected: value };
		return value;
	}

	/** @returns the value of the key, or undefined if there was no answer */
	*#read({ store, unread }: Client, key: string, id: string): Task<string | null | undefined> {
		this.#ctx.fact(requestSent, { id, key, operation: { kind: "read", value: null } });
		const result = yield* store.get(key);
		if (!result.ok) return undefined;
		const value = nameIn(result.value);
		this.#ctx.fact(answerReceived, { id, value, succeeded: true });
		unread.delete(key);
		return value;
	}

	/** A write or a swap. A swap that fails returns the present value. @returns the same as a read */
	*#change({ store, unread }: Client, request: Request, id: string): Task<string | null | undefined> {
		const { key } = request;
		const name = `${this.#ctx.self.name}.${id}`;
		const isSwap = request.kind === "swap";
		const operation = isSwap
			? ({ kind: "swap", expected: request.expected, value: name } as const)
			: ({ kind: "write", value: name } as const);
		this.#ctx.fact(requestSent, { id, key, operation });
		const when: Transaction["when"] = isSwap ? [{ key, is: "value", value: this.#valueFor(request.expected) }] : [];
		const result = yield* store.transact({
			when,
			run: [{ do: "put", key, value: this.#valueFor(name) }],
			otherwise: [{ do: "get", key }],
		});
		if (!result.ok) return undefined;
		const { held: succeeded, results } = result.value;
		const found = nameIn(results[0]?.[0] ?? null);
		this.#ctx.fact(answerReceived, { id, value: name, succeeded, found });
		if (!succeeded) return found;
		unread.add(key);
		return name;
	}

	#valueFor(name: string): PlainValue {
		const { valueBytes } = this.#config;
		return valueBytes === 0 ? { number: name } : { number: name, bulk: new Uint8Array(valueBytes) };
	}

	inspect(): { readonly [field: string]: number } {
		return { asked: this.#asked, ...this.#tally };
	}
}

export const storeLoadDefinition: ServiceDefinition = {
	name: "store-load",
	version: 4,
	names: [...storeClientNames, thinkTimer, requestSpan, requestSent, answerReceived],
	settings,
	needs: {
		requires: [{ ...eitherStore, atBoot: "anyNode" }],
		sendsTo: [eitherStore],
		linksTo: [{ to: "store" }],
	},
	freePlay: {
		config: endlessConfig,
		actions: [
			{ title: "Write a value", request: "write" },
			{ title: "Read the value", request: "read" },
		],
	},
	configure,
	start(ctx, config: LoadConfig): Service {
		const load = new Load(ctx, config);
		const service: Service = { boot: () => load.boot(), inspect: () => load.inspect() };
		return config.endless ? { ...service, commands: ["write", "read"], ask: (line) => load.ask(line) } : service;
	},
};
