/**
 * Assigns requests to servers. A lease allows one request to use a server that is up, and a part of its CPU budget.
 * Requests without a lease wait in a queue, repeated ones first. They get a lease when a server has capacity again, or
 * are refused after a time. Requests with a session wait in a separate queue for their server, so that one busy server
 * does not delay the others.
 */
import type { Alarm, NodeContext, PlainValue, Signal, Task } from "../../core/node-api.ts";
import { Fifo } from "../common/fifo.ts";
import type { Backend } from "./backend.ts";
import type { BalancerConfig } from "./config.ts";
import type { Gate, Strategy } from "./strategies/strategy.ts";

export const releaseTimer = "balancer.release";

/** Permission to send one request to one server. It ends with `Dispatcher.settle` or `abandon`. */
export interface Lease {
	readonly backend: Backend;
	readonly reservedUs: number;
}

/** What the choice of a server needs to know about a request. */
export interface Routing {
	/** Requests with the same hash should go to the same server. */
	readonly key: number;
	/** Servers that were already tried. */
	tried: readonly Backend[];
	/** The server with the visitor's session: no other one is used while it is up and was not tried. */
	readonly sticky?: Backend | undefined;
}

interface Waiter {
	readonly routing: Routing;
	readonly deadlineUs: number;
	readonly granted: Signal<Lease | undefined>;
}

/** One object for all requests, because it is used many times per request. */
class BudgetGate implements Gate {
	nowUs = 0;
	tried: readonly Backend[] = [];

	admits(backend: Backend): boolean {
		return backend.isUsable && !this.tried.includes(backend) && backend.budget.admits(this.nowUs);
	}
}

export class Dispatcher {
	readonly #ctx: NodeContext;
	readonly #backends: readonly Backend[];
	readonly #strategy: Strategy;
	readonly #queueLimit: number;
	readonly #queueTimeoutUs: number;
	readonly #gate = new BudgetGate();
	/** Each ordered by deadline, because all requests can wait equally long. */
	readonly #retries = new Fifo<Waiter>();
	readonly #fresh = new Fifo<Waiter>();
	/** Created when first needed. */
	readonly #stickyQueues = new Map<Backend, Fifo<Waiter>>();
	/** All queues, in the order in which requests leave them. */
	#queues: readonly Fifo<Waiter>[] = [this.#retries, this.#fresh];
	/** For the next event: a server has capacity, or a request has waited too long. */
	readonly #wake: Alarm;

	constructor(
		ctx: NodeContext,
		config: BalancerConfig,
		dependencies: { readonly backends: readonly Backend[]; readonly strategy: Strategy },
	) {
		this.#ctx = ctx;
		this.#backends = dependencies.backends;
		this.#strategy = dependencies.strategy;
		this.#queueLimit = config.queueLimit;
		this.#queueTimeoutUs = config.queueTimeoutUs;
		this.#wake = ctx.alarm(releaseTimer, () => this.release());
	}

