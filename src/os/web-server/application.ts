/**
 * The calls that a request makes after its own work, one after the other: the required services, the database, the
 * queue, and the optional services. It keeps its worker meanwhile, so a slow service can occupy all workers.
 */
import type { NodeContext, Task } from "../../core/node-api.ts";
import { mixHash } from "../../shared/hashing/hash.ts";
import { itemName } from "../cache/fact-names.ts";
import { type HttpRequest, isIdempotent } from "../common/http/contract.ts";
import { Upstream } from "../common/http/upstream.ts";
import { appendToQueue } from "../queue/contract.ts";
import { queueService } from "../queue/fact-names.ts";
import type { WebServerConfig } from "./config.ts";
import { type CallOutcome, Dependency, type DependencyState } from "./dependency.ts";
import { Items } from "./items.ts";

interface CalledService {
	readonly upstream: Upstream;
	readonly dependency: Dependency;
}

const healthRequest: HttpRequest = { visitor: 1, path: "/health" };

export class Application {
	readonly #ctx: NodeContext;
	readonly #config: WebServerConfig;
	readonly #required: readonly CalledService[];
	readonly #optional: readonly CalledService[];
	readonly #items: Items | null;
	readonly #queue: { readonly node: string; readonly dependency: Dependency } | null;
	#appended = 0;

	constructor(ctx: NodeContext, config: WebServerConfig) {
		const connect = (pattern: string): CalledService => ({
			upstream: new Upstream(ctx, "web-server", pattern),
			dependency: new Dependency(ctx, config, pattern),
		});
		const { calls = [], optionalCalls = [], database, queue } = config;
		this.#ctx = ctx;
		this.#config = config;
		this.#required = calls.map(connect);
		this.#optional = optionalCalls.map(connect);
		this.#items = database === "none" ? null : new Items(ctx, config);
		this.#queue = queue === undefined ? null : { node: queue, dependency: new Dependency(ctx, config, queue) };
	}

	/** In the order of the calls. */
	get #dependencies(): readonly Dependency[] {
		const of = (services: readonly CalledService[]) => services.map(({ dependency }) => dependency);
		const all = [...of(this.#required), this.#items?.database, this.#queue?.dependency, ...of(this.#optional)];
		return all.filter((dependency) => dependency !== undefined);
	}

	get states(): readonly DependencyState[] {
		return this.#dependencies.map(({ state }) => state);
	}

	boot(): void {
		for (const dependency of this.#dependencies) dependency.publish();
	}

	/** @returns the status of the answer. 503 promises that a POST has had no effect, because clients repeat it. */
	*handle(request: HttpRequest): Task<number> {
		const { visitor, path, method, callId } = request;
		const forwarded: HttpRequest = { visitor, path, ...(method && { method }), ...(callId && { callId }) };
		let mayHaveRun = false;
		for (const step of this.#requiredSteps(forwarded)) {
			const outcome = yield* step();
			mayHaveRun ||= outcome.mayHaveRun;
			if (outcome.result === "ok") continue;
			if (outcome.result === "timeout") return 504;
			return outcome.result === "error" || (mayHaveRun && !isIdempotent(request)) ? 502 : 503;
		}
		for (const service of this.#optional) yield* this.#call(service, forwarded);
		return 200;
	}

	#requiredSteps(request: HttpRequest): readonly (() => Task<CallOutcome>)[] {
		const steps = this.#required.map((service) => () => this.#call(service, request));
		const isWrite = !isIdempotent(request);
		const items = this.#items;
		const queue = this.#queue;
		if (items !== null) {
			const item = itemName((mixHash(request.visitor) % this.#config.items) + 1);
			steps.push(() => (isWrite ? items.write(item) : items.read(item)));
		}
		if (queue !== null && isWrite) {
			steps.push(() => {
				const id = this.#messageIdOf(request, queue.node);
				const { callTimeoutUs: timeoutUs } = this.#config;
				return queue.dependency.call(() => appendToQueue(this.#ctx, { queue: queue.node, id, timeoutUs }), true);
			});
		}
		return steps;
	}

	/** One call can put a message into each queue, and each of these has an effect of its own. */
	#messageIdOf({ callId }: HttpRequest, queue: string): string {
		const { self, incarnation, nodes } = this.#ctx;
		if (callId === undefined) return `${self.name}.${incarnation}.${++this.#appended}`;
		const queueCount = nodes.filter(({ services }) => services.includes(queueService)).length;
		return queueCount > 1 ? `${queue} ${callId}` : callId;
	}

	#call({ upstream, dependency }: CalledService, request: HttpRequest): Task<CallOutcome> {
		const isRepeatable = isIdempotent(request) || request.callId !== undefined;
		return dependency.call(() => upstream.send(request, this.#config.callTimeoutUs), isRepeatable);
	}

	/** Makes one attempt at each service, even an optional one, and at the database, outside the pools and breakers. */
	*checkDependencies(): Task<boolean> {
		for (const { upstream } of [...this.#required, ...this.#optional])
			if ((yield* upstream.send(healthRequest, this.#config.callTimeoutUs)) !== "ok") return false;
		return this.#items === null || (yield* this.#items.query(itemName(1))) === "ok";
	}
}
