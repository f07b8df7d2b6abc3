/**
 * A load balancer: receives requests, sends each one to a server, and returns the answer.
 *
 * For each request it gets a lease for a server (dispatcher.ts: algorithm, health, CPU budget, queue) and sends the
 * request (attempt.ts). If that fails, it tries another server, provided that the request is idempotent and the retry
 * budget allows it. If the queue is full, the answer is 503 with a time to try again.
 *
 * With `sticky: cookie` a visitor stays with the server that answered first. The answer has the server's name in a
 * cookie, and a request with this cookie goes to the same server while it is up. The balancer stores no sessions.
 *
 * A server can be another balancer (tiers.ts).
 *
 * Must not know: how servers work, or that nodes crash. It sees only answers and timeouts.
 */

import type { Message, NodeContext, Service, ServiceDefinition, Signal, Task } from "../../core/node-api.ts";
import { asMap } from "../../shared/encoding/plain-value.ts";
import { required } from "../../shared/errors.ts";
import { formatLogEntry, type LogEntry } from "../../shared/events/recorded-texts.ts";
import { mixHash, textHash } from "../../shared/hashing/hash.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import {
	type HttpRequest,
	type HttpResponse,
	healthMessage,
	httpAnswers,
	httpErrorReplies,
	isHttpRequest,
	isIdempotent,
	requestMessage,
} from "../common/http/contract.ts";
import { RetryBudget } from "../common/http/retry-budget.ts";
import type { Inspected } from "../common/inspection.ts";
import { Attempt, type Outcome } from "./attempt.ts";
import { Backend, selectServers } from "./backend.ts";
import { type BalancerConfig, balancerService, balancerSettings, readBalancerConfig } from "./config.ts";
import { Dispatcher, type Lease, type Routing, releaseTimer } from "./dispatcher.ts";
import { type balancerInspection, keyPlaced, ringBuilt } from "./fact-names.ts";
import type { HealthState } from "./health.ts";
import { HealthChecks, healthTimer } from "./health-checks.ts";
import { buildRing } from "./strategies/consistent-hash.ts";
import { strategyOf } from "./strategies/index.ts";
import { cookieNames, reportHealth } from "./tiers.ts";

export const reportTimer = "balancer.report";
export const warmUpTimer = "balancer.warmUp";
export const waitSpan = "balancer.wait";
export const retrySpan = "balancer.retry";
/** Requests in the queue, once a second. */
const waitingMeasure = "balancer.waiting";
/** Requests refused with 503 in the last second. */
export const refusedMeasure = "balancer.refused";

const noBackends: readonly Backend[] = [];
const reportPeriodUs = 1_000_000;
const warmUpStepUs = 50_000;
/** Retries that are always allowed in ten seconds, so that a server can crash when there are few requests. */
const retryFloor = 100;
const retryAfterUsMin = 100_000;
const retryAfterUsMax = 10_000_000;
const publishedRingPointsMax = 32;

class Balancer {
	readonly #ctx: NodeContext;
	readonly #config: BalancerConfig;
	readonly #backends: readonly Backend[];
	/** The nodes that have checked this balancer's health: the tier above. */
	readonly #upperTier = new Set<string>();
	readonly #dispatcher: Dispatcher;
	readonly #retryBudget: RetryBudget;
	readonly #tryOptions: { readonly timeoutUs: number };
	/** Fires when the state of the first server is known. */
	readonly #firstHealth: Signal<null>;
	/** With `trackKeys`: the server that last answered for a key. */
	readonly #placements = new RecentMap<string, string>();
	#tally = { requests: 0, answered: 0, retried: 0, refused: 0, failed: 0 };
	#refusedBefore = 0;

