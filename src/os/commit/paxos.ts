/**
 * Paxos Commit on the nodes. Participants send their votes to the acceptors as proposals in ballot 0. If the
 * coordinator does not send the outcome in time, any member can lead a higher ballot, in which it finds the outcome or
 * aborts the transaction. All members find the same outcome, with any crashes and partitions. There is an outcome if F
 * + 1 of the 2F + 1 acceptors answer.
 *
 * @source Gray and Lamport, Consensus on Transaction Commit (ACM TODS 31, 2006), section 4
 */

import type { Message, NodeContext, PlainValue, Signal, Task } from "../../core/node-api.ts";
import { required } from "../../shared/errors.ts";
import type { MessageShapes } from "../../shared/plan/body-shape.ts";
import type { Forgotten } from "../common/journal/forgotten.ts";
import { Journal } from "../common/journal/journal.ts";
import {
	type Accepted,
	Acceptor,
	acceptedShape,
	decodeAccepted,
	encodeAccepted,
	proposalFor,
	type Value,
} from "./acceptor.ts";
import { type CommitConfig, participantsFor } from "./config.ts";
import type { Outcome } from "./protocol.ts";

/** Phase 2a of ballot 0, participant to acceptor. Body: `[transaction, isPrepared]`. */
export const voteMessage = "commit.vote";
/** Phase 2b of ballot 0, acceptor to coordinator, for all participants at once. Body: `[transaction, accepted]`. */
export const acceptedMessage = "commit.accepted";
/** Phase 1a. Body: `[transaction, ballot]`. Answer: `[isPromised, highest promised, accepted]`. */
export const ballotMessage = "commit.ballot";
/** Phase 2a of a higher ballot. Body: `[transaction, accepted]`. Answer: whether everything was accepted. */
export const proposeMessage = "commit.propose";

interface Tally {
	/** What each acceptor has accepted in ballot 0, by name. */
	readonly reports: Map<string, readonly Accepted[]>;
	readonly decided: Signal<Outcome | null>;
}

export const paxosBodies: MessageShapes = {
	[voteMessage]: { body: { parts: ["transaction", "isPrepared"] } },
	[acceptedMessage]: { body: { parts: ["transaction", { name: "accepted", ...acceptedShape }, "votesSeen"] } },
	[ballotMessage]: {
		body: { parts: ["transaction", "ballot"] },
		answer: { parts: ["isPromised", "promised", { name: "accepted", ...acceptedShape }] },
	},
	[proposeMessage]: { body: { parts: ["transaction", { name: "proposals", ...acceptedShape }] }, answer: "isAccepted" },
};

export class PaxosCommit {
	readonly #ctx: NodeContext;
	readonly #config: CommitConfig;
	readonly #coordinator: string;
	readonly #participants: readonly string[];
	readonly #acceptors: readonly string[];
	/** Number of members, and the position of this one: so two members never use the same ballot. */
	readonly #members: number;
	readonly #me: number;
	readonly #journal: Journal;
	/** State of this acceptor, by transaction. */
	readonly #states = new Map<number, Acceptor>();
	/** Votes that the coordinator has received so far. */
	readonly #tallies = new Map<number, Tally>();
	/**
	 * By number of the transaction. An acceptor that has lost its disk may have accepted anything in these transactions.
	 */
	readonly #forgotten: Forgotten;
	/** Number of messages of ballot 0 of a transaction, as far as this member knows. */
	readonly #messageCounts = new Map<number, number>();

	/** @throws Error if there are too few participants for this number of faults */
	constructor(ctx: NodeContext, config: CommitConfig, names: readonly string[], forgotten: Forgotten) {
		this.#ctx = ctx;
		this.#forgotten = forgotten;
		this.#config = config;
		const [coordinator, ...participants] = names;
		this.#coordinator = required(coordinator, "the coordinator");
		this.#participants = participants;
		this.#members = names.length;
		this.#me = names.indexOf(ctx.self.name);
		const count = participantsFor(config.faults);
		if (participants.length < count)
			throw new Error(`faults: ${config.faults} needs ${count} participants; there are ${participants.length}`);
		this.#acceptors = participants.slice(0, count);
		this.#journal = new Journal(ctx, "commit/acceptor");
	}

