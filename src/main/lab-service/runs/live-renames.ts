/**
 * Renames a session file while a live run records into it. During the move, readers release the file, queries wait, and
 * the file watch is suspended.
 */
import { QuorateError } from "../../../shared/errors.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import type { FileWatch } from "./file-watch.ts";
import type { LiveRun } from "./live-run.ts";

export interface LiveRenamesDependencies {
	/** Every reader that can have a session file open. */
	readonly readers: readonly ReaderClient[];
}

interface Move {
	readonly session: string;
	readonly path: string;
	readonly target: string;
	readonly live: LiveRun;
	readonly watch: FileWatch | undefined;
}

export class LiveRenames {
	readonly #dependencies: LiveRenamesDependencies;
	readonly #pendingMoves = new Map<string, Promise<unknown>>();

	constructor(dependencies: LiveRenamesDependencies) {
		this.#dependencies = dependencies;
	}

	isMoving(session: string): boolean {
		return this.#pendingMoves.has(session);
	}

	/**
	 * Waits until the session is not being moved.
	 * @param getSession called again after each wait, because the name has changed
	 */
	async settled(getSession: () => string): Promise<void> {
		for (
			let pendingMove = this.#pendingMoves.get(getSession());
			pendingMove !== undefined;
			pendingMove = this.#pendingMoves.get(getSession())
		)
			await pendingMove;
	}

	/**
	 * @param onMoved called after the move and before waiting queries resume
	 * @throws QuorateError if the move failed, `run-not-live` if the run ended first; the file then keeps its name
	 */
	async move({ session, path, target, live, watch }: Move, onMoved: () => void): Promise<void> {
		watch?.setPath(null);
		const movePromise = this.#withoutReaders(path, async () => {
			// The run can end while the readers finish their queries, and its thread would never reply.
			if (live.isOver) throw new QuorateError("run-not-live", "The run has ended");
			await live.moveFile(target);
		});
		this.#pendingMoves.set(
			session,
			movePromise.catch(() => {}),
		);
		try {
			await movePromise;
			onMoved();
			watch?.setPath(target);
		} catch (error) {
			watch?.setPath(path);
			throw error;
		} finally {
			this.#pendingMoves.delete(session);
		}
	}

	/** Runs `work` while no reader has the file open. */
	#withoutReaders(path: string, work: () => Promise<void>): Promise<void> {
		return this.#dependencies.readers.reduceRight(
			(inner, reader) => () => reader.withExclusiveAccess(path, inner),
			work,
		)();
	}
}
