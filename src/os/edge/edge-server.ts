/**
 * A cache server near the viewers. It returns cached data at once. It loads other data from the origin, with one
 * request for all viewers that wait for it. The cache is in memory and empty after a crash.
 */

import type {
	Inspection,
	Message,
	NodeContext,
	PlainValue,
	Service,
	ServiceDefinition,
	Signal,
	Task,
} from "../../core/node-api.ts";
import { required } from "../../shared/errors.ts";
import type { FactValue } from "../../shared/fact.ts";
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
	isHttpResponse,
	requestMessage,
} from "../common/http/contract.ts";
import { Cache } from "./cache.ts";
import {
	type Edition,
	type FilmContent,
	type Hop,
	healthPath,
	isFilmContent,
	originServiceName,
	parseFilmPath,
} from "./contract.ts";
import { cacheStated, versionCached, versionServed } from "./fact-names.ts";

export const fetchTimer = "edge.again";
export const reportTimer = "edge.report";
export const serveSpan = "edge.serve";
const fetchSpan = "edge.fetch";

const ttlFreshUs = 30_000_000;

const settings = [
	{
		key: "cache",
		label: "Cache policy",
		help: "What is removed first when the cache is full.",
		type: {
			kind: "choice",
			choices: ["lru", "lfu", "ttl", "off"],
			labels: {
				lru: "the least recently used",
				lfu: "the least frequently used",
				ttl: "what expires first",
				off: "no cache",
			},
		},
		default: "lru",
		isBasic: true,
	},
	{
		key: "capacityBytes",
		label: "Cache size",
		help: "The size of the cache.",
		onlyWith: { key: "cache", choices: ["lru", "lfu", "ttl"] },
		type: { kind: "integer", from: 1, to: 100_000_000, unit: "bytes" },
		default: 262_144,
		isBasic: true,
	},
	{
		key: "freshFor",
		label: "Fresh for",
		help: "How long cached data is valid.",
		onlyWith: { key: "cache", choices: ["lru", "lfu", "ttl"] },
		type: { kind: "duration", from: "1ms", to: "1000h" },
		defaultText: "no limit; 30 s with ttl",
	},
	{
		key: "serveStale",
		label: "Serve stale data",
		help: "When expired data is still returned.",
		type: {
			kind: "choice",
			choices: ["off", "on-error", "while-refreshing"],
			labels: { "on-error": "after the origin has failed", "while-refreshing": "at once, while it is loaded again" },
		},
		default: "off",
	},
	{
		key: "staleFor",
		label: "Stale for",
		help: "How long expired data can be returned.",
		onlyWith: { key: "serveStale", choices: ["on-error", "while-refreshing"] },
		type: { kind: "duration", from: "1ms", to: "1000h" },
		default: "1h",
	},
	{
		key: "coalesce",
		label: "Coalesce requests",
		help: "Whether viewers share a request to the origin.",
		type: {
			kind: "choice",
			choices: ["on", "off"],
			labels: { off: "each viewer causes a request" },
		},
		default: "on",
		isBasic: true,
	},
	{
		key: "work",
		label: "CPU time",
		help: "The CPU time of one request.",
		type: { kind: "duration", from: "1us", to: "1min" },
		default: "300us",
	},
	{
		key: "originTimeout",
		label: "Origin timeout",
		help: "The longest wait for the origin.",
		type: { kind: "duration", from: "1ms", to: "1min" },
		default: "600ms",
		isTimeout: true,
	},
	{
		key: "originTries",
		label: "Origin tries",
		help: "The number of tries for one request to the origin.",
		type: { kind: "integer", from: 1, to: 100, unit: "tries" },
		default: 2,
	},
	{
		key: "requestsMax",
		label: "Requests at a time",
		help: "Requests processed at a time; others get 503.",
		type: { kind: "integer", from: 1, to: 100_000, unit: "requests" },
		default: 1_000,
	},
] as const satisfies readonly Setting[];

type EdgeConfig = ConfigOf<typeof settings>;

function configure(given: PlainValue): EdgeConfig {
	const { config, refuse } = readSettings("edge", settings, given);
	const freshForUs = config.freshForUs ?? (config.cache === "ttl" ? ttlFreshUs : undefined);
	if (config.serveStale !== "off" && (config.cache === "off" || freshForUs === undefined))
		refuse("serveStale", "off unless there is a cache with freshFor");
	return { ...config, freshForUs };
}

type Fetched = { readonly status: number; readonly content: FilmContent | null };

type Loaded = { readonly did: Hop["did"]; readonly fetched: Fetched };

const reportPeriodUs = 500_000;
const retryAfterUs = 200_000;
const pauseUs = 50_000;
const healthWorkUs = 50;
/** How long a failure of the origin is remembered, unless it answers again. */
const failureMemoryUs = 30_000_000;

