/**
 * The tries that wait for one server, oldest first, as a linked list. For a million requests this is several times
 * faster than a set. Pure.
 */

/** A try that can be cancelled. `OpenTries` sets its neighbours. */
export abstract class OpenTry {
	isOpen = false;
	older: OpenTry | null = null;
	newer: OpenTry | null = null;

	abstract abandon(): void;
}

export class OpenTries {
	size = 0;
	#oldest: OpenTry | null = null;
	#newest: OpenTry | null = null;

	add(openTry: OpenTry): void {
		openTry.isOpen = true;
		openTry.older = this.#newest;
		if (this.#newest === null) this.#oldest = openTry;
		else this.#newest.newer = openTry;
		this.#newest = openTry;
		this.size++;
	}

	/** Has no effect if the try was already removed. */
	remove(openTry: OpenTry): void {
		if (!openTry.isOpen) return;
		const { older, newer } = openTry;
		if (older === null) this.#oldest = newer;
		else older.newer = newer;
		if (newer === null) this.#newest = older;
		else newer.older = older;
		openTry.isOpen = false;
		openTry.older = null;
		openTry.newer = null;
		this.size--;
	}

	/** Each try removes itself. */
	abandonAll(): void {
		while (this.#oldest !== null) this.#oldest.abandon();
	}
}
