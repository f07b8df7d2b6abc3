/**
 * What a node may have promised on a disk that was wiped. It takes no part in votes and quorums until the others have
 * reported up to which number (term, ballot, transaction) this can reach. For higher numbers it is a normal member; for
 * this one and lower ones it never takes part again.
 *
 * @source Liskov and Cowling, Viewstamped Replication Revisited (2012), section 4.3: a replica that has lost its state
 * takes no part until it knows a state at least as recent as the one it had when it failed
 */
import type { Drive, NodeContext, Task } from "../../../core/node-api.ts";

export class Forgotten {
	readonly #drive: Drive;
	readonly #path: string;
	#upTo = Number.POSITIVE_INFINITY;

	/** @param path file that stores the number; only needed on a disk that is not the first */
	constructor(ctx: NodeContext, path: string) {
		const [drive] = ctx.drives;
		if (drive === undefined) throw new Error(`${path}: this node has no drive`);
		this.#drive = drive;
		this.#path = path;
	}

	/**
	 * The highest number for which it may have made a promise that it lost. 0: nothing was lost. Infinity: not known yet.
	 */
	get upTo(): number {
		return this.#upTo;
	}

	/**
	 * @param ask asks the others; all nodes that may rely on a promise of this one must have answered. Null: not possible
	 * now.
	 * @param pause before the next try
	 */
	*findOut(ask: () => Task<number | null>, pause: () => Task): Task {
		const { generation } = this.#drive;
		if (generation === 1) {
			this.#upTo = 0;
			return;
		}
		const stored = yield* this.#drive.get(this.#path);
		const [knownGeneration, knownUpTo] = stored.ok ? (stored.value as readonly [number, number]) : [0, 0];
		if (knownGeneration === generation) {
			this.#upTo = knownUpTo;
			return;
		}
		for (let found = yield* ask(); ; found = yield* ask()) {
			if (found !== null) {
				// On disk first, because a second search could find a lower number.
				const written = yield* this.#drive.put(this.#path, [generation, found]);
				if (written.ok || written.error !== "full") {
					yield* this.#drive.sync();
					this.#upTo = found;
					return;
				}
			}
			yield* pause();
		}
	}
}
