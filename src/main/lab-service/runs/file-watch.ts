/**
 * Detects that a run's session file was moved, deleted or replaced externally, in which case recording continues into a
 * file that the user cannot find. Polls the inode asynchronously.
 */
import { stat } from "node:fs/promises";

const pollIntervalMs = 2_000;

async function fileIdentity(path: string): Promise<string | null> {
	try {
		const { dev, ino } = await stat(path, { bigint: true });
		return `${dev}:${ino}`;
	} catch (error) {
		if ((error as NodeJS.ErrnoException).code === "ENOENT") return null;
		throw error;
	}
}

export class FileWatch {
	/** Null while Quorate itself is moving the file, and after `close`. */
	#path: string | null;
	readonly #onGone: () => void;
	readonly #timer: NodeJS.Timeout;
	#identity: string | null = null;
	#isPolling = false;
	#isGone = false;

	/** @param onGone called once per disappearance; a file that comes back is watched again */
	constructor(path: string, onGone: () => void) {
		this.#path = path;
		this.#onGone = onGone;
		this.#timer = setInterval(() => this.#poll(), pollIntervalMs).unref();
		this.#poll();
	}

	close(): void {
		clearInterval(this.#timer);
		this.#path = null;
	}

	#poll(): void {
		const path = this.#path;
		if (path === null || this.#isPolling) return;
		this.#isPolling = true;
		fileIdentity(path)
			.then((identity) => (path === this.#path ? this.#compareIdentity(identity) : undefined))
			.catch(() => {}) // a transient stat error does not mean that the file is gone
			.finally(() => {
				this.#isPolling = false;
			});
	}

	/** Switches to a new path; null suspends the watch during a move. */
	setPath(path: string | null): void {
		this.#path = path;
	}

	#compareIdentity(identity: string | null): void {
		this.#identity ??= identity;
		const isGone = identity === null || identity !== this.#identity;
		if (isGone && !this.#isGone) this.#onGone();
		this.#isGone = isGone;
	}
}
