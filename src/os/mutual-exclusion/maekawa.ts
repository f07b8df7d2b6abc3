/**
 * A quorum must agree. Each member is also an arbiter, which gives its only vote to one request at a time. Votes in
 * different orders could cause a deadlock. So an arbiter that receives an earlier request asks for its vote back, and a
 * member that cannot win at the moment returns it.
 *
 * @source Maekawa, A sqrt(N) Algorithm for Mutual Exclusion in Decentralized Systems (TOCS 1985), section 3
 * @source Sanders, The Information Structure of Distributed Mutual Exclusion Algorithms (TOCS 1987): a request that is
 * overtaken in an arbiter's queue must receive `failed` too, otherwise a deadlock is possible
 */
import { required } from "../../shared/errors.ts";
import {
	type MutexCore,
	type MutexMessage,
	type MutexOptions,
	type MutexPort,
	precedes,
	type RequestId,
} from "./algorithm.ts";
import { quorumOf } from "./quorums.ts";

function isSame(a: RequestId | null, b: RequestId): boolean {
	return a !== null && a.number === b.number && a.member === b.member;
}

/** The arbiter of one member. */
class Arbiter {
	readonly #inquires: boolean;
	readonly #deliver: (to: number, message: MutexMessage) => void;
	/** The request that has the vote. */
	#locked: RequestId | null = null;
	#inquired = false;
	/** Waiting requests, earliest first. */
	readonly #queue: RequestId[] = [];

	constructor(inquires: boolean, deliver: (to: number, message: MutexMessage) => void) {
		this.#inquires = inquires;
		this.#deliver = deliver;
	}

	request(request: RequestId): void {
		const locked = this.#locked;
		if (locked === null) {
			this.#lock(request);
			return;
		}
		const first = this.#queue[0];
		this.#enqueue(request);
		const isEarliest = precedes(request, locked) && (first === undefined || precedes(request, first));
		if (!isEarliest) {
			this.#send("failed", request);
			return;
		}
		// The request that was next in the queue has been overtaken.
		if (first !== undefined && precedes(first, locked)) this.#send("failed", first);
		if (this.#inquired || !this.#inquires) return;
		this.#inquired = true;
		this.#send("inquire", locked);
	}

	yielded(request: RequestId): void {
		if (!isSame(this.#locked, request)) return;
		this.#enqueue(request);
		this.#lock(required(this.#queue.shift(), "the earliest request"));
	}

	released(request: RequestId): void {
		if (!isSame(this.#locked, request)) return;
		const next = this.#queue.shift();
		if (next === undefined) this.#locked = null;
		else this.#lock(next);
	}

	#enqueue(request: RequestId): void {
		let at = this.#queue.length;
		while (at > 0 && precedes(request, this.#queue[at - 1] as RequestId)) at--;
		this.#queue.splice(at, 0, request);
	}

	#lock(request: RequestId): void {
		this.#locked = request;
		this.#inquired = false;
		this.#send("grant", request);
	}

	#send(kind: "grant" | "failed" | "inquire", { member, number }: RequestId): void {
		this.#deliver(member, { kind, number });
	}

	inspect() {
		return { voteOf: this.#locked?.member ?? "nobody", waiting: this.#queue.map(({ member }) => member) };
	}
}

export class MaekawaMutex implements MutexCore {
	readonly #me: number;
	readonly #port: MutexPort;
	readonly #arbiter: Arbiter;
	readonly quorum: readonly number[];
	#highest = 0;
	#own: RequestId | null = null;
	#isInside = false;
	readonly #votes = new Set<number>();
	/** Arbiters whose vote went to an earlier request or was returned. */
	readonly #failed = new Set<number>();
	/** Arbiters that want their vote back. */
	readonly #inquiries = new Set<number>();
	/** Messages to the member itself, processed in order. */
	readonly #loopback: MutexMessage[] = [];
	#isLooping = false;

	constructor({ me, members, port, mistake }: MutexOptions) {
		this.#me = me;
		this.#port = port;
		this.quorum = mistake === "split-quorums" ? [me] : quorumOf(me, members);
		this.#arbiter = new Arbiter(mistake !== "no-inquiry", this.#deliver);
	}

	request(): void {
		this.#own = { number: ++this.#highest, member: this.#me };
		this.#toQuorum("request");
	}

	release(): void {
		this.#isInside = false;
		this.#votes.clear();
		this.#failed.clear();
		this.#inquiries.clear();
		this.#toQuorum("release");
		this.#own = null;
	}

	#toQuorum(kind: "request" | "release"): void {
		const { number } = required(this.#own, "the own request");
		for (const arbiter of this.quorum) this.#deliver(arbiter, { kind, number });
	}

	#deliver = (to: number, message: MutexMessage): void => {
		if (to !== this.#me) {
			this.#port.send(to, message);
			return;
		}
		this.#loopback.push(message);
		if (this.#isLooping) return;
		this.#isLooping = true;
		for (let next = this.#loopback.shift(); next !== undefined; next = this.#loopback.shift())
			this.receive(this.#me, next);
		this.#isLooping = false;
	};

	receive(from: number, { kind, number }: MutexMessage): void {
		this.#highest = Math.max(this.#highest, number);
		const request = { number, member: from };
		if (kind === "request") this.#arbiter.request(request);
		else if (kind === "release") this.#arbiter.released(request);
		else if (kind === "yield") this.#arbiter.yielded(request);
		else if (number === this.#own?.number && !this.#isInside) this.#onArbiterReply(from, kind);
	}

	/** An arbiter's answer about the own request. In the critical section, the release answers every inquiry. */
	#onArbiterReply(arbiter: number, kind: MutexMessage["kind"]): void {
		if (kind === "grant") {
			this.#votes.add(arbiter);
			this.#failed.delete(arbiter);
			this.#port.consent(arbiter, "given");
		} else if (kind === "failed") {
			this.#failed.add(arbiter);
			this.#port.consent(arbiter, "refused");
		} else if (kind === "inquire") {
			this.#inquiries.add(arbiter);
			if (this.#votes.has(arbiter)) this.#port.consent(arbiter, "asked-back");
		}
		if (this.#votes.size === this.quorum.length) {
			this.#isInside = true;
			this.#inquiries.clear();
			this.#port.granted();
		} else this.#yieldIfFailed();
	}

	/** If a vote went to an earlier request, this member returns all votes that arbiters want back. */
	#yieldIfFailed(): void {
		for (const arbiter of [...this.#inquiries]) {
			if (this.#failed.size === 0 || !this.#votes.delete(arbiter)) continue;
			this.#inquiries.delete(arbiter);
			this.#failed.add(arbiter);
			this.#port.consent(arbiter, "given-back");
			this.#deliver(arbiter, { kind: "yield", number: required(this.#own, "the own request").number });
		}
	}

	inspect() {
		return { quorum: this.quorum, votes: [...this.#votes], ...this.#arbiter.inspect() };
	}
}
