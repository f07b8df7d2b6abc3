/**
 * A guard decides whether a server may take over when heartbeats are missing. A server asks its guard before it becomes
 * active, and the guard reports when this permission ends. Not every guard protects the data: the labs compare them.
 */
import type { NodeContext, Task } from "../../core/node-api.ts";
import type { PairConfig } from "./config.ts";
import {
	type Dated,
	leaseMessage,
	offMessage,
	powerService,
	renewMessage,
	type VoteAnswer,
	voteMessage,
	witnessService,
} from "./contract.ts";
import type { Voter } from "./votes.ts";

export interface Guard {
	/** @returns the term to use (0: there are no terms), or null: not possible now */
	acquire(options: { readonly isPeerSilent: boolean }): Task<number | null>;
	/** Checked before every write. */
	holds(): boolean;
	/** Called every period while this server is active. */
	renew(): void;
	/** Called when the server is no longer active. */
	release(): void;
}

export interface GuardOptions {
	readonly ctx: NodeContext;
	readonly config: PairConfig;
	readonly peer: string;
	readonly voter: Voter;
	/** The permission has ended. */
	onLost(reason: string): void;
}

export function createGuard(options: GuardOptions): Guard {
	switch (options.config.guard) {
		case "none":
			return new NoGuard();
		case "quorum":
			return new QuorumGuard(options);
		case "lease":
			return new LeaseGuard(options);
		case "stonith":
			return new StonithGuard(options);
	}
}

/** Treats missing heartbeats as a crash. If only the link is cut, both servers become active (split brain). */
class NoGuard implements Guard {
	// biome-ignore lint/correctness/useYield: this guard has nothing to wait for
	*acquire(): Task<number | null> {
		return 0;
	}
	holds(): boolean {
		return true;
	}
	renew(): void {}
	release(): void {}
}

/** The only node that runs a service. */
function findNode(ctx: NodeContext, service: string): string {
	const node = ctx.peers.find(({ services }) => services.includes(service));
	if (node === undefined) throw new Error(`this guard needs a node that runs ${service}`);
	return node.name;
}

/**
 * The power of the other server is switched off first, so that it sends no more writes. Its last writes can be in
 * transit, so the guard waits `drain`, which is longer than they usually take.
 */
class StonithGuard implements Guard {
	readonly #options: GuardOptions;
	readonly #power: string;

	constructor(options: GuardOptions) {
		this.#options = options;
		this.#power = findNode(options.ctx, powerService);
	}

	*acquire({ isPeerSilent }: { readonly isPeerSilent: boolean }): Task<number | null> {
		if (!isPeerSilent) return 0;
		const { ctx, config, peer } = this.#options;
		const answer = yield* ctx.call<boolean>(this.#power, offMessage, peer, { timeoutUs: 2 * config.timeoutUs });
		// Without a confirmation the other server may still be running and writing, behind a cut link.
		if (!answer.ok || answer.body !== true) return null;
		// A last write that arrived after this server has read the next number would share that number with a new order.
		yield* ctx.sleep(config.drainUs, drainTimer);
		return 0;
	}
	holds(): boolean {
		return true;
	}
	renew(): void {}
	release(): void {}
}

export const drainTimer = "pair.drain";
export const leaseTimer = "pair.leaseEnd";
export const majorityTimer = "pair.majority";

/**
 * The witness grants a lease. For its holder, the lease ends a margin earlier than for the witness, measured on its own
 * clock from the time of the request. This is safe if the drift between the two clocks is less than the margin. With
 * `clock: time-of-day`, it is safe only if the servers' clocks also agree to within the margin.
 * @source Gray and Cheriton, Leases (SOSP 1989), section 2
 */
class LeaseGuard implements Guard {
	readonly #options: GuardOptions;
	readonly #witness: string;
	readonly #end;
	/** A time of day can be negative. */
	#untilUs = Number.NEGATIVE_INFINITY;

	constructor(options: GuardOptions) {
		this.#options = options;
		this.#witness = findNode(options.ctx, witnessService);
		this.#end = options.ctx.alarm(leaseTimer, () => options.onLost("its lease has ended"));
	}

	*acquire(): Task<number | null> {
		return (yield* this.#ask()) ? 0 : null;
	}

	#nowUs(): number {
		const { ctx, config } = this.#options;
		return config.clock === "time-of-day" ? ctx.wallUs() : ctx.monoUs();
	}

