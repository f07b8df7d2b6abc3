/**
 * A participant. It votes yes or no. After a yes vote it must wait for the decision, even across crashes. In doubt, it
 * asks the coordinator and the other participants.
 *
 * @source Gray, Notes on Data Base Operating Systems (1978), 5.8.3; Skeen, Nonblocking Commit Protocols (1981)
 */

import type { Message, NodeContext, Span, Task } from "../../core/node-api.ts";
import { required } from "../../shared/errors.ts";
import type { CommitConfig } from "./config.ts";
import { latestMessage, retryTimer, stateMessage } from "./coordinator.ts";
import { transactionDecided, transactionPrecommitted, transactionVoted } from "./fact-names.ts";
import type { CommitLog } from "./log.ts";
import type { PaxosCommit } from "./paxos.ts";
import { isDecided, type Outcome, type ParticipantState, terminate } from "./protocol.ts";

/** From the yes vote to the decision. During this time the data of the transaction is locked. */
export const inDoubtSpan = "commit.inDoubt";
/** Duration of the span, published at its end. */
export const inDoubtMeasure = "commit.inDoubtUs";

interface Doubt {
	readonly span: Span;
	readonly sinceUs: number;
}

export class Participant {
	readonly #ctx: NodeContext;
	readonly #config: CommitConfig;
	readonly #log: CommitLog;
	readonly #coordinator: string;
	readonly #otherParticipants: readonly string[];
	/** Null if another protocol is used. */
	readonly #paxos: PaxosCommit | null;
	readonly #doubts = new Map<number, Doubt>();
	readonly tally = { votedYes: 0, votedNo: 0, committed: 0, aborted: 0 };

	constructor(
		ctx: NodeContext,
		config: CommitConfig,
		log: CommitLog,
		names: readonly string[],
		paxos: PaxosCommit | null,
	) {
		this.#ctx = ctx;
		this.#config = config;
		this.#log = log;
		this.#paxos = paxos;
		const [coordinator, ...participants] = names;
		this.#coordinator = required(coordinator, "the coordinator");
		this.#otherParticipants = participants.filter((name) => name !== ctx.self.name);
	}

	get inDoubt(): readonly number[] {
		return [...this.#doubts.keys()];
	}

	/** After its disk was wiped, it takes part only in new transactions. The coordinator tells it their first number. */
	findFirstTransaction(): Task {
		const { timeoutUs } = this.#config;
		const ctx = this.#ctx;
		const coordinator = this.#coordinator;
		const ask = function* (): Task<number | null> {
			const answer = yield* ctx.call<number>(coordinator, latestMessage, null, { timeoutUs });
			return answer.ok && Number.isSafeInteger(answer.body) ? answer.body : null;
		};
		return this.#log.forgotten.findOut(ask, () => ctx.sleep(timeoutUs, retryTimer));
	}

	/** Continues from the log. It publishes its decisions again, because it may have crashed before the first time. */
	recover(): void {
		for (const transaction of this.#log.in("commit", "abort"))
			this.#publishDecision(transaction, this.#log.stateOf(transaction) as Outcome);
		for (const transaction of this.#log.in("prepared", "precommitted"))
			this.#enterDoubt(transaction, { wasDown: true });
	}

	prepare(message: Message<number>): void {
		const transaction = message.body;
		const known = this.#log.stateOf(transaction);
		// It may have voted on the lost disk, so it does not vote again.
		if (known === "unknown") return;
		if (known !== "none") {
			this.#sendVote(message, known !== "abort");
			return;
		}
		const yes = this.#ctx.random.chance(this.#config.yesRatio);
		this.tally[yes ? "votedYes" : "votedNo"]++;
		// Deliberate error: a message that is sent before the write does not wait for the disk.
		const isHasty = yes && this.#config.mistake === "unsynced-vote";
		if (isHasty) this.#castVote(message, yes);
		if (yes) this.#log.write(transaction, "prepared");
		else this.#recordOutcome(transaction, "abort");
		if (!isHasty) this.#castVote(message, yes);
		if (yes) this.#enterDoubt(transaction, { wasDown: false });
	}

	#castVote(message: Message<number>, yes: boolean): void {
		this.#publishVote(message.body, yes);
		this.#sendVote(message, yes);
	}

	/** The vote goes to the coordinator, or with Paxos to the acceptors. */
	#sendVote(message: Message<number>, yes: boolean): void {
		if (this.#paxos === null) this.#ctx.reply(message, yes);
		else this.#paxos.vote(message.body, yes ? "prepared" : "aborted");
	}

	#publishVote(transaction: number, yes: boolean): void {
		this.#ctx.fact(transactionVoted, { key: String(transaction), transaction, yes });
	}

	precommit(message: Message<number>): void {
		const transaction = message.body;
		if (this.#log.stateOf(transaction) === "prepared") {
			this.#log.write(transaction, "precommitted");
			this.#ctx.fact(transactionPrecommitted, { key: String(transaction), transaction });
		}
		this.#ctx.reply(message, null);
	}

	decide(message: Message<readonly [number, Outcome]>): void {
		const [transaction, outcome] = message.body;
		const known = this.#log.stateOf(transaction);
		// Without a record, its yes vote was lost because it was not on disk.
		if (known === "none") this.#recordOutcome(transaction, "abort");
		else if (!isDecided(known)) this.#recordOutcome(transaction, outcome);
		else if (known !== outcome)
			this.#ctx.log(`transaction ${transaction}: own state is ${known}, the decision is ${outcome}`, "error");
		this.#ctx.reply(message, null);
	}

	#recordOutcome(transaction: number, outcome: Outcome): void {
		if (isDecided(this.#log.stateOf(transaction))) return;
		this.#log.write(transaction, outcome);
		this.tally[outcome === "commit" ? "committed" : "aborted"]++;
		this.#publishDecision(transaction, outcome);
		const doubt = this.#doubts.get(transaction);
		if (doubt === undefined) return;
		this.#doubts.delete(transaction);
		doubt.span.finish("ok", { transaction, outcome });
		this.#ctx.measure(inDoubtMeasure, this.#ctx.monoUs() - doubt.sinceUs);
	}

	#publishDecision(transaction: number, outcome: Outcome): void {
		this.#ctx.fact(transactionDecided, { key: String(transaction), transaction, outcome });
	}

	// --- in doubt

	#enterDoubt(transaction: number, { wasDown }: { readonly wasDown: boolean }): void {
		this.#doubts.set(transaction, { span: this.#ctx.startSpan(inDoubtSpan), sinceUs: this.#ctx.monoUs() });
		this.#ctx.spawn(this.#resolve(transaction, wasDown));
	}

