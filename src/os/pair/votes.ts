/**
 * A voter. It votes once per term, and not while it receives messages from a leader. Output commit delays its answer
 * until the vote is synced. A voter whose disk was wiped may have voted in any term that the others know, so it votes
 * only in later ones.
 *
 * @source Raft thesis (Ongaro 2014), 3.4 (one vote per term, for the first candidate), 3.8 (persisted before the
 * answer), 4.2.3 (no vote against an available leader)
 */
import type { Message, NodeContext, Task } from "../../core/node-api.ts";
import { Forgotten } from "../common/journal/forgotten.ts";
import { Journal } from "../common/journal/journal.ts";
import { isCountBody, pairService, termMessage, type VoteAnswer, witnessService } from "./contract.ts";

export interface VoterOptions {
	/** A leader that sent a message within this time counts as available. */
	readonly leaderUs: number;
	/** False: votes are stored in memory only. A deliberate error. */
	readonly remembers: boolean;
}

export const findOutTimer = "pair.findOut";
/** Time until the other voters are asked again. */
const findOutUs = 100_000;

export class Voter {
	readonly #ctx: NodeContext;
	readonly #options: VoterOptions;
	readonly #journal: Journal;
	/** Terms in which it may have voted on a lost disk. */
	readonly #forgotten: Forgotten;
	/** The newest known term. */
	#term = 0;
	/** The newest term in which it asked for votes. */
	#candidateTerm = 0;
	/** The newest term in which it voted. */
	#votedTerm = 0;
	#votedFor = "";
	#leaderSeenUs: number | null = null;
	#isReady = false;

	constructor(ctx: NodeContext, options: VoterOptions) {
		this.#ctx = ctx;
		this.#options = options;
		this.#journal = new Journal(ctx, "pair/votes");
		this.#forgotten = new Forgotten(ctx, "pair/forgotten");
	}

	*load(): Task {
		if (this.#options.remembers) {
			for (const record of yield* this.#journal.load()) {
				const [term, candidate] = record as unknown as readonly [number, string];
				if (term <= this.#votedTerm) continue;
				this.#votedTerm = term;
				this.#votedFor = candidate;
			}
			// It may have confirmed a leader just before the crash. A vote now could elect a second one while the first still
			// relies on that confirmation.
			if (this.#ctx.incarnation > 1) this.#leaderSeenUs = this.#ctx.monoUs();
			yield* this.#forgotten.findOut(
				() => this.#newestTerm(),
				() => this.#ctx.sleep(findOutUs, findOutTimer),
			);
		}
		this.#term = Math.max(this.#term, this.#votedTerm, this.#lostTerm);
		this.#isReady = true;
	}

	/** The newest term that any other voter knows. A server that was elected with the lost vote is one of them. */
	*#newestTerm(): Task<number | null> {
		const others = this.#ctx.peers.filter(
			({ services }) => services.includes(pairService) || services.includes(witnessService),
		);
		const calls = others.map(({ name }) =>
			this.#ctx.call<number | null>(name, termMessage, null, { timeoutUs: findOutUs }),
		);
		let newest: number | null = 0;
		for (const call of calls) {
			const answer = yield* call;
			newest = newest === null || !answer.ok || answer.body === null ? null : Math.max(newest, answer.body);
		}
		return newest;
	}

	get term(): number {
		return this.#term;
	}

	/** A new term in which this voter itself asks for votes. */
	nextTerm(): number {
		this.#candidateTerm = this.#term + 1;
		return this.#candidateTerm;
	}

	/** Answers a voter that has lost its disk. Null: this one does not know the term either. */
	answerTerm(message: Message): void {
		this.#ctx.reply(message, this.#isReady ? Math.max(this.#term, this.#candidateTerm) : null);
	}

	/** Records that there is a leader in this term. */
	noteLeader(term: number): void {
		if (term < this.#term) return;
		this.#term = term;
		this.#leaderSeenUs = this.#ctx.monoUs();
	}

	/** Terms only increase. */
	noteTerm(term: number): void {
		this.#term = Math.max(this.#term, term);
	}

	/**
	 * A voter with a leader votes for no other. Otherwise a cut link between the servers would let the standby win the
	 * witness's vote while the active server still serves orders.
	 */
	#hasLeader(): boolean {
		return this.#leaderSeenUs !== null && this.#ctx.monoUs() - this.#leaderSeenUs < this.#options.leaderUs;
	}

	/** @returns whether the candidate gets its vote in this term */
	voteFor(candidate: string, term: number): boolean {
		if (!this.#isReady) return false;
		// One vote per term. The term is the fencing token, so the database could not tell two winners of one term apart.
		if (term === this.#votedTerm) return candidate === this.#votedFor;
		if (term <= this.#votedTerm || term <= this.#lostTerm || term < this.#term || this.#hasLeader()) return false;
		this.#votedTerm = term;
		this.#votedFor = candidate;
		this.#term = term;
		// A vote that a crash erased could be given again, to the other server.
		if (this.#options.remembers) this.#journal.append([term, candidate]);
		return true;
	}

	/** It may have voted in this term and earlier ones, on a disk that was wiped. */
	get #lostTerm(): number {
		return this.#options.remembers ? this.#forgotten.upTo : 0;
	}

	/** Answers a request for its vote. */
	answerVote(message: Message): void {
		if (message.copy > 0 || !isCountBody(message.body)) return;
		const granted = this.voteFor(message.from, message.body);
		const answer: VoteAnswer = { granted, term: this.#term };
		this.#ctx.reply(message, answer);
	}

	/** Answers a leader's renewal. A voter that does not know its earlier votes yet confirms nothing. */
	answerRenewal(message: Message): void {
		if (!this.#isReady || message.copy > 0 || !isCountBody(message.body)) return;
		const granted = message.body >= this.#term;
		this.noteLeader(message.body);
		const answer: VoteAnswer = { granted, term: this.#term };
		this.#ctx.reply(message, answer);
	}

	inspect(): { readonly [field: string]: string | number } {
		return { term: this.#term, votedIn: this.#votedTerm, votedFor: this.#votedFor };
	}
}
