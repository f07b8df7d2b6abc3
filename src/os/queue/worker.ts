/**
 * A consumer of a queue, which works on one message at a time. The message takes effect halfway through the work, as a
 * count in the database. So a crash in the first half loses a message that is already acknowledged, and a crash in the
 * second half repeats one that is not.
 *
 * An idempotent worker tests for an earlier effect and saves its own in one transaction.
 */
import type { NodeContext, Service, Task } from "../../core/node-api.ts";
import type { FactValue } from "../../shared/fact.ts";
import { Upstream } from "../common/http/upstream.ts";
import { primaryReads } from "../database/connection.ts";
import { StoreClient } from "../database/store-client.ts";
import type { WorkerConfig } from "./config.ts";
import {
	type Acknowledgement,
	type AcknowledgeReply,
	acknowledgeMessage,
	type Delivery,
	receiveMessage,
} from "./contract.ts";
import { effectCounted, effectKey, workerService, workerStepped } from "./fact-names.ts";

/** The work on one delivery. */
export const processSpan = "queue.process";

type Progress = FactValue<typeof workerStepped>;

const triesPerRequest = 3;
/** Number of the latest messages with one effect that the fact table keeps. */
const effectSlots = 16;

export class Worker {
	readonly #ctx: NodeContext;
	readonly #config: WorkerConfig;
	readonly #store: StoreClient;
	readonly #upstreams: readonly Upstream[];
	#progress: Progress | null = null;

	constructor(ctx: NodeContext, config: WorkerConfig) {
		const { timeoutUs, calls = [] } = config;
		const tryTimeoutUs = Math.ceil(timeoutUs / triesPerRequest);
		this.#ctx = ctx;
		this.#config = config;
		this.#store = new StoreClient(ctx, { tryTimeoutUs, patienceUs: timeoutUs, database: primaryReads });
		this.#upstreams = calls.map((pattern) => new Upstream(ctx, workerService, pattern));
	}

	service(): Service {
		return { boot: () => this.#run(), inspect: () => ({ last: this.#progress }) };
	}

	*#run(): Task {
		const { queue, timeoutUs } = this.#config;
		const request = { waitUs: Math.floor(timeoutUs / 2) };
		for (;;) {
			const result = yield* this.#ctx.call<Delivery | null>(queue, receiveMessage, request, { timeoutUs });
			if (!result.ok || result.body === null) continue;
			const { id, number, deliveries } = result.body;
			const span = this.#ctx.startSpan(processSpan);
			const message = { id, number, deliveries, queue };
			this.#progress = { ...message, step: "received", isAcknowledged: false, times: null, failure: null };
			this.#report({});
			const failure = yield* this.#process(result.body);
			this.#report({ step: failure === null ? "finished" : "failed", failure });
			span.finish(failure === null ? "ok" : "error", { number, failure });
		}
	}

	#report(change: Partial<Progress>): void {
		this.#progress = { ...(this.#progress as Progress), ...change };
		this.#ctx.fact(workerStepped, this.#progress);
		this.#publishEffect(this.#progress);
	}

	#publishEffect({ queue, id, number, step, times, isAcknowledged }: Progress): void {
		const message = { queue, id, number };
		if (times === null) {
			const key = `unsent ${id}`;
			if (isAcknowledged && step === "working") this.#ctx.fact(effectCounted, { key, ...message, times: 0 });
			if (isAcknowledged && step === "saving") this.#ctx.fact(effectCounted, { key, gone: true });
		} else if (step !== "finished") {
			this.#ctx.fact(effectCounted, { key: times === 1 ? `${number % effectSlots}` : id, ...message, times });
		}
	}

	*#process(delivery: Delivery): Task<Progress["failure"]> {
		const { acknowledge, workUs, timeoutUs } = this.#config;
		const halfUs = Math.floor(workUs / 2);
		// Without the queue's confirmation, another worker may get the message too.
		if (acknowledge === "before" && !(yield* this.#acknowledge(delivery))) return "acknowledgement";
		this.#report({ step: "working", isAcknowledged: acknowledge === "before" });
		yield* this.#ctx.compute(halfUs);
		if (delivery.isPoison) return "poison";
		for (const upstream of this.#upstreams)
			if ((yield* upstream.send({ visitor: delivery.number, path: "/" }, timeoutUs)) !== "ok") return "call";
		this.#report({ step: "saving" });
		if (!(yield* this.#saveEffect(delivery.id))) return "database";
		yield* this.#ctx.compute(workUs - halfUs);
		if (acknowledge === "after" && (yield* this.#acknowledge(delivery)))
			this.#progress = { ...(this.#progress as Progress), isAcknowledged: true };
		return null;
	}

	*#acknowledge({ slot, id, number }: Delivery): Task<boolean> {
		const { queue, timeoutUs } = this.#config;
		const request: Acknowledgement = { slot, id, number };
		const result = yield* this.#ctx.call<AcknowledgeReply>(queue, acknowledgeMessage, request, { timeoutUs });
		return result.ok && result.body.hasRemoved;
	}

	/** @returns false if the database did not answer */
	*#saveEffect(id: string): Task<boolean> {
		const key = effectKey(id);
		let times = 0;
		while (times === 0 || !this.#config.idempotent) {
			const result = yield* this.#store.transact({
				when: [times === 0 ? { key, is: "absent" } : { key, is: "value", value: times }],
				run: [{ do: "put", key, value: times + 1 }],
				otherwise: [{ do: "get", key }],
			});
			if (!result.ok) return false;
			if (result.value.held) {
				this.#report({ step: "saved", times: times + 1 });
				return true;
			}
			times = Number(result.value.results[0]?.[0]?.value ?? 0);
		}
		this.#report({ step: "skipped", times });
		return true;
	}
}