	*#resolve(transaction: number, wasDown: boolean): Task {
		const { timeoutUs } = this.#config;
		for (;;) {
			// Enough time for a transaction without faults, including the votes.
			yield* this.#ctx.sleep(3 * timeoutUs, retryTimer);
			if (!this.#doubts.has(transaction)) return;
			const askState = (name: string) =>
				this.#ctx.call<ParticipantState>(name, stateMessage, transaction, { timeoutUs });
			const coordinatorCall = askState(this.#coordinator);
			const participantCalls = this.#otherParticipants.map(askState);
			const coordinatorReply = yield* coordinatorCall;
			const states: ParticipantState[] = [];
			for (const call of participantCalls) {
				const answer = yield* call;
				if (answer.ok) states.push(answer.body);
			}
			if (!this.#doubts.has(transaction)) return;
			const known = this.#conclude({
				coordinatorState: coordinatorReply.ok ? coordinatorReply.body : null,
				states: [...states, this.#log.stateOf(transaction)],
				wasDown,
			});
			const outcome = known ?? (yield* this.#leadBallot(transaction));
			if (outcome === null) continue;
			this.#recordOutcome(transaction, outcome);
			return;
		}
	}

	/** With Paxos, a participant in doubt leads a ballot and so does not wait for other nodes. */
	*#leadBallot(transaction: number): Task<Outcome | null> {
		if (this.#paxos === null) return null;
		yield* this.#paxos.pause();
		return this.#doubts.has(transaction) ? yield* this.#paxos.lead(transaction) : null;
	}

	/**
	 * An available coordinator decides. Without it the participants decide, if they can. A participant that was down does
	 * not know what it missed, so it waits for one that has decided.
	 */
	#conclude({
		coordinatorState,
		states,
		wasDown,
	}: {
		readonly coordinatorState: ParticipantState | null;
		readonly states: readonly ParticipantState[];
		readonly wasDown: boolean;
	}): Outcome | null {
		if (coordinatorState !== null && isDecided(coordinatorState)) return coordinatorState;
		if (coordinatorState !== null || wasDown) return states.find(isDecided) ?? null;
		return terminate(this.#config.protocol, states);
	}

	/**
	 * Answers a participant in doubt. If this one has not voted yet, the answer counts as a no, and it must not vote yes
	 * later.
	 */
	answerState(message: Message<number>): void {
		if (this.#log.stateOf(message.body) === "none") this.#recordOutcome(message.body, "abort");
		this.#ctx.reply(message, this.#log.stateOf(message.body));
	}
}
