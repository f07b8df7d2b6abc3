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

	add(one: OpenTry): void {
		one.isOpen = true;
		one.older = this.#newest;
		if (this.#newest === null) this.#oldest = one;
		else this.#newest.newer = one;
		this.#newest = one;
		this.size++;
	}

	/** Has no effect if the try was already removed. */
	remove(one: OpenTry): void {
		if (!one.isOpen) return;
		const { older, newer } = one;
		if (older === null) this.#oldest = newer;
		else older.newer = newer;
		if (newer === null) this.#newest = older;
		else newer.older = older;
		one.isOpen = false;
		one.older = null;
		one.newer = null;
		this.size--;
	}

	/** Each try removes itself. */
	abandonAll(): void {
		while (this.#oldest !== null) this.#oldest.abandon();
	}
}
