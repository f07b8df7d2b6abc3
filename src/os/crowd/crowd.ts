/**
 * A crowd: one node that simulates up to a million visitors. Each one sends a request and waits for the answer.
 *
 * A visit is a span. It ends with `ok` and the status of a successful answer, or with `error` and an `outcome`:
 * `rejected` (503 with a time to try again), `failed` (any other error status) or `timeout` (no answer; status 0).
 * Users are unaffected if every visit is ok.
 *
 * Cost: one arrival timer at a time. A visitor needs a task only while it waits.
 */

import type { NodeContext, Service, ServiceDefinition, Task, Timer } from "../../core/node-api.ts";
import { required } from "../../shared/errors.ts";
import { parseRateRequest, visitorRateMax } from "../../shared/plan/visitor-rate.ts";
import { pluraliseUngrouped } from "../../shared/plural.ts";
import { endlessConfig } from "../common/config/endless.ts";
import { drawBackoffUs } from "../common/http/backoff.ts";
import { callPathsOf, namesCaller } from "../common/http/call-ids.ts";
import {
	type HttpRequest,
	type HttpResponse,
	isHttpResponse,
	isIdempotent,
	requestMessage,
} from "../common/http/contract.ts";
import { Targets } from "../common/http/targets.ts";
import { drawWorkUs } from "../common/http/work.ts";
import { Arrivals } from "./arrivals.ts";
import { type CrowdConfig, crowdSettings, readCrowdConfig } from "./config.ts";

export const arrivalTimer = "crowd.arrival";
export const retryTimer = "crowd.retry";
export const reportTimer = "crowd.report";
export const visitSpan = "visit";
/** Visitors waiting for an answer, once a second. */
const waitingMeasure = "crowd.waiting";

const reportPeriodUs = 1_000_000;
/** An arrival this late means that the node was paused; the crowd then continues from now. */
const pauseThresholdUs = 100_000;
/** Used if a 503 contains no time to try again. */
const retryAfterDefaultUs = 1_000_000;
const retryAfterNoAnswerUs = 10_000;
const rushDurationUs = 250_000;
/** A rush without a number brings the visitors of this many seconds. */
const rushSeconds = 3;
const rushVisitorsMax = 10_000;

class Crowd {
	readonly #ctx: NodeContext;
	readonly #config: CrowdConfig;
	readonly #targets: Targets;
	readonly #arrivals: Arrivals;
	readonly #pathWeightSum: number;
	readonly #callIdPrefix: string;
	readonly #callOptions: { readonly timeoutUs: number };
	/** Start of the arrivals, on the node's clock. */
	#originUs = 0;
	#nextArrival: Timer | undefined;
	/** Visitors of the arrival process, without those of a rush. */
	#arrived = 0;
	#visits = 0;
	#tally = { ok: 0, rejected: 0, failed: 0, timedOut: 0, retried: 0 };

	constructor(ctx: NodeContext, config: CrowdConfig) {
		this.#targets = new Targets("crowd", ctx.peers, config.target);
		this.#ctx = ctx;
		this.#config = config;
		this.#arrivals = new Arrivals(config, ctx.random);
		this.#pathWeightSum = config.paths.reduce((sum, [, weight]) => sum + weight, 0);
		const caller = config.callIds && namesCaller(callPathsOf(ctx)) ? `${ctx.self.name}.` : "";
		this.#callIdPrefix = `${caller}${ctx.incarnation}.`;
		this.#callOptions = { timeoutUs: config.timeoutUs };
	}

