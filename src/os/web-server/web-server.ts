/**
 * A web server with a few workers and a queue.
 *
 * A request waits for a worker and uses a core while it is processed. The answer contains the CPU time. If the queue is
 * full, the server answers 503 at once, which is better for the client than a long wait.
 *
 * With dependencies it is an application server: see application.ts.
 *
 * A draining server says so in its answers to health checks, and still serves what arrives. A restart ends this state.
 *
 * A request with a call id is executed once; its retries get the same answer (Birrell and Nelson 1984).
 *
 * Must not know: that there is a balancer.
 *
 * @source Google, Site Reliability Engineering, chapter 20 (the lame duck state)
 */

import type {
	Message,
	NodeContext,
	PlainValue,
	Service,
	ServiceDefinition,
	Signal,
	Task,
} from "../../core/node-api.ts";
import { formatDrainAnswer } from "../../shared/events/recorded-texts.ts";
import type { FactValue } from "../../shared/fact.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import { cacheClientNames, getMessage } from "../cache/client.ts";
import { dependencyChanged } from "../common/fact-names.ts";
import { Fifo } from "../common/fifo.ts";
import { callPathsOf, isRelayed } from "../common/http/call-ids.ts";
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
import { drawWorkUs } from "../common/http/work.ts";
import type { Inspected } from "../common/inspection.ts";
import { serverService } from "../database/fact-names.ts";
import { appendMessage } from "../queue/contract.ts";
import { storeClientNames } from "../store/client-names.ts";
import { Application } from "./application.ts";
import { withDatabase } from "./call-settings.ts";
import { readWebServerConfig, type WebServerConfig, webServerSettings } from "./config.ts";
import { breakerTimer, callSpan, poolTimer, retryTimer } from "./dependency.ts";
import { queueChanged, replyRemembered, workersChanged } from "./fact-names.ts";
import type { serverInspection } from "./inspection.ts";

const retryAfterUs = 1_000_000;
/** A worker that waits for a call needs no core, so such a server has many. */
const applicationWorkers = 100;

type ReplyRow = {
	readonly key: string;
	readonly client: string;
	readonly callId: string;
	status: number | null;
	retries: number;
};

class WebServer {
	readonly #ctx: NodeContext;
	readonly #config: WebServerConfig;
	readonly #workers: number;
	readonly #cores: number;
	readonly #application: Application | null;
	readonly #waiting = new Fifo<Signal<null>>();
	/** The answers to recent requests with a call id. */
	readonly #calls = new RecentMap<string, { readonly row: ReplyRow; readonly answer: Signal<HttpResponse> }>();
	/** A retry can then come from another sender. Otherwise each sender numbers its own calls. */
	readonly #isRelayed: boolean;
	#working = 0;
	#isDraining = false;
	#tally = { served: 0, refused: 0, healthChecks: 0, cpuUs: 0 };

	constructor(ctx: NodeContext, config: WebServerConfig) {
		this.#ctx = ctx;
		this.#config = config;
		this.#cores = ctx.cpu().cores;
		this.#isRelayed = isRelayed(callPathsOf(ctx));
		this.#application = config.hasDependencies ? new Application(ctx, config) : null;
		const usualWorkers = config.hasDependencies ? applicationWorkers : this.#cores;
		this.#workers = config.concurrency === 0 ? usualWorkers : config.concurrency;
	}

	boot(): void {
		this.#publishWorkers();
		this.#application?.boot();
	}

