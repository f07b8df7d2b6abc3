/**
 * Makes each command take effect exactly once, even if it arrives twice or through two leaders. It stores the latest
 * answers to each client, before the state machine. This is part of the replicated state, so all servers decide the
 * same. Pure.
 *
 * @source thesis 6.3 (client sessions, with several commands of a client at a time)
 */
import type { PlainValue } from "../../shared/codec.ts";

/** A replicated service: it gets commands and returns answers, the same on every server. */
export interface StateMachine {
	apply(command: PlainValue): PlainValue;
	save(): PlainValue;
	restore(data: PlainValue): void;
}

export type SessionCommand =
	| { readonly kind: "open" }
	| {
			readonly kind: "run";
			readonly session: number;
			/** Number of the client's command, from 1. */
			readonly sequence: number;
			/** The client has received the answers to all commands up to this one. */
			readonly answered: number;
			readonly command: PlainValue;
	  };

export type SessionAnswer =
	| { readonly kind: "opened"; readonly session: number }
	| { readonly kind: "answer"; readonly value: PlainValue }
	/** The session is unknown: it was not used for too long. */
	| { readonly kind: "expired" };

interface Session {
	answered: number;
	readonly answers: Map<number, PlainValue>;
}

/**
 * Maximum number of sessions. The least recently used one is removed, the same on every server because the log decides.
 */
const sessionsMax = 1_000;

export class SessionMachine {
	readonly #machine: StateMachine;
	/** Least recently used first. */
	#sessions = new Map<number, Session>();

	constructor(machine: StateMachine) {
		this.#machine = machine;
	}

	get size(): number {
		return this.#sessions.size;
	}

	/** @param index of the entry in the log; it becomes the number of a session that the entry opens */
	apply(index: number, command: SessionCommand): SessionAnswer {
		if (command.kind === "open") {
			this.#use(index, { answered: 0, answers: new Map() });
			return { kind: "opened", session: index };
		}
		const session = this.#sessions.get(command.session);
		// An expired session is not opened again: its answers are gone, so a repeated command would run a second time.
		if (session === undefined) return { kind: "expired" };
		this.#use(command.session, session);
		// A leader can commit a command and crash before it answers. The client then repeats it, and running it again could
		// overwrite what another client has written in between.
		const known = session.answers.get(command.sequence);
		if (known !== undefined) return { kind: "answer", value: known };
		// The client has its answer: this is a late duplicate.
		if (command.sequence <= session.answered) return { kind: "answer", value: null };
		const value = this.#machine.apply(command.command);
		session.answers.set(command.sequence, value);
		session.answered = Math.max(session.answered, command.answered);
		for (const sequence of session.answers.keys()) if (sequence <= session.answered) session.answers.delete(sequence);
		return { kind: "answer", value };
	}

	save(): PlainValue {
		const sessions = [...this.#sessions].map(([id, { answered, answers }]) => [
			id,
			answered,
			[...answers].map(([sequence, value]) => [sequence, value]),
		]);
		return { machine: this.#machine.save(), sessions };
	}

	restore(data: PlainValue): void {
		const { machine, sessions } = data as {
			machine: PlainValue;
			sessions: readonly [number, number, readonly [number, PlainValue][]][];
		};
		this.#machine.restore(machine);
		this.#sessions = new Map(sessions.map(([id, answered, answers]) => [id, { answered, answers: new Map(answers) }]));
	}

	#use(id: number, session: Session): void {
		this.#sessions.delete(id);
		this.#sessions.set(id, session);
		if (this.#sessions.size <= sessionsMax) return;
		for (const oldest of this.#sessions.keys()) {
			this.#sessions.delete(oldest);
			break;
		}
	}
}