	get #waiting(): number {
		return this.#visits - this.#tally.ok - this.#tally.rejected - this.#tally.failed - this.#tally.timedOut;
	}

	get #haveAllArrived(): boolean {
		return !this.#config.endless && this.#arrived === this.#config.visitors;
	}

	boot(): void {
		const ctx = this.#ctx;
		this.#originUs = ctx.monoUs() + this.#config.startUs;
		const report = ctx.every(reportPeriodUs, reportTimer, () => {
			ctx.measure(waitingMeasure, this.#waiting);
			if (this.#haveAllArrived && this.#waiting === 0) report.cancel();
		});
		this.#scheduleNextArrival();
	}

	/** Chooses the next arrival and sets the only timer. */
	#scheduleNextArrival(): void {
		if (this.#haveAllArrived || this.#arrivals.ratePerSecond === 0) return;
		const atUs = this.#originUs + this.#arrivals.nextUs();
		const lateUs = this.#ctx.monoUs() - atUs;
		if (lateUs > pauseThresholdUs) this.#originUs += lateUs;
		this.#nextArrival = this.#ctx.after(Math.max(0, -lateUs), arrivalTimer, this.#arrive);
	}

	#arrive = (): Task => {
		this.#arrived++;
		this.#scheduleNextArrival();
		return this.#visit();
	};

	/** `rush [N]` sends N extra visitors in quick succession. `rate N` sets the mean rate until the node crashes. */
	ask(line: string): string {
		const [command, given, ...others] = line.trim().split(/\s+/);
		if (command === "rate") return this.#setRate(line);
		// Sessions record this text, so it cannot mention later commands.
		if (command !== "rush") return "unknown command; use rush [N]";
		const usual = Math.min(rushVisitorsMax, Math.ceil(this.#config.ratePerSecond * rushSeconds));
		const count = given === undefined ? usual : Number(given);
		if (others.length > 0 || !Number.isInteger(count) || count < 1 || count > rushVisitorsMax)
			return `rush takes a number of visitors from 1 to ${rushVisitorsMax}`;
		for (let index = 0; index < count; index++)
			this.#ctx.after(Math.floor((index * rushDurationUs) / count), arrivalTimer, () => this.#visit());
		return `The rush has begun, with ${pluraliseUngrouped(count, "extra visitor")}.`;
	}

	#setRate(request: string): string {
		const perSecond = parseRateRequest(request);
		if (perSecond === null) return `rate takes a number of visitors a second from 0 to ${visitorRateMax}`;
		this.#nextArrival?.cancel();
		this.#arrivals.setRate(perSecond, { atUs: Math.max(0, this.#ctx.monoUs() - this.#originUs) });
		this.#scheduleNextArrival();
		return `The rate is now ${perSecond} a second.`;
	}

	*#visit(): Task {
		const ctx = this.#ctx;
		const { retries, visitors } = this.#config;
		const visitor = (this.#visits++ % visitors) + 1;
		const span = ctx.startSpan(visitSpan);
		const request = this.#request(visitor);
		let target = this.#targets.preferred;
		for (let tries = 1; ; tries++) {
			const result = yield* ctx.call<HttpResponse>(target, requestMessage, request, this.#callOptions);
			const answer = result.ok && isHttpResponse(result.body) ? result.body : undefined;
			const status = answer === undefined ? 0 : answer.status;
			this.#targets.recordOutcome(target, status);
			if (status >= 200 && status < 400) {
				this.#tally.ok++;
				span.finish("ok", { status });
				return;
			}
			const isRetryable = status === 503 || (status === 0 && isIdempotent(request));
			if (tries > retries || !isRetryable) {
				span.finish("error", { status, outcome: this.#count(status), method: request.method ?? "GET", tries });
				return;
			}
			this.#tally.retried++;
			target = this.#targets.after(target);
			const waitUs = status === 0 ? retryAfterNoAnswerUs : (answer?.retryAfterUs ?? retryAfterDefaultUs);
			yield* ctx.sleep(waitUs + drawBackoffUs({ firstUs: this.#config.backoffUs, tries }, ctx.random), retryTimer);
		}
	}

	#count(status: number): "rejected" | "failed" | "timeout" {
		if (status === 0) {
			this.#tally.timedOut++;
			return "timeout";
		}
		if (status === 503) {
			this.#tally.rejected++;
			return "rejected";
		}
		this.#tally.failed++;
		return "failed";
	}

	/** The request of this visitor; short, because there can be a million. */
	#request(visitor: number): HttpRequest {
		const { idempotentRatio, work } = this.#config;
		const { random } = this.#ctx;
		const request: { visitor: number; path: string; method?: string; workUs?: number; callId?: string } = {
			visitor,
			path: this.#path(),
		};
		if (idempotentRatio < 1 && !random.chance(idempotentRatio)) request.method = "POST";
		if (work !== undefined) request.workUs = drawWorkUs(work, random);
		if (this.#config.callIds) request.callId = `${this.#callIdPrefix}${this.#visits}`;
		return request;
	}

	#path(): string {
		const { paths } = this.#config;
		const last = required(paths.at(-1), "the last path");
		if (paths.length === 1) return last[0];
		let ticket = this.#ctx.random.ratio() * this.#pathWeightSum;
		for (const [path, weight] of paths) {
			ticket -= weight;
			if (ticket < 0) return path;
		}
		return last[0];
	}

	inspect(): { readonly [field: string]: number } {
		const { ratePerSecond } = this.#arrivals;
		return {
			visitors: this.#config.visitors,
			ratePerSecond,
			come: this.#visits,
			waiting: this.#waiting,
			...this.#tally,
		};
	}
}

export const crowdDefinition: ServiceDefinition = {
	name: "crowd",
	version: 2,
	names: [requestMessage, arrivalTimer, retryTimer, reportTimer, visitSpan, waitingMeasure],
	freePlay: { config: endlessConfig, actions: [{ title: "Send a rush of visitors", request: "rush" }] },
	faultRequests: [{ word: "rate" }],
	settings: crowdSettings,
	needs: { calls: [{ message: requestMessage }] },
	configure: readCrowdConfig,
	start(ctx, config: CrowdConfig): Service {
		const crowd = new Crowd(ctx, config);
		return {
			boot: () => crowd.boot(),
			commands: ["rush", "rate"],
			ask: (line) => crowd.ask(line),
			inspect: () => crowd.inspect(),
		};
	},
};