	get #overloaded(): boolean {
		return this.#working >= this.#workers && this.#waiting.size >= this.#config.queueLimit;
	}

	*serve(message: Message<HttpRequest>): Task {
		// The transport discards duplicates (RFC 9293 3.4), so a request is processed once.
		if (message.copy > 0) return;
		if (!isHttpRequest(message.body)) return this.#answer(message, { status: 400 });
		const { callId } = message.body;
		const key = `${message.from} ${callId}`;
		const callKey = this.#isRelayed ? `${callId}` : key;
		const earlier = callId === undefined ? undefined : this.#calls.get(callKey);
		if (earlier !== undefined) {
			earlier.row.retries++;
			this.#publishReply(earlier.row);
			return this.#answer(message, yield* earlier.answer.wait());
		}
		if (this.#overloaded) {
			this.#tally.refused++;
			return this.#answer(message, { status: 503, retryAfterUs });
		}
		if (callId === undefined) return this.#answer(message, yield* this.#execute(message.body));
		const answer = this.#ctx.signal<HttpResponse>();
		const row: ReplyRow = { key, client: message.from, callId, status: null, retries: 0 };
		this.#calls.set(callKey, { row, answer });
		this.#publishReply(row);
		const response = yield* this.#execute(message.body);
		row.status = response.status;
		// A retry of a request whose calls have failed must try them again.
		if (response.status !== 200) this.#calls.delete(callKey);
		this.#publishReply(response.status === 200 ? row : { key, gone: true });
		this.#answer(message, response);
		answer.fire(response);
	}

	#publishReply(row: FactValue<typeof replyRemembered>): void {
		if (this.#config.publishReplies) this.#ctx.fact(replyRemembered, { ...row });
	}

	*#execute(request: HttpRequest): Task<HttpResponse> {
		if (this.#working < this.#workers) this.#working++;
		else yield* this.#waitForWorker();
		this.#publishWorkers();
		// On a slow node the work takes longer, so the cost is measured with the clock.
		const startedUs = this.#ctx.monoUs();
		yield* this.#ctx.compute(request.workUs ?? drawWorkUs(this.#config.work, this.#ctx.random));
		const cpuUs = this.#ctx.monoUs() - startedUs;
		const status = this.#application === null ? 200 : yield* this.#application.handle(request);
		this.#releaseWorker();
		this.#publishWorkers();
		this.#tally.served++;
		this.#tally.cpuUs += cpuUs;
		this.#publish();
		return { status, cpuUs };
	}

	#publishWorkers(): void {
		if (this.#application !== null)
			this.#ctx.fact(workersChanged, { workers: this.#workers, working: this.#working, waiting: this.#waiting.size });
	}

	#publish(): void {
		if (this.#config.publish)
			this.#ctx.fact(queueChanged, { waiting: this.#waiting.size, executed: this.#tally.served });
	}

	/** Waits for a worker. */
	*#waitForWorker(): Task {
		const turn = this.#ctx.signal<null>();
		this.#waiting.push(turn);
		this.#publish();
		this.#publishWorkers();
		yield* turn.wait();
	}

	/** The worker takes the next request from the queue, or becomes idle. */
	#releaseWorker(): void {
		const next = this.#waiting.shift();
		if (next === undefined) this.#working--;
		else next.fire(null);
	}

	*health(message: Message<null>): Task {
		if (message.copy > 0) return;
		this.#tally.healthChecks++;
		if (this.#overloaded) return this.#report(message, { status: 503, cpuUs: 0 });
		yield* this.#ctx.compute(this.#config.healthWorkUs);
		this.#tally.cpuUs += this.#config.healthWorkUs;
		const application = this.#config.healthCheck === "deep" ? this.#application : null;
		const isHealthy = application === null || (yield* application.checkDependencies());
		this.#report(message, { status: isHealthy ? 200 : 503, cpuUs: this.#config.healthWorkUs });
	}

	#report(message: Message<null>, result: Pick<HealthReport, "status" | "cpuUs">): void {
		const report: HealthReport = { ...result, cores: this.#cores };
		this.#ctx.reply(message, this.#isDraining ? { ...report, draining: true } : report);
	}

	ask(line: string): string {
		const [command, ...others] = line.trim().split(/\s+/);
		if (command !== "drain" && command !== "undrain") return "unknown command; use drain or undrain";
		if (others.length > 0) return `${command} takes no argument; it applies to the server that you ask`;
		this.#isDraining = command === "drain";
		return formatDrainAnswer(this.#isDraining ? "draining" : "serving");
	}

	#answer(message: Message<HttpRequest>, response: HttpResponse): void {
		this.#ctx.reply(message, response);
	}

	inspect(): Inspected<typeof serverInspection> {
		return {
			draining: this.#isDraining,
			workers: this.#workers,
			working: this.#working,
			waiting: this.#waiting.size,
			queueLimit: this.#config.queueLimit,
			...this.#tally,
			...(this.#application && { dependencies: this.#application.states }),
		};
	}
}

const applicationNames = [
	...storeClientNames,
	...cacheClientNames,
	appendMessage,
	callSpan,
	retryTimer,
	poolTimer,
	breakerTimer,
	workersChanged,
	dependencyChanged,
];

function findOptionalNames(given: PlainValue): readonly string[] {
	const { publish, publishReplies, hasDependencies } = readWebServerConfig(given);
	return [
		...(publish ? [queueChanged] : []),
		...(publishReplies ? [replyRemembered] : []),
		...(hasDependencies ? applicationNames : []),
	];
}

export const webServerDefinition: ServiceDefinition = {
	name: "web-server",
	version: 3,
	faultRequests: [{ word: "drain", repair: "undrain" }],
	names: [requestMessage, healthMessage],
	optionalNames: findOptionalNames,
	errorReplies: httpErrorReplies,
	settings: webServerSettings,
	needs: {
		isPassive: true,
		answers: httpAnswers,
		requires: [{ service: serverService, atBoot: "anyNode", onlyWith: withDatabase }],
		sendsTo: [{ service: serverService, onlyWith: withDatabase }],
		calls: [
			{ message: requestMessage, settings: ["calls", "optionalCalls"], isRelayed: true },
			{ message: getMessage, settings: ["cache"], onlyWith: withDatabase },
			{ message: appendMessage, settings: ["queue"] },
		],
	},
	configure: readWebServerConfig,
	start(ctx, config: WebServerConfig): Service {
		const server = new WebServer(ctx, config);
		return {
			...(config.hasDependencies && { boot: () => server.boot() }),
			on: {
				[requestMessage]: (message: Message<HttpRequest>) => server.serve(message),
				[healthMessage]: (message: Message<null>) => server.health(message),
			},
			commands: ["drain", "undrain"],
			ask: (line) => server.ask(line),
			inspect: () => server.inspect(),
		};
	},
};
