/**
 * Sends the requests of a Maelstrom workload for a judge, and publishes the same history as Maelstrom's clients, so
 * that their checkers apply. Unlike those clients, it uses values and message IDs that a program cannot predict.
 */
import type { NodeContext, Task } from "../../core/node-api.ts";
import { outcomeOf, requestSpan } from "../maelstrom/client.ts";
import { historyFacts, type RequestBody, requestCompleted, requestInvoked } from "../maelstrom/fact-names.ts";
import { isAnswer } from "../maelstrom/history.ts";
import { RpcClient, rpcNames } from "../maelstrom/rpc.ts";
import type { Workload } from "../maelstrom/workloads.ts";
import { drawMessageId, drawToken } from "./judging.ts";

/** A service that uses `WorkloadRequests` declares these names. */
export const workloadRequestNames: readonly string[] = [...rpcNames, ...historyFacts, requestSpan];

export class WorkloadRequests {
	readonly on: RpcClient["on"];
	readonly #ctx: NodeContext;
	readonly #workload: Workload;
	readonly #timeoutUs: number;
	readonly #rpc: RpcClient;
	readonly #values = new Set<number>();
	#lastId = 0;

	constructor(ctx: NodeContext, workload: Workload, timeoutUs: number) {
		this.#ctx = ctx;
		this.#workload = workload;
		this.#timeoutUs = timeoutUs;
		this.#rpc = new RpcClient(ctx, undefined, () => drawMessageId(ctx));
		this.on = this.#rpc.on;
	}

	/** A random value that no earlier request has had. */
	drawValue(): number {
		let value = drawToken(this.#ctx);
		while (this.#values.has(value)) value += drawToken(this.#ctx);
		this.#values.add(value);
		return value;
	}

	/** @returns whether the server did its job */
	*send(server: string, request: RequestBody): Task<boolean> {
		const ctx = this.#ctx;
		const id = ++this.#lastId;
		const span = ctx.startSpan(requestSpan);
		ctx.fact(requestInvoked, { id, server, phase: "load", request });
		const outcome = outcomeOf(
			this.#workload.replies,
			request,
			yield* this.#rpc.call(server, { ...request }, this.#timeoutUs),
		);
		ctx.fact(requestCompleted, { id, outcome });
		const isAnswered = isAnswer({ request, outcome });
		span.finish(isAnswered ? "ok" : "error", { type: request.type, server });
		return isAnswered;
	}
}