	*load(): Task {
		for (const record of yield* this.#journal.load()) {
			const [transaction, promised, accepted] = record as unknown as readonly [number, number, PlainValue];
			this.#stateOf(transaction).restore(promised, decodeAccepted(accepted, this.#participants.length));
		}
	}

	get #majority(): number {
		return this.#config.faults + 1;
	}

	#stateOf(transaction: number): Acceptor {
		const state = this.#states.get(transaction) ?? new Acceptor();
		this.#states.set(transaction, state);
		return state;
	}

	// --- participant

	/** Sends the vote to the minimum number of acceptors. The leader of a higher ballot asks all of them. */
	vote(transaction: number, value: Value): void {
		for (const acceptor of this.#acceptors.slice(0, this.#majority))
			this.#ctx.send(acceptor, voteMessage, [transaction, value === "prepared"]);
	}

	// --- acceptor

	/** Stores the state. All later messages wait until it is synced. */
	#store(transaction: number, accepted: readonly Accepted[]): void {
		this.#journal.append([transaction, this.#stateOf(transaction).promised, encodeAccepted(accepted)]);
	}

	#takesPart(transaction: PlainValue | undefined): transaction is number {
		return isNumber(transaction) && transaction > this.#forgotten.upTo;
	}

	onVote(message: Message): void {
		const [transaction, isPrepared] = itemsOf(message.body);
		const participant = this.#participants.indexOf(message.from);
		if (!this.#takesPart(transaction) || typeof isPrepared !== "boolean" || participant < 0) return;
		const votesSeen = (this.#messageCounts.get(transaction) ?? 0) + 1;
		this.#messageCounts.set(transaction, votesSeen);
		const state = this.#stateOf(transaction);
		const own: Accepted = { participant, ballot: 0, value: isPrepared ? "prepared" : "aborted" };
		if (!state.accept(own)) return;
		this.#store(transaction, [own]);
		// "aborted" is reported at once, because it decides the outcome. "prepared" is reported for all participants in one
		// message, after the last vote.
		const { accepted } = state;
		const report = isPrepared ? accepted : [own];
		const isReported =
			!isPrepared ||
			(accepted.length === this.#participants.length && accepted.every(({ value }) => value === "prepared"));
		if (!isReported || state.promised > 0) return;
		this.#ctx.send(this.#coordinator, acceptedMessage, [transaction, encodeAccepted(report), votesSeen]);
	}

	onBallot(message: Message): void {
		const [transaction, ballot] = itemsOf(message.body);
		if (!this.#takesPart(transaction) || !isNumber(ballot)) return;
		const state = this.#stateOf(transaction);
		const isPromised = state.promise(ballot);
		if (isPromised) this.#store(transaction, []);
		this.#ctx.reply(message, [isPromised, state.promised, encodeAccepted(state.accepted)]);
	}

	onPropose(message: Message): void {
		const [transaction, proposals] = itemsOf(message.body);
		const accepted = decodeAccepted(proposals, this.#participants.length);
		if (!this.#takesPart(transaction) || accepted.length < this.#participants.length) return;
		const state = this.#stateOf(transaction);
		const isAccepted = accepted.every((one) => state.accept(one));
		if (isAccepted) this.#store(transaction, accepted);
		this.#ctx.reply(message, isAccepted);
	}

	// --- coordinator

	/** Starts to count the reports of acceptors about a transaction. */
	expect(transaction: number): void {
		this.#tallies.set(transaction, { reports: new Map(), decided: this.#ctx.signal() });
	}

	onAccepted(message: Message): void {
		const [transaction, accepted, votesSeen] = itemsOf(message.body);
		const tally = isNumber(transaction) ? this.#tallies.get(transaction) : undefined;
		if (tally === undefined || !this.#acceptors.includes(message.from)) return;
		this.#messageCounts.set(
			transaction as number,
			(this.#messageCounts.get(transaction as number) ?? 0) + 1 + (isNumber(votesSeen) ? votesSeen : 0),
		);
		const reported = tally.reports.get(message.from) ?? [];
		tally.reports.set(
			message.from,
			[...reported, ...decodeAccepted(accepted, this.#participants.length)].slice(0, 2 * this.#participants.length),
		);
		const outcome = this.#outcomeOf([...tally.reports.values()]);
		if (outcome !== null) tally.decided.fire(outcome);
	}

	/** A value that a majority of acceptors has accepted in ballot 0 is chosen. */
	#outcomeOf(reports: readonly (readonly Accepted[])[]): Outcome | null {
		const count = (participant: number, value: Value): number =>
			reports.filter((report) =>
				report.some((one) => one.participant === participant && one.ballot === 0 && one.value === value),
			).length;
		const positions = this.#participants.map((_, participant) => participant);
		if (positions.some((participant) => count(participant, "aborted") >= this.#majority)) return "abort";
		return positions.every((participant) => count(participant, "prepared") >= this.#majority) ? "commit" : null;
	}

	/** The outcome of ballot 0, or of a higher one if there is no answer in time. */
	*outcome(transaction: number): Task<Outcome> {
		const tally = this.#tallies.get(transaction);
		if (tally !== undefined) {
			const late = this.#ctx.after(this.#config.timeoutUs, ballotTimer, () => tally.decided.fire(null));
			const outcome = yield* tally.decided.wait();
			late.cancel();
			this.#tallies.delete(transaction);
			if (outcome !== null) return outcome;
		}
		for (;;) {
			const outcome = yield* this.lead(transaction);
			if (outcome !== null) return outcome;
			yield* this.pause();
		}
	}

	/** Number of messages of ballot 0 that are known; each call resets it. */
	messagesOf(transaction: number): number {
		const seen = this.#messageCounts.get(transaction) ?? 0;
		this.#messageCounts.delete(transaction);
		return seen;
	}

	// --- leader of a ballot

	/** A random pause, so that two leaders do not interrupt each other again and again. */
	pause(): Task {
		const { timeoutUs } = this.#config;
		return this.#ctx.sleep(1 + this.#ctx.random.below(2 * timeoutUs), ballotTimer);
	}

	/** @returns the outcome, or null: too few acceptors answered, or another member leads a higher ballot */
	*lead(transaction: number): Task<Outcome | null> {
		const ballot = yield* this.#nextBallot(transaction);
		if (ballot === null) return null;
		const { reports, number } = ballot;
		const proposals = this.#participants.map(
			(_, participant): Accepted => ({ participant, ballot: number, value: proposalFor(participant, reports) }),
		);
		const calls = this.#askAcceptors(proposeMessage, [transaction, encodeAccepted(proposals)]);
		let accepted = 0;
		for (const call of calls) {
			const answer = yield* call;
			if (answer.ok && answer.body === true) accepted++;
		}
		if (accepted < this.#majority) return null;
		return proposals.every(({ value }) => value === "prepared") ? "commit" : "abort";
	}

	/** Phase 1: a majority that refuses lower ballots, and what it has accepted so far. */
	*#nextBallot(
		transaction: number,
	): Task<{ readonly number: number; readonly reports: readonly (readonly Accepted[])[] } | null> {
		const state = this.#stateOf(transaction);
		const number = this.#members * (1 + Math.floor(state.promised / this.#members)) + this.#me;
		if (this.#config.mistake === "hasty-leader") return { number, reports: [] };
		const reports: (readonly Accepted[])[] = [];
		for (const call of this.#askAcceptors(ballotMessage, [transaction, number])) {
			const answer = yield* call;
			if (!answer.ok || !Array.isArray(answer.body)) continue;
			const [isPromised, promised, accepted] = answer.body as readonly PlainValue[];
			if (isPromised === true) reports.push(decodeAccepted(accepted, this.#participants.length));
			// Another member leads a higher ballot: the next own ballot is higher still.
			else if (isNumber(promised)) state.promise(promised);
		}
		return reports.length < this.#majority ? null : { number, reports };
	}

	#askAcceptors(name: string, body: PlainValue) {
		return this.#acceptors.map((acceptor) =>
			this.#ctx.call(acceptor, name, body, { timeoutUs: this.#config.timeoutUs }),
		);
	}
}

export const ballotTimer = "commit.ballotPause";

function isNumber(value: unknown): value is number {
	return Number.isSafeInteger(value) && (value as number) >= 0;
}

function itemsOf(body: PlainValue): readonly PlainValue[] {
	return Array.isArray(body) ? (body as readonly PlainValue[]) : [];
}