	get waiting(): number {
		let waiting = 0;
		for (const queue of this.#queues) waiting += queue.size;
		return waiting;
	}

	/**
	 * A server at once, or undefined. New requests do not pass those in the queue; under steady overload they would take
	 * all free capacity, and the queued ones would time out.
	 */
	tryLease(routing: Routing): Lease | undefined {
		return this.waiting > 0 ? undefined : this.#choose(routing);
	}

	/** Waits in the queue. @returns a lease, or undefined when the queue is full or the wait was too long */
	*waitForLease(routing: Routing): Task<Lease | undefined> {
		// Under overload, a longer queue would only make more requests wait until their timeout. They are refused at once
		// instead.
		if (this.waiting >= this.#queueLimit) return undefined;
		const queue = this.#queueFor(routing);
		const waiter: Waiter = {
			routing,
			deadlineUs: this.#ctx.monoUs() + this.#queueTimeoutUs,
			granted: this.#ctx.signal<Lease | undefined>(),
		};
		queue.push(waiter);
		// If the first request must wait, this one must too.
		if (queue.size === 1) this.release();
		return yield* waiter.granted.wait();
	}

	/** The server answered; the answer contains the cost. */
	settle({ backend, reservedUs }: Lease, costUs: number): void {
		backend.budget.settle(this.#ctx.monoUs(), reservedUs, costUs);
		this.#releaseIfCapacity(backend);
	}

	/** There will be no answer. */
	abandon({ backend, reservedUs }: Lease): void {
		backend.budget.abandon(reservedUs);
		this.#releaseIfCapacity(backend);
	}

	/** Gives leases to as many requests as possible, and refuses those that have waited too long. */
	release(): void {
		let wakeUs = Number.POSITIVE_INFINITY;
		for (const queue of this.#queues) {
			this.#expire(queue);
			const blocked = this.#releaseFrom(queue);
			if (blocked !== undefined) wakeUs = Math.min(wakeUs, blocked.deadlineUs, this.#nextCapacityUs(blocked.routing));
		}
		if (wakeUs < Number.POSITIVE_INFINITY) this.#wake.set(Math.max(1, wakeUs - this.#ctx.monoUs()));
		else this.#wake.stop();
	}

	/** Expected wait of a new request: the time to process the queue, in microseconds. */
	expectedWaitUs(): number {
		let servedPerSecond = 0;
		for (const { isUsable, budget } of this.#backends)
			if (isUsable) servedPerSecond += (budget.sustainedUtilisation * budget.cores * 1_000_000) / budget.expectedUs;
		return servedPerSecond === 0
			? Number.POSITIVE_INFINITY
			: Math.ceil(((this.waiting + 1) * 1_000_000) / servedPerSecond);
	}

	inspect(): { readonly waiting: number; readonly queueLimit: number; readonly strategy: PlainValue } {
		return { waiting: this.waiting, queueLimit: this.#queueLimit, strategy: this.#strategy.inspect() };
	}

	#queueFor(routing: Routing): Fifo<Waiter> {
		const sticky = stickyBackendOf(routing);
		if (sticky === undefined) return routing.tried.length > 0 ? this.#retries : this.#fresh;
		let queue = this.#stickyQueues.get(sticky);
		if (queue === undefined) {
			queue = new Fifo<Waiter>();
			this.#stickyQueues.set(sticky, queue);
			this.#queues = [this.#retries, ...this.#stickyQueues.values(), this.#fresh];
		}
		return queue;
	}

	#choose(routing: Routing): Lease | undefined {
		const nowUs = this.#ctx.monoUs();
		this.#gate.nowUs = nowUs;
		this.#gate.tried = routing.tried;
		const sticky = stickyBackendOf(routing);
		if (sticky !== undefined && !this.#gate.admits(sticky)) return undefined;
		const chosen = sticky ?? this.#backends[this.#strategy.choose(this.#gate, routing.key)];
		return chosen === undefined ? undefined : { backend: chosen, reservedUs: chosen.budget.reserve(nowUs) };
	}

	/** Only the capacity of this server has changed. */
	#releaseIfCapacity(backend: Backend): void {
		if (this.waiting > 0 && backend.isUsable && backend.budget.admits(this.#ctx.monoUs())) this.release();
	}

	/** @returns the first request that must continue to wait, if any */
	#releaseFrom(queue: Fifo<Waiter>): Waiter | undefined {
		for (let waiter = queue.peek(); waiter !== undefined; waiter = queue.peek()) {
			const lease = this.#choose(waiter.routing);
			if (lease === undefined) return waiter;
			queue.shift();
			waiter.granted.fire(lease);
		}
		return undefined;
	}

	#expire(queue: Fifo<Waiter>): void {
		const nowUs = this.#ctx.monoUs();
		for (let waiter = queue.peek(); waiter !== undefined && waiter.deadlineUs <= nowUs; waiter = queue.peek()) {
			queue.shift();
			waiter.granted.fire(undefined);
		}
	}

	/** When a suitable server will have capacity without further answers. */
	#nextCapacityUs(routing: Routing): number {
		const { tried } = routing;
		const nowUs = this.#ctx.monoUs();
		const sticky = stickyBackendOf(routing);
		if (sticky !== undefined) return nowUs + sticky.budget.waitUs(nowUs);
		let leastUs = Number.POSITIVE_INFINITY;
		for (const backend of this.#backends) {
			if (backend.isUsable && !tried.includes(backend)) leastUs = Math.min(leastUs, backend.budget.waitUs(nowUs));
		}
		return nowUs + leastUs;
	}
}

/** The only server that this request can use now. */
function stickyBackendOf({ sticky, tried }: Routing): Backend | undefined {
	return sticky?.isUsable === true && !tried.includes(sticky) ? sticky : undefined;
}
