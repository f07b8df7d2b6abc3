/**
 * Cache of the recorded simulation runs in one hand-in (a student's submitted file). Opening a run as a `Session`
 * verifies all its events, so each run is opened only once.
 */
import { openSession, type Session } from "../../session-store/reader.ts";

/**
 * Limit on cached sessions. Other runs are reopened on each use, so that a file cannot exhaust the file descriptors.
 */
const openSessionsMax = 16;

export class Recordings {
	readonly path: string;
	readonly count: number;
	readonly #sessions = new Map<number, Session>();

	/** @param firstSession the file's already open session; `close` closes it too */
	constructor(path: string, firstSession: Session) {
		this.path = path;
		this.count = firstSession.runCount;
		this.#sessions.set(firstSession.run, firstSession);
	}

	/** Calls `read` with the run's session, or with its intact prefix if it is damaged. @throws QuorateError */
	use<Result>(run: number, read: (session: Session) => Result): Result {
		const session = this.#sessions.get(run) ?? openSession(this.path, { run, damaged: "prefix" });
		if (this.#sessions.size < openSessionsMax) this.#sessions.set(run, session);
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
