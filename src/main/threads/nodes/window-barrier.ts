/**
 * Shared-memory barrier between the kernel's thread, the node threads and the supervisor. Tracks the slots in a window,
 * the next one to wake, sleepers, and completion.
 *
 * A wake-up costs a system call and tens of microseconds, so the kernel wakes only about one node per core. Each node
 * that finishes wakes the next in the list, and the last one signals the kernel. Spurious wake-ups are harmless,
 * because every sleeper rechecks its condition.
 */
const cacheLineWords = 16;

/** The gate: incremented to signal the kernel, by the last node, a node blocked on a ring, or the supervisor. */
const gateWord = 0;
const kernelSleepsWord = cacheLineWords;
/** Total number of node completions over all windows; wraps around. */
const finishedWord = 2 * cacheLineWords;
/** Index in the list of the next slot to wake. */
const nextWord = 3 * cacheLineWords;
const countWord = 4 * cacheLineWords;
/** Value of `finishedWord` at which the current window is complete. */
const targetWord = 4 * cacheLineWords + 1;
const listWord = 5 * cacheLineWords;

/** Offsets within a slot. Each slot has its own cache line, to avoid false sharing. */
const wakeOffset = 0;
/** Number of threads asleep on the slot; briefly 2 while one replaces another. */
const sleepersOffset = 1;

export class WindowBarrier {
	readonly memory: SharedArrayBuffer;
	readonly slotCount: number;
	readonly #words: Int32Array;
	readonly #slotsWord: number;

	constructor(memory: SharedArrayBuffer, slotCount: number) {
		this.memory = memory;
		this.slotCount = slotCount;
		this.#words = new Int32Array(memory);
		this.#slotsWord = WindowBarrier.#slotsOffset(slotCount);
	}

	static create(slotCount: number): WindowBarrier {
		return new WindowBarrier(
			new SharedArrayBuffer((WindowBarrier.#slotsOffset(slotCount) + slotCount * cacheLineWords) * 4),
			slotCount,
		);
	}

	static #slotsOffset(slotCount: number): number {
		return listWord + Math.ceil(slotCount / cacheLineWords) * cacheLineWords;
	}

	// --- kernel side

	/**
	 * Prepares a window for these slots. Call before publishing any of their requests.
	 * @param firstCount number of slots that `wakeFirst` wakes
	 */
	prepareWindow(slots: readonly number[], firstCount: number): void {
		const words = this.#words;
		for (let index = 0; index < slots.length; index++) words[listWord + index] = slots[index] as number;
		words[countWord] = slots.length;
		Atomics.store(words, nextWord, firstCount);
		Atomics.add(words, targetWord, slots.length);
	}

	/**
	 * Starts the window; call after publishing all requests. A node that was still awake may already have finished and
	 * woken a slot whose request was not yet published, so those wake-ups are repeated.
	 */
	wakeFirst(): void {
		const words = this.#words;
		const wakeUpCount = Math.min(Atomics.load(words, nextWord), words[countWord] as number);
		for (let listIndex = 0; listIndex < wakeUpCount; listIndex++) this.wake(words[listWord + listIndex] as number);
	}

	/** The signal counter; read it before checking for work and pass it to `waitForSignal`. */
	get gate(): number {
		return Atomics.load(this.#words, gateWord);
	}

	/** Blocks until the gate differs from `seen`. Returns false on timeout. */
	waitForSignal(seen: number, spins: number, timeoutMs: number): boolean {
		const words = this.#words;
		for (let spin = 0; spin < spins; spin++) {
			if (Atomics.load(words, gateWord) !== seen) return true;
			spinHint();
		}
		Atomics.store(words, kernelSleepsWord, 1);
		if (Atomics.load(words, gateWord) === seen) Atomics.wait(words, gateWord, seen, timeoutMs);
		Atomics.store(words, kernelSleepsWord, 0);
		return Atomics.load(words, gateWord) !== seen;
	}

	// --- any thread

	signalKernel(): void {
		Atomics.add(this.#words, gateWord, 1);
		if (Atomics.load(this.#words, kernelSleepsWord) !== 0) Atomics.notify(this.#words, gateWord);
	}

	wake(slot: number): void {
		const word = this.#slotsWord + slot * cacheLineWords + wakeOffset;
		Atomics.add(this.#words, word, 1);
		if (Atomics.load(this.#words, word + sleepersOffset) !== 0) Atomics.notify(this.#words, word);
	}

	// --- node side

	/** Read before checking for work and pass to `sleep`, so that no wake-up is lost. */
	wakeCount(slot: number): number {
		return Atomics.load(this.#words, this.#slotsWord + slot * cacheLineWords + wakeOffset);
	}

	/**
	 * Sleeps until the slot's wake count differs from `seen`. Sleepers are counted instead of flagged, so that an exiting
	 * thread cannot hide its successor. A thread terminated while asleep stays counted, which only costs a `notify` per
	 * wake-up.
	 */
	sleep(slot: number, seen: number): void {
		const word = this.#slotsWord + slot * cacheLineWords + wakeOffset;
		Atomics.add(this.#words, word + sleepersOffset, 1);
		Atomics.wait(this.#words, word, seen);
		Atomics.sub(this.#words, word + sleepersOffset, 1);
	}

	/**
	 * Wakes the next node in the list. Call before completing the request: afterwards the kernel may write a new list,
	 * and claiming an index of that list would lose a wake-up.
	 */
	wakeNext(): void {
		const words = this.#words;
		const listIndex = Atomics.add(words, nextWord, 1);
		if (listIndex < (words[countWord] as number)) this.wake(words[listWord + listIndex] as number);
	}

	/**
	 * Counts a node as finished, and signals the kernel if it was the last. Safe to call late, because the counter is
	 * cumulative.
	 */
	finish(): void {
		const finished = Atomics.add(this.#words, finishedWord, 1) + 1;
		if (((finished - Atomics.load(this.#words, targetWord)) | 0) >= 0) this.signalKernel();
	}
}

/** Spin-wait hint, if the engine supports `Atomics.pause`. */
const spinHint: () => void = (Atomics as { pause?: () => void }).pause ?? (() => undefined);
