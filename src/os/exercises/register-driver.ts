/** The single requests and repairs from which the register's judge builds its sequences. */
import type { NodeContext, Task } from "../../core/node-api.ts";
import type { RequestBody } from "../maelstrom/fact-names.ts";
import { workloads } from "../maelstrom/workloads.ts";
import { DrawnFaults } from "./drawn-faults.ts";
import { judgeTimer, ms, sleepBetween } from "./judging.ts";
import { answerTimeoutUs, recoveryUs } from "./register-invariants.ts";
import { WorkloadRequests } from "./workload-requests.ts";

/** After a long pause, the program must answer. It includes the boot of a restarted node. */
export const longPause = { minUs: recoveryUs + 150 * ms, maxUs: recoveryUs + 600 * ms };
export const shortPause = { minUs: 10 * ms, maxUs: 500 * ms };
const gapAfterRestart = { minUs: 20 * ms, maxUs: 50 * ms };
export const gapAfterRepair = { minUs: 2 * ms, maxUs: 50 * ms };
const retryGap = { minUs: 100 * ms, maxUs: 300 * ms };

export class RegisterDriver {
	readonly on: WorkloadRequests["on"];
	readonly faults: DrawnFaults;
	readonly #ctx: NodeContext;
	readonly #requests: WorkloadRequests;
	#fastestWriteUs = Number.POSITIVE_INFINITY;

	constructor(ctx: NodeContext) {
		this.#ctx = ctx;
		this.#requests = new WorkloadRequests(ctx, workloads["lin-kv"], answerTimeoutUs);
		this.faults = new DrawnFaults(ctx);
		this.on = this.#requests.on;
	}

	/** Infinity until a write has succeeded. */
	get fastestWriteUs(): number {
		return this.#fastestWriteUs;
	}

	/** @returns whether the server answered */
	*send(server: string, request: RequestBody): Task<boolean> {
		const askedUs = this.#ctx.monoUs();
		const isAnswered = yield* this.#requests.send(server, request);
		if (isAnswered && request.type === "write")
			this.#fastestWriteUs = Math.min(this.#fastestWriteUs, this.#ctx.monoUs() - askedUs);
		// The checker takes a reply and a request at the same time for concurrent, and would allow a stale answer.
		yield* this.#ctx.sleep(1, judgeTimer);
		return isAnswered;
	}

	/**
	 * Repeats a request until the program has had its time to recover.
	 * @returns whether the server answered
	 */
	*insist(server: string, drawRequest: () => RequestBody): Task<boolean> {
		const ctx = this.#ctx;
		const endUs = ctx.monoUs() + longPause.minUs;
		for (;;) {
			const isLast = ctx.monoUs() >= endUs;
			if (yield* this.send(server, drawRequest())) return true;
			if (isLast) return false;
			yield* sleepBetween(ctx, retryGap);
		}
	}

	/** Leaves the next request with the disks of the other nodes. */
	*restartWithout(node: string): Task {
		this.faults.isolate(node);
		this.faults.restartAll();
		yield* sleepBetween(this.#ctx, gapAfterRestart);
	}

	*repair(): Task {
		this.faults.repair();
		yield* sleepBetween(this.#ctx, gapAfterRepair);
	}

	drawWrite(key: number): RequestBody & { readonly value: number } {
		return { type: "write", key, value: this.#requests.drawValue() };
	}
}
