/**
 * Ring algorithm. Each member sends its identity around the ring. Members forward larger identities than their own and
 * discard smaller ones. Only the largest identity returns to its member, which then informs all others.
 *
 * @source Chang and Roberts, An Improved Algorithm for Decentralized Extrema-Finding in Circular Configurations of
 * Processes (CACM 1979)
 */
import type { ElectionCore, ElectionMessage, ElectionOptions, ElectionPort } from "./election.ts";

export class RingElection implements ElectionCore {
	readonly #identity: number;
	readonly #members: number;
	readonly #port: ElectionPort;
	#round = 0;
	#leader: number | null = null;
	/** Has sent its own identity or forwarded a larger one. */
	#isParticipant = false;

	constructor({ identity, members, port }: ElectionOptions) {
		this.#identity = identity;
		this.#members = members;
		this.#port = port;
	}

	get round(): number {
		return this.#round;
	}

	get leader(): number | null {
		return this.#leader;
	}

	get isElecting(): boolean {
		return this.#isParticipant;
	}

	catchUp(round: number): void {
		if (round <= this.#round) return;
		this.#round = round;
		this.#leader = null;
		this.#isParticipant = false;
	}

	start(): void {
		this.catchUp(this.#round + 1);
		this.#becomeCandidate();
	}

	#becomeCandidate(): void {
		this.#isParticipant = true;
		this.#port.await("coordinator");
		this.#port.send(null, { kind: "election", round: this.#round, identity: this.#identity, hops: 1 });
	}

	receive(_from: number, message: ElectionMessage): void {
		const { kind, round } = message;
		if (round < this.#round) return;
		this.catchUp(round);
		if (kind === "election" && this.#leader === null) this.#candidate(message);
		else if (kind === "coordinator") this.#learn(message);
	}

	#candidate(message: ElectionMessage): void {
		if (message.identity === this.#identity) this.#win();
		else if (message.identity > this.#identity) {
			this.#isParticipant = true;
			this.#port.await("coordinator");
			this.#forward(message);
		} else if (!this.#isParticipant) this.#becomeCandidate();
	}

	#win(): void {
		this.#settle(this.#identity);
		this.#port.won();
		this.#port.send(null, { kind: "coordinator", round: this.#round, identity: this.#identity, hops: 1 });
		this.#port.settled();
	}

	#learn(message: ElectionMessage): void {
		const { identity } = message;
		if (identity === this.#identity) return;
		const isNewLeader = this.#leader === null;
		this.#settle(identity);
		this.#forward(message);
		if (isNewLeader) this.#port.settled();
	}

	#settle(identity: number): void {
		this.#leader = identity;
		this.#isParticipant = false;
		this.#port.stopWaiting();
	}

	#forward(message: ElectionMessage): void {
		if (message.hops < this.#members) this.#port.send(null, { ...message, hops: message.hops + 1 });
	}

	/** The winner's message was lost because of a crash. */
	timeout(): void {
		if (this.#isParticipant) this.start();
	}
}