	*#ask(): Task<boolean> {
		const { ctx, config } = this.#options;
		const askedUs = this.#nowUs();
		const body: Dated | null = config.clock === "time-of-day" ? { sentUs: askedUs } : null;
		const answer = yield* ctx.call<number>(this.#witness, leaseMessage, body, { timeoutUs: config.timeoutUs });
		if (!answer.ok || typeof answer.body !== "number" || answer.body <= 0) return false;
		// Counted from the request, which the witness received later. Counted from the answer, a slow answer would let this
		// server write after the witness has granted the lease to the other.
		this.#untilUs = Math.max(this.#untilUs, askedUs + answer.body - config.marginUs);
		if (!this.holds()) return false;
		this.#end.set(this.#untilUs - this.#nowUs());
		return true;
	}

	holds(): boolean {
		return this.#nowUs() < this.#untilUs;
	}
	renew(): void {
		this.#options.ctx.spawn(this.#ask());
	}
	release(): void {
		this.#end.stop();
		this.#untilUs = Number.NEGATIVE_INFINITY;
	}
}

/**
 * A majority of three voters elects the active server, once per term. A server without answers from a majority stops by
 * itself before another one can be elected. But it cannot do so while it is paused.
 * @source Raft thesis (Ongaro 2014), 3.4 and 6.2 (a leader steps down without its majority)
 */
class QuorumGuard implements Guard {
	readonly #options: GuardOptions;
	readonly #others: readonly string[];
	readonly #needed: number;
	readonly #majority;
	#term = 0;
	/** For each other voter, the time of the last request that it granted. */
	readonly #granted = new Map<string, number>();

	constructor(options: GuardOptions) {
		this.#options = options;
		this.#others = [options.peer, findNode(options.ctx, witnessService)];
		this.#needed = options.config.votes > 0 ? options.config.votes : Math.floor((this.#others.length + 1) / 2) + 1;
		this.#majority = options.ctx.alarm(majorityTimer, () => options.onLost("a majority does not answer"));
	}

	*acquire(): Task<number | null> {
		const { voter, ctx } = this.#options;
		const term = voter.nextTerm();
		this.#granted.clear();
		this.#term = term;
		yield* this.#collect(term);
		// Two majorities of three share a voter. If its own vote were enough, a cut link would make both servers active.
		if (1 + this.#granted.size < this.#needed) return null;
		const isElected = voter.voteFor(ctx.self.name, term) && this.#checkMajority();
		if (isElected) voter.noteLeader(term);
		return isElected ? term : null;
	}

	/** Ends as soon as there are enough votes or all have answered. */
	#collect(term: number): Task {
		const { ctx } = this.#options;
		const done = ctx.signal<void>();
		let open = this.#others.length;
		const ask = function* (request: Task, isEnough: () => boolean): Task {
			yield* request;
			if (--open === 0 || isEnough()) done.fire();
		};
		for (const other of this.#others)
			ctx.spawn(ask(this.#ask(other, voteMessage, term), () => 1 + this.#granted.size >= this.#needed));
		return done.wait();
	}

	#ask(other: string, name: string, term: number): Task<void> {
		const { ctx, config } = this.#options;
		const askedUs = ctx.monoUs();
		const call = ctx.call<VoteAnswer>(other, name, term, { timeoutUs: config.timeoutUs });
		return this.#awaitVote(other, term, askedUs, call);
	}

	*#awaitVote(other: string, term: number, askedUs: number, call: ReturnType<NodeContext["call"]>): Task<void> {
		const answer = yield* call;
		// A late vote from an earlier term must not count: the voter may have given this term's vote to the other server.
		if (!answer.ok || term !== this.#term) return;
		const { granted, term: theirs } = answer.body as VoteAnswer;
		// The time of the request, because the voter's promise starts no earlier. With the time of a slow answer, this
		// server could stay active after the voter has elected the other one.
		if (granted) this.#granted.set(other, askedUs);
		else this.#options.voter.noteTerm(theirs);
	}

	/** @returns whether a majority has answered recently enough; also sets the alarm for the end of this time */
	#checkMajority(): boolean {
		const { ctx, config } = this.#options;
		// Its own vote counts from now. Of the newest answers that make a majority, the oldest one decides.
		const sinceUs = [ctx.monoUs(), ...this.#granted.values()].sort((a, b) => b - a)[this.#needed - 1];
		if (sinceUs === undefined) return false;
		const leftUs = sinceUs + config.timeoutUs - ctx.monoUs();
		if (leftUs > 0) this.#majority.set(leftUs);
		return leftUs > 0;
	}

	holds(): boolean {
		return this.#term >= this.#options.voter.term;
	}

	renew(): void {
		if (this.holds()) this.#options.voter.noteLeader(this.#term);
		for (const other of this.#others) this.#options.ctx.spawn(this.#renewAt(other));
	}

	*#renewAt(other: string): Task {
		yield* this.#ask(other, renewMessage, this.#term);
		if (this.#majority.isSet) this.#checkMajority();
	}

	release(): void {
		this.#majority.stop();
		this.#term = 0;
	}
}