class Edge {
	readonly #ctx: NodeContext;
	readonly #config: EdgeConfig;
	readonly #origins: readonly string[];
	readonly #cache: Cache | undefined;
	/** Requests to the origin in progress, by path. */
	readonly #pendingFetches = new Map<string, Signal<Fetched>>();
	/** The versions of cached data, by path, if the origin's content changes. */
	readonly #editions = new Map<string, Edition>();
	#inFlight = 0;
	/** Until then the origin counts as failing. */
	#originFailingUntilUs = 0;
	#tally = { hits: 0, stale: 0, misses: 0, joined: 0, failed: 0, refused: 0 };
	#published = "";

	constructor(ctx: NodeContext, config: EdgeConfig) {
		this.#ctx = ctx;
		this.#config = config;
		this.#origins = ctx.peers.filter(({ services }) => services.includes(originServiceName)).map(({ name }) => name);
		if (this.#origins.length === 0) throw new Error("edge: no other node of this lab runs the origin");
		const { cache: policy, capacityBytes, freshForUs: freshUs, serveStale, staleForUs } = config;
		this.#cache =
			policy === "off"
				? undefined
				: new Cache({ policy, capacityBytes, freshUs, keepStaleUs: serveStale === "off" ? 0 : staleForUs });
	}

	boot(): void {
		this.#report();
		this.#ctx.every(reportPeriodUs, reportTimer, () => this.#report());
	}

	*serve(message: Message<HttpRequest>): Task {
		if (message.copy > 0) return;
		const request = message.body;
		if (!isHttpRequest(request)) return this.#ctx.reply(message, { status: 400 } satisfies HttpResponse);
		if (request.path === healthPath) return this.#ctx.reply(message, { status: 200 } satisfies HttpResponse);
		if (parseFilmPath(request.path) === undefined)
			return this.#ctx.reply(message, { status: 404 } satisfies HttpResponse);
		if (this.#inFlight >= this.#config.requestsMax) {
			this.#tally.refused++;
			return this.#ctx.reply(message, { status: 503, retryAfterUs } satisfies HttpResponse);
		}
		this.#inFlight++;
		const span = this.#ctx.startSpan(serveSpan);
		const startedUs = this.#ctx.monoUs();
		yield* this.#ctx.compute(this.#config.workUs);
		const cpuUs = this.#ctx.monoUs() - startedUs;
		const { did, fetched } = yield* this.#load(request.path);
		this.#inFlight--;
		if (fetched.content === null) this.#tally.failed++;
		const edition = fetched.content?.edition;
		if (edition !== undefined)
			this.#ctx.fact(versionServed, {
				did,
				version: edition.version,
				isOutdated: this.#ctx.wallUs() >= edition.replacedAtUs,
			});
		span.finish(fetched.content === null ? "error" : "ok", { path: request.path, did });
		this.#ctx.reply(
			message,
			this.#responseFor(fetched, { at: this.#ctx.self.name, did, us: this.#ctx.monoUs() - startedUs }, cpuUs),
		);
	}

	#responseFor({ status, content }: Fetched, hop: Hop, cpuUs: number): HttpResponse {
		if (content === null) return { status, cpuUs, ...(status === 503 && { retryAfterUs }) };
		return { status, cpuUs, content: { ...content, hops: [hop, ...content.hops] } satisfies FilmContent };
	}

	/** From the cache, from a request in progress, or from the origin. */
	*#load(path: string): Task<Loaded> {
		const data = this.#cache?.get(path, this.#ctx.monoUs());
		if (data !== undefined) {
			this.#tally.hits++;
			return { did: "hit", fetched: this.#cached(path, data) };
		}
		const staleHit = this.#servesStaleAtOnce() ? this.#loadStale(path) : undefined;
		if (staleHit !== undefined) {
			if (!this.#pendingFetches.has(path)) this.#ctx.spawn(this.#loadFromOrigin(path));
			return staleHit;
		}
		const loaded = yield* this.#loadFromOrigin(path);
		return loaded.fetched.status >= 500 ? (this.#loadStale(path) ?? loaded) : loaded;
	}

	/**
	 * With `on-error`, only the first request of an outage waits for the origin. Viewers and balancers give up sooner
	 * than the edge, so if every request waited, none would get the stale data.
	 */
	#servesStaleAtOnce(): boolean {
		return this.#config.serveStale === "while-refreshing" || this.#ctx.monoUs() < this.#originFailingUntilUs;
	}

	#loadStale(path: string): Loaded | undefined {
		const data = this.#config.serveStale === "off" ? undefined : this.#cache?.getStale(path, this.#ctx.monoUs());
		if (data === undefined) return undefined;
		this.#tally.stale++;
		return { did: "stale", fetched: this.#cached(path, data) };
	}

	*#loadFromOrigin(path: string): Task<Loaded> {
		const pending = this.#config.coalesce ? this.#pendingFetches.get(path) : undefined;
		if (pending !== undefined) {
			this.#tally.joined++;
			return { did: "joined", fetched: yield* pending.wait() };
		}
		this.#tally.misses++;
		const signal = this.#ctx.signal<Fetched>();
		this.#pendingFetches.set(path, signal);
		const fetched = yield* this.#fetch(path);
		this.#originFailingUntilUs = fetched.status >= 500 ? this.#ctx.monoUs() + failureMemoryUs : 0;
		if (this.#pendingFetches.get(path) === signal) this.#pendingFetches.delete(path);
		if (fetched.content !== null) this.#store(path, fetched.content);
		signal.fire(fetched);
		return { did: "miss", fetched };
	}

	#store(path: string, { data, edition }: FilmContent): void {
		if (this.#cache === undefined) return;
		this.#cache.put(path, data, this.#ctx.monoUs());
		this.#editions.delete(path);
		if (edition === undefined) return;
		this.#editions.set(path, edition);
		const { freshForUs } = this.#config;
		const expiresAtUs = freshForUs === undefined ? null : this.#ctx.wallUs() + freshForUs;
		this.#ctx.fact(versionCached, { key: path, version: edition.version, expiresAtUs });
	}

	#cached(path: string, data: Uint8Array): Fetched {
		const edition = this.#editions.get(path);
		return { status: 200, content: { data, hops: [], ...(edition && { edition }) } };
	}

	*#fetch(path: string): Task<Fetched> {
		const { originTries, originTimeoutUs } = this.#config;
		const span = this.#ctx.startSpan(fetchSpan);
		let status = 504;
		for (let tried = 0; tried < originTries; tried++) {
			if (tried > 0) yield* this.#ctx.sleep(pauseUs, fetchTimer);
			const origin = required(this.#origins[tried % this.#origins.length], "an origin");
			const result = yield* this.#ctx.call<HttpResponse>(
				origin,
				requestMessage,
				{ visitor: 0, path },
				{ timeoutUs: originTimeoutUs },
			);
			if (!result.ok || !isHttpResponse(result.body)) continue;
			status = result.body.status;
			const { content } = result.body;
			if (status === 200 && isFilmContent(content)) {
				span.finish("ok", { path, origin });
				return { status, content };
			}
			// The origin does not have it, so repeating the request would not help.
			if (status >= 400 && status < 500) break;
		}
		span.finish("error", { path, status });
		return { status, content: null };
	}

	*health(message: Message<null>): Task {
		if (message.copy > 0) return;
		yield* this.#ctx.compute(healthWorkUs);
		this.#ctx.reply(message, { status: 200, cpuUs: healthWorkUs, cores: this.#ctx.cpu().cores } satisfies HealthReport);
	}

	/** Publishes only changes. */
	#report(): void {
		const now = this.#state();
		const text = Object.values(now).join(" ");
		if (text === this.#published) return;
		this.#published = text;
		this.#ctx.fact(cacheStated, now);
	}

	#state(): FactValue<typeof cacheStated> {
		const { hits, misses, joined } = this.#tally;
		const cache = this.#cache;
		const { cache: policy, capacityBytes } = this.#config;
		return {
			policy,
			capacityBytes,
			bytes: cache?.bytes ?? 0,
			things: cache?.size ?? 0,
			evicted: cache?.evicted ?? 0,
			hits,
			misses,
			joined,
		};
	}

	inspect(): Inspection {
		return { ...this.#state(), ...this.#tally, working: this.#inFlight, underWay: this.#pendingFetches.size };
	}
}

export const edgeDefinition: ServiceDefinition = {
	name: "edge",
	version: 2,
	names: [requestMessage, healthMessage, fetchTimer, reportTimer, serveSpan, fetchSpan, cacheStated],
	errorReplies: httpErrorReplies,
	settings,
	needs: {
		isPassive: true,
		requires: [{ service: "origin", atBoot: "otherNode" }],
		sendsTo: [{ service: "origin" }],
		linksTo: [{ to: "origin", latency: "60ms" }],
		answers: httpAnswers,
	},
	configure,
	start(ctx, config: EdgeConfig): Service {
		const edge = new Edge(ctx, config);
		return {
			boot: () => edge.boot(),
			on: {
				[requestMessage]: (message: Message<HttpRequest>) => edge.serve(message),
				[healthMessage]: (message: Message<null>) => edge.health(message),
			},
			inspect: () => edge.inspect(),
		};
	},
};
