/**
 * A member's log of transactions on its first drive, with one record per step. Memory and disk change together; answers
 * that follow from a record wait until it is synced (output commit). The log also knows which transactions were lost
 * with a wiped disk. The member takes no part in them, because it cannot know its votes.
 */
import type { NodeContext, PlainValue, Task } from "../../core/node-api.ts";
import { Forgotten } from "../common/journal/forgotten.ts";
import { Journal } from "../common/journal/journal.ts";
import { laterState, logFolder, type ParticipantState } from "./protocol.ts";

const states: readonly ParticipantState[] = ["none", "prepared", "precommitted", "commit", "abort"];

export class CommitLog {
	readonly #journal: Journal;
	readonly #states = new Map<number, ParticipantState>();
	/** By number of the transaction. */
	readonly forgotten: Forgotten;

	constructor(ctx: NodeContext) {
		this.#journal = new Journal(ctx, logFolder);
		this.forgotten = new Forgotten(ctx, "commit/forgotten");
	}

	/** Reads the records from before the last restart. */
	*load(): Task {
		for (const record of yield* this.#journal.load()) this.#read(record);
	}

	#read(record: PlainValue): void {
		if (!Array.isArray(record)) return;
		const [transaction, state] = record as unknown as readonly [number, ParticipantState];
		if (Number.isSafeInteger(transaction) && states.includes(state)) this.#advance(transaction, state);
	}

	#advance(transaction: number, state: ParticipantState): void {
		this.#states.set(transaction, laterState(this.stateOf(transaction), state));
	}

	stateOf(transaction: number): ParticipantState {
		return this.#states.get(transaction) ?? (transaction <= this.forgotten.upTo ? "unknown" : "none");
	}

	get latest(): number {
		return [...this.#states.keys()].reduce((latest, transaction) => Math.max(latest, transaction), 0);
	}

	/** Transactions in one of these states, lowest first. */
	in(...wanted: readonly ParticipantState[]): readonly number[] {
		return [...this.#states]
			.flatMap(([transaction, state]) => (wanted.includes(state) ? [transaction] : []))
			.sort((a, b) => a - b);
	}

	write(transaction: number, state: ParticipantState): void {
		this.#advance(transaction, state);
		this.#journal.append([transaction, state]);
	}

	/** Waits until everything is synced. Usually not needed, because messages wait for the sync anyway. */
	synced(): Task {
		return this.#journal.synced();
	}
}