	constructor(ctx: NodeContext, config: BalancerConfig) {
		this.#ctx = ctx;
		this.#config = config;
		const warming = new Set<Backend>();
		this.#backends = selectServers(ctx.peers, config.servers).map((peer) => new Backend(peer, config, warming));
		const strategy = strategyOf(config.algorithm, this.#backends, {
			isAnyWarming: () => warming.size > 0,
			random: ctx.random,
			loadFactor: config.loadFactor,
			ringPoints: config.ringPoints,
		});
		this.#dispatcher = new Dispatcher(ctx, config, { backends: this.#backends, strategy });
		this.#retryBudget = new RetryBudget({ ratio: config.retryRatio, floor: retryFloor });
		this.#tryOptions = { timeoutUs: config.tryTimeoutUs };
		this.#firstHealth = ctx.signal();
	}

	boot(): void {
		if (this.#config.trackKeys && this.#config.algorithm === "consistent-hash") this.#publishRing();
		new HealthChecks(this.#ctx, this.#config, {
			changed: (backend, before) => this.#healthChanged(backend, before),
			drainingChanged: (backend, isDraining) => this.#drainingChanged(backend, isDraining),
		}).begin(this.#backends);
		this.#ctx.every(reportPeriodUs, reportTimer, () => {
			this.#ctx.measure(waitingMeasure, this.#dispatcher.waiting);
			this.#ctx.measure(refusedMeasure, this.#tally.refused - this.#refusedBefore);
			this.#refusedBefore = this.#tally.refused;
		});
	}

	#publishRing(): void {
		const points = buildRing(this.#backends, this.#config.ringPoints).map(({ at, server }) => ({
			hash: at,
			server: required(this.#backends[server], "the server of a point").name,
		}));
		if (points.length <= publishedRingPointsMax) this.#ctx.fact(ringBuilt, points);
	}

	#trackKey(request: HttpRequest, { name: server }: Backend): void {
		const key = this.#config.hashBy === "path" ? request.path : String(request.visitor);
		const from = this.#placements.get(key) ?? null;
		if (from === server) return;
		this.#placements.set(key, server);
		this.#ctx.fact(keyPlaced, { key, hash: this.#routingFor(request).key, server, from });
	}

	*proxy(message: Message<HttpRequest>): Task {
		// The transport discards duplicates (RFC 9293 3.4). Forwarding one would execute the request twice.
		if (message.copy > 0) return;
		const request = message.body;
		if (!isHttpRequest(request)) return this.#ctx.reply(message, { status: 400 });
		this.#tally.requests++;
		this.#retryBudget.countRequest(this.#ctx.monoUs());
		const routing = this.#routingFor(request);
		for (let tries = 1; ; tries++) {
			if (this.#isOutOfServers(message)) return this.#refuse(message);
			const lease = this.#dispatcher.tryLease(routing) ?? (yield* this.#waitInQueue(routing));
			if (lease === undefined) return this.#refuse(message);
			const span = tries > 1 ? this.#ctx.startSpan(retrySpan) : undefined;
			const attempt = new Attempt(this.#ctx, lease.backend, request, this.#tryOptions);
			const outcome = attempt.conclude(yield* attempt.call);
			this.#conclude(lease, outcome);
			span?.finish(outcome.kind === "answered" ? "ok" : "error", { server: lease.backend.name, outcome: outcome.kind });
			if (!this.#shouldRetry(request, outcome, lease.backend, tries))
				return this.#answer(message, outcome, lease.backend);
			this.#tally.retried++;
			routing.tried = this.#exhausted(routing, lease.backend) ? [] : [...routing.tried, lease.backend];
		}
	}

	/** A balancer that has just started waits for its own checks; otherwise it would be left out for a whole period. */
	*health(message: Message<null>): Task {
		if (message.copy > 0) return;
		this.#upperTier.add(message.from);
		yield* this.#firstHealth.wait();
		this.#ctx.reply(message, reportHealth(this.#backends));
	}

	/** A request from the tier above does not wait for a server to return, because that tier may have others. */
	#isOutOfServers({ from }: Message<HttpRequest>): boolean {
		return this.#upperTier.has(from) && !this.#backends.some(({ isUsable, state }) => isUsable || state === "unknown");
	}

	#routingFor(request: HttpRequest): Routing {
		const key = this.#config.hashBy === "path" ? textHash(request.path) : mixHash(request.visitor);
		return {
			key,
			tried: noBackends,
			sticky: this.#config.sticky === "cookie" ? this.#stickyBackendOf(request.cookie) : undefined,
		};
	}

	/** The cookie can contain anything; an unknown name is ignored. */
	#stickyBackendOf(cookie: string | undefined): Backend | undefined {
		const names = cookieNames(cookie);
		return this.#backends.find(({ name }) => names.includes(name));
	}

	/** The wait is a span, because it is most of the duration when the system is overloaded. */
	*#waitInQueue(routing: Routing): Task<Lease | undefined> {
		const span = this.#ctx.startSpan(waitSpan);
		const lease = yield* this.#dispatcher.waitForLease(routing);
		span.finish(lease === undefined ? "error" : "ok", { server: lease?.backend.name ?? "" });
		return lease;
	}

	#conclude(lease: Lease, outcome: Outcome): void {
		if (outcome.kind === "answered") this.#dispatcher.settle(lease, outcome.response.cpuUs ?? 0);
		else this.#dispatcher.abandon(lease);
		this.#noteIfDrained(lease.backend);
	}

	/**
	 * A request refused with 503 was not executed and can always be repeated. One without an answer may have been
	 * executed, so it is repeated only if it is idempotent: a POST, such as a purchase, could otherwise take effect
	 * twice. With 502 or 504, a balancer of a lower tier says that it got no answer.
	 */
	#shouldRetry(request: HttpRequest, outcome: Outcome, { isBalancer }: Backend, tries: number): boolean {
		const status = outcome.kind === "answered" ? outcome.response.status : undefined;
		const refused = status === 503;
		const unanswered = status === undefined || (isBalancer && (status === 502 || status === 504));
		if (!refused && !unanswered) return false;
		if (tries > this.#config.retries || !(refused || isIdempotent(request))) return false;
		return this.#retryBudget.tryRetry(this.#ctx.monoUs());
	}

	/** When all available servers have been tried, all can be tried again. */
	#exhausted({ tried }: Routing, last: Backend): boolean {
		return this.#backends.every((backend) => !backend.isUsable || backend === last || tried.includes(backend));
	}

	#answer(message: Message<HttpRequest>, outcome: Outcome, backend: Backend): void {
		if (outcome.kind === "answered") {
			this.#tally.answered++;
			const { response } = outcome;
			if (this.#config.trackKeys) this.#trackKey(message.body, backend);
			const isSticky = this.#config.sticky === "cookie";
			this.#ctx.reply(message, isSticky ? this.#withCookie(response, message.body, backend) : response);
			return;
		}
		this.#tally.failed++;
		// RFC 9110: 504 the server did not answer in time, 502 it is down.
		this.#ctx.reply(message, { status: outcome.kind === "timeout" ? 504 : 502 } satisfies HttpResponse);
	}

	/** Sets the cookie if the visitor has moved, in this tier or in a lower one. */
	#withCookie(response: HttpResponse, request: HttpRequest, { name, isBalancer }: Backend): HttpResponse {
		if (response.cookie === undefined && cookieNames(request.cookie).includes(name)) return response;
		const isOwn = (other: string): boolean => this.#backends.some((backend) => backend.name === other);
		const lower = isBalancer ? cookieNames(response.cookie ?? request.cookie).filter((other) => !isOwn(other)) : [];
		return { ...response, cookie: [...new Set([name, ...lower])].join(" ") };
	}

	#refuse(message: Message<HttpRequest>): void {
		this.#tally.refused++;
		const retryAfterUs = Math.min(retryAfterUsMax, Math.max(retryAfterUsMin, this.#dispatcher.expectedWaitUs()));
		this.#ctx.reply(message, { status: 503, retryAfterUs } satisfies HttpResponse);
	}

	#log(entry: LogEntry, level: "info" | "warn" = "info"): void {
		this.#ctx.log(formatLogEntry(entry), level);
	}

	#healthChanged(backend: Backend, before: HealthState): void {
		this.#firstHealth.fire(null);
		this.#changePool(backend, () => (backend.isUp ? this.#restore(backend, before) : this.#takeOut(backend)));
	}

	#drainingChanged(backend: Backend, isDraining: boolean): void {
		backend.drain = isDraining ? "draining" : "off";
		this.#changePool(backend, () => {
			if (isDraining) this.#log({ code: "serverDraining", server: backend.name, outstanding: backend.outstanding });
			// A server that is down returns when it has passed its health checks.
			else if (backend.isUp)
				this.#log({ code: "serverUndrained", server: backend.name, slowStartUs: this.#beginSlowStart(backend) });
			this.#noteIfDrained(backend);
			this.#dispatcher.release();
		});
	}

	#noteIfDrained(backend: Backend): void {
		if (backend.drain !== "draining" || backend.outstanding > 0) return;
		backend.drain = "drained";
		this.#log({ code: "serverDrained", server: backend.name });
	}

	/** Decides on panic after the state of a server has changed, and then reacts to the change. */
	#changePool(backend: Backend, react: () => void): void {
		const wasPanicking = backend.ignoresHealth;
		// A planned restart says nothing about the health of the others.
		const pool = this.#backends.filter(({ drain }) => drain === "off");
		const notDown = pool.filter(({ health }) => health.state !== "down").length;
		// Under overload, working servers fail their checks too. Taking them out would move their load to the rest, until
		// those fail as well; in a panic all servers are used.
		const isPanicking = pool.length > 0 && notDown / pool.length < this.#config.panicThreshold;
		for (const each of this.#backends) each.ignoresHealth = isPanicking;
		react();
		if (isPanicking === wasPanicking) return;
		const code = isPanicking ? "panicBegan" : "panicEnded";
		this.#log({ code, upCount: notDown, serverCount: pool.length }, isPanicking ? "warn" : "info");
	}

	#restore(backend: Backend, before: HealthState): void {
		if (backend.drain !== "off") return;
		const slowStartUs = before === "down" ? this.#beginSlowStart(backend) : 0;
		this.#log({ code: "serverUp", server: backend.name, slowStartUs });
		this.#dispatcher.release();
	}

	/** @returns its duration; 0 if there is no slow start */
	#beginSlowStart(backend: Backend): number {
		const { slowStartUs } = this.#config;
		if (slowStartUs === 0) return 0;
		backend.beginSlowStart(this.#ctx.monoUs());
		this.#ctx.spawn(this.#warmUp(backend));
		return slowStartUs;
	}

	*#warmUp(backend: Backend): Task {
		const round = backend.tally.wentDown;
		while (backend.tally.wentDown === round && backend.warmUp(this.#ctx.monoUs()))
			yield* this.#ctx.sleep(warmUpStepUs, warmUpTimer);
	}

	/**
	 * Cancels all requests that wait for a server that is down. Otherwise each would wait for its timeout before it is
	 * retried.
	 */
	#takeOut(backend: Backend): void {
		backend.tally.wentDown++;
		this.#log({ code: "serverDown", server: backend.name, failures: this.#config.healthRule.failures }, "warn");
		if (!backend.isUsable) backend.tries.abandonAll();
		if (this.#dispatcher.waiting > 0) this.#dispatcher.release();
	}

	/** `servers` lists them with their state. */
	ask(line: string): string {
		if (line.trim() !== "servers") return 'the balancer answers "servers"';
		return this.#backends
			.map(({ name, state, outstanding }) => `${name} ${state}, ${outstanding} outstanding`)
			.join("\n");
	}

	inspect(): Inspected<typeof balancerInspection> {
		const nowUs = this.#ctx.monoUs();
		return {
			algorithm: this.#config.algorithm,
			...this.#tally,
			...this.#dispatcher.inspect(),
			retriesOfLate: this.#retryBudget.recentRetries,
			servers: Object.fromEntries(this.#backends.map((backend) => [backend.name, backend.inspect(nowUs)])),
		};
	}
}

export const balancerDefinition: ServiceDefinition = {
	name: balancerService,
	version: 3,
	names: [
		requestMessage,
		healthMessage,
		releaseTimer,
		healthTimer,
		reportTimer,
		warmUpTimer,
		waitSpan,
		retrySpan,
		waitingMeasure,
		refusedMeasure,
	],
	optionalNames: (config) => (asMap(config).trackKeys === "on" ? [keyPlaced, ringBuilt] : []),
	errorReplies: httpErrorReplies,
	settings: balancerSettings,
	needs: { isPassive: true, calls: [{ message: healthMessage, isRelayed: true }], answers: httpAnswers },
	configure: readBalancerConfig,
	start(ctx, config: BalancerConfig): Service {
		const balancer = new Balancer(ctx, config);
		return {
			boot: () => balancer.boot(),
			on: {
				[requestMessage]: (message: Message<HttpRequest>) => balancer.proxy(message),
				[healthMessage]: (message: Message<null>) => balancer.health(message),
			},
			commands: ["servers"],
			ask: (line) => balancer.ask(line),
			inspect: () => balancer.inspect(),
		};
	},
};
