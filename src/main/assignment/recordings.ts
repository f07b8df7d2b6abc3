/** The runs in one hand-in file. Opening a run checks all its events, so each is opened once. */
import { openSession, type Session } from "../session-store/reader.ts";

/** Further runs are opened for each use, so that a file cannot exhaust the file descriptors. */
const openMax = 16;

export class Recordings {
	readonly path: string;
	readonly count: number;
	readonly #sessions = new Map<number, Session>();

	/** @param first is closed by `close`, too */
	constructor(path: string, first: Session) {
		this.path = path;
		this.count = first.runCount;
		this.#sessions.set(first.run, first);
	}

	/** Of a damaged run, `read` gets the intact prefix. @throws QuorateError */
	use<Result>(run: number, read: (session: Session) => Result): Result {
		const session = this.#sessions.get(run) ?? openSession(this.path, { run, damaged: "prefix" });
		if (this.#sessions.size < openMax) this.#sessions.set(run, session);
		try {
			return read(session);
		} finally {
			if (!this.#sessions.has(run)) session.close();
		}
	}

	close(): void {
		for (const session of this.#sessions.values()) session.close();
	}
}
