/**
 * The spare drives of a node. Some time after a drive failed, an empty spare replaces it. Spares are the last drives of
 * the node; a mark on each one says whether it is in service. The coordinator learns of it with the next heartbeat.
 */

import type { Drive, NodeContext, Task } from "../../core/node-api.ts";
import { required } from "../../shared/errors.ts";
import type { DriveNodeConfig } from "./config.ts";
import { timers } from "./protocol.ts";

/** File on a spare that is in service. */
const fittedMark = "fitted";

export class SpareDrives {
	readonly #ctx: NodeContext;
	readonly #replaceAfterUs: number;
	readonly #driveCount: number;
	#replacing = 0;
	readonly #fitting = new Set<number>();

	constructor(ctx: NodeContext, { spares, replaceAfterUs }: DriveNodeConfig) {
		this.#ctx = ctx;
		this.#replaceAfterUs = replaceAfterUs;
		this.#driveCount = Math.max(0, ctx.drives.length - spares);
	}

	/** Number of spare drives at the start. */
	get spares(): number {
		return this.#ctx.drives.length - this.#driveCount;
	}

	/** Number of failed drives whose replacement has been ordered. */
	get replacing(): number {
		return this.#replacing;
	}

	/** Spares in service. A failed one has no mark any more. */
	fitted(): number[] {
		return this.#living().filter((drive) => this.#isFitted(drive));
	}

	/** Orders a replacement for each failed drive, while there are spares. It is done some time later. */
	orderReplacements(): void {
		const living = this.#living();
		const fitted = living.filter((drive) => this.#isFitted(drive)).length;
		let serving = fitted;
		for (let drive = 0; drive < this.#driveCount; drive++) if (!this.#drive(drive).isDead) serving++;
		const wanted = Math.min(this.#driveCount - serving, living.length - fitted) - this.#replacing;
		for (let i = 0; i < wanted; i++) {
			this.#replacing++;
			this.#ctx.after(this.#replaceAfterUs, timers.replace, () => this.#replace());
		}
	}

	/** Uses the first working spare that is not being used already. */
	*#replace(): Task {
		const spare = this.#living().find((drive) => !this.#isFitted(drive) && !this.#fitting.has(drive));
		if (spare !== undefined) {
			this.#fitting.add(spare);
			yield* this.#drive(spare).put(fittedMark, true);
			yield* this.#drive(spare).sync();
			this.#fitting.delete(spare);
		}
		// Not earlier: without the mark, the failed drive still counts as not replaced.
		this.#replacing--;
	}

	/** Spares that have not failed, used or not. */
	#living(): number[] {
		const living: number[] = [];
		for (let drive = this.#driveCount; drive < this.#ctx.drives.length; drive++)
			if (!this.#drive(drive).isDead) living.push(drive);
		return living;
	}

	#isFitted(drive: number): boolean {
		return this.#drive(drive).list(fittedMark).length > 0;
	}

	#drive(index: number): Drive {
		return required(this.#ctx.drives[index], "a drive of this node");
	}
}
