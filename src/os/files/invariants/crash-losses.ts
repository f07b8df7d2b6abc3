/**
 * Blocks that vanished in a crash. Their loss shows only after the restart, when a later request may have replaced the
 * file. It is a violation if the file was still the current one at the crash. Pure.
 */
import type { Change, History } from "./history.ts";

interface Loss {
	readonly change: Change;
	/** Measured in facts. */
	readonly at: number;
	readonly violation: string;
}

export class CrashLosses {
	readonly #history: History;
	/** By block. */
	readonly #unproven = new Map<string, Loss>();

	constructor(history: History) {
		this.#history = history;
	}

	add(block: string, loss: Loss): void {
		this.#unproven.set(block, loss);
	}

	/**
	 * A loss is proven if every request that overlapped it was refused, or if the path still leads to the block.
	 * @param declared the blocks that a client or a steward has just reported as lost
	 */
	takeProven(declared: readonly string[]): string | null {
		for (const [block, { change, at, violation }] of this.#unproven) {
			const isStillNamed = declared.includes(block) && this.#history.isLastAcknowledged(change);
			if (!isStillNamed && !this.#history.counts(change, at)) continue;
			this.#unproven.delete(block);
			return violation;
		}
		return null;
	}
}
