/** The replicas that have let a client's read run out of time. Reads avoid each until it answers a probe. */
import type { NodeContext, Task } from "../../core/node-api.ts";
import { backoffTimer } from "../store/connection.ts";

const probePeriodUs = 1_000_000;

export class SilentReplicas {
	readonly #ctx: NodeContext;
	readonly #names = new Set<string>();

	constructor(ctx: NodeContext) {
		this.#ctx = ctx;
	}

	has(replica: string): boolean {
		return this.#names.has(replica);
	}

	/** @param probe repeats the read that failed, because a slow replica may still answer anything cheaper */
	add(replica: string, probe: () => Task<boolean>): void {
		if (this.#names.has(replica)) return;
		this.#names.add(replica);
		this.#ctx.spawn(this.#watch(replica, probe));
	}

	*#watch(replica: string, probe: () => Task<boolean>): Task {
		do yield* this.#ctx.sleep(probePeriodUs, backoffTimer);
		while (!(yield* probe()));
		this.#names.delete(replica);
	}
}
