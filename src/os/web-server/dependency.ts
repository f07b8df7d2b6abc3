/**
 * The calls of one web server to one service. Each attempt passes the circuit breaker and takes a connection of the
 * pool. A failed one is repeated within the retry budget.
 *
 * A timeout frees the connection, but the service still works on the request. That wasted work is what keeps an
 * overloaded service overloaded.
 *
 * @source Google, Site Reliability Engineering (2016), ch. 22
 */

import type { NodeContext, Signal, Task } from "../../core/node-api.ts";
import type { FactValue } from "../../shared/fact.ts";
import { dependencyChanged } from "../common/fact-names.ts";
import { drawBackoffUs } from "../common/http/backoff.ts";
import { RetryBudget } from "../common/http/retry-budget.ts";
import type { AttemptResult } from "../common/http/upstream.ts";
import { Breaker } from "./breaker.ts";
import type { WebServerConfig } from "./config.ts";

/** One call with all its attempts. It ends with `to`, `result` and `attempts`. */
export const callSpan = "web.call";
export const retryTimer = "web.retry";
export const poolTimer = "web.poolWait";
export const breakerTimer = "web.breaker";

/** Retries that the budget always allows in ten seconds. */
const retryFloor = 10;

/** With `poolFull` and `breakerOpen`, the last attempt was not sent. */
export type CallResult = AttemptResult | "poolFull" | "breakerOpen";

export interface CallOutcome {
	readonly result: CallResult;
	/** False if every attempt was refused. */
	readonly mayHaveRun: boolean;
}

export type DependencyState = FactValue<typeof dependencyChanged>;

export class Dependency {
	readonly #ctx: NodeContext;
	readonly #config: WebServerConfig;
	readonly #name: string;
	readonly #breaker: Breaker | null;
	readonly #budget: RetryBudget | null;
	/** The calls that wait for a connection, oldest first. True hands one over. */
	readonly #waiting = new Set<Signal<boolean>>();
	#busy = 0;
	readonly #tally = { calls: 0, attempts: 0, failed: 0, refused: 0 };

	constructor(ctx: NodeContext, config: WebServerConfig, name: string) {
		const { breaker, breakerAttempts, breakerRatio, retryRatio } = config;
		this.#ctx = ctx;
		this.#config = config;
		this.#name = name;
		this.#breaker = breaker ? new Breaker({ attemptsMin: breakerAttempts, failureRatio: breakerRatio }) : null;
		this.#budget = retryRatio === undefined ? null : new RetryBudget({ ratio: retryRatio, floor: retryFloor });
	}

	get state(): DependencyState {
		return {
			key: this.#name,
			pool: this.#config.pool,
			busy: this.#busy,
			waiting: this.#waiting.size,
			breaker: this.#breaker?.state ?? null,
			...this.#tally,
		};
	}

	publish(): void {
		this.#ctx.fact(dependencyChanged, this.state);
	}

	/** @param isRepeatable whether an attempt that may have had an effect can be sent again */
	*call(send: () => Task<AttemptResult>, isRepeatable: boolean): Task<CallOutcome> {
		const ctx = this.#ctx;
		const span = ctx.startSpan(callSpan);
		this.#tally.calls++;
		this.#budget?.countRequest(ctx.monoUs());
		let mayHaveRun = false;
		for (let attempts = 1; ; attempts++) {
			const result = yield* this.#attempt(send);
			const isUncertain = result === "timeout" || result === "error";
			mayHaveRun ||= isUncertain || result === "ok";
			const isRetryable = result === "refused" || (isUncertain && isRepeatable);
			if (!isRetryable || attempts > this.#config.retries || this.#budget?.tryRetry(ctx.monoUs()) === false) {
				span.finish(result === "ok" ? "ok" : "error", { to: this.#name, result, attempts });
				return { result, mayHaveRun };
			}
			yield* ctx.sleep(drawBackoffUs({ firstUs: this.#config.backoffUs, tries: attempts }, ctx.random), retryTimer);
		}
	}

	*#attempt(send: () => Task<AttemptResult>): Task<CallResult> {
		const permit = this.#breaker === null ? "normal" : this.#breaker.admit();
		const result = permit === null ? "breakerOpen" : yield* this.#sendFromPool(send);
		if (result === "breakerOpen" || result === "poolFull") this.#tally.refused++;
		else if (result !== "ok") this.#tally.failed++;
		if (permit !== null && this.#breaker?.record(permit, result === "ok", this.#ctx.monoUs()))
			this.#ctx.after(this.#config.breakerOpenUs, breakerTimer, () => this.#allowTrial());
		this.publish();
		return result;
	}

	#allowTrial(): void {
		this.#breaker?.allowTrial();
		this.publish();
	}

	*#sendFromPool(send: () => Task<AttemptResult>): Task<CallResult> {
		const { pool } = this.#config;
		if (pool === 0 || this.#busy < pool) this.#busy++;
		else if (!(yield* this.#waitForConnection())) return "poolFull";
		this.#tally.attempts++;
		this.publish();
		const result = yield* send();
		const [next] = this.#waiting;
		if (next === undefined) this.#busy--;
		else this.#endWait(next, true);
		return result;
	}

	*#waitForConnection(): Task<boolean> {
		const waitUs = this.#config.poolWaitUs ?? this.#config.callTimeoutUs;
		if (waitUs === 0) return false;
		const turn = this.#ctx.signal<boolean>();
		const timer = this.#ctx.after(waitUs, poolTimer, () => this.#endWait(turn, false));
		this.#waiting.add(turn);
		this.publish();
		const hasConnection = yield* turn.wait();
		timer.cancel();
		return hasConnection;
	}

	#endWait(turn: Signal<boolean>, hasConnection: boolean): void {
		this.#waiting.delete(turn);
		turn.fire(hasConnection);
	}
}
