/**
 * Simulated faults of drives, besides failures: bits change, and a drive is replaced by an empty one. They are
 * published as facts for the invariants; the programs must detect them by themselves.
 */
import type { NodeContext, Task } from "../../../core/node-api.ts";
import { copyHarmed } from "../fact-names.ts";
import type { StoredCopy } from "./block-drive.ts";
import type { BlockInventory } from "./block-inventory.ts";

export const rotTimer = "files.rot";

export class DriveFaults {
	readonly #ctx: NodeContext;
	readonly #inventory: BlockInventory;

	constructor(ctx: NodeContext, inventory: BlockInventory) {
		this.#ctx = ctx;
		this.#inventory = inventory;
	}

	/** Changes a bit from time to time. */
	*rotPeriodically(meanUs: number): Task {
		for (;;) {
			yield* this.#ctx.sleep(1 + this.#ctx.random.exponential(meanUs), rotTimer);
			yield* this.rot(1);
		}
	}

	/** @param only prefix of the affected parts. @returns the number of copies with a changed bit */
	*rot(count: number, only = ""): Task<number> {
		const candidates = this.#inventory.copies
			.filter(({ part }) => part.startsWith(only))
			.sort((a, b) => (a.part < b.part ? -1 : 1));
		const victims = only === "" ? this.#ctx.random.shuffle(candidates).slice(0, count) : candidates;
		let harmed = 0;
		for (const copy of victims) {
			this.#harm(copy);
			if (yield* this.#inventory.driveOf(copy).flipBit(copy, (below) => this.#ctx.random.below(below))) harmed++;
		}
		return harmed;
	}

	/** @returns false if there is no such drive */
	*scrap(drive: number): Task<boolean> {
		const target = this.#inventory.drives[drive];
		if (target === undefined) return false;
		// Published first: after a crash in between, the invariants could otherwise blame the system for the loss.
		for (const copy of this.#inventory.copies) if (copy.drive === drive) this.#harm(copy);
		yield* target.empty();
		return true;
	}

	#harm({ part, copy }: StoredCopy): void {
		this.#ctx.fact(copyHarmed, { key: part, copy });
	}
}
