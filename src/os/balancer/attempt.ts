/**
 * One try of one request at one server. It ends with an answer, with a timeout, or because the server is now considered
 * down. In the last case the request goes to another server at once, without waiting for the timeout.
 */
import type { Call, CallResult, NodeContext, PlainValue } from "../../core/node-api.ts";
import { type HttpResponse, isHttpResponse, requestMessage } from "../common/http/contract.ts";
import type { Backend } from "./backend.ts";
import { OpenTry } from "./open-tries.ts";

export type Outcome =
	{ readonly kind: "answered"; readonly response: HttpResponse } | { readonly kind: "timeout" | "down" };

const timedOut: Outcome = { kind: "timeout" };
const wentDown: Outcome = { kind: "down" };

export class Attempt extends OpenTry {
	/** Wait for this call immediately and only once, then pass the result to `conclude`. */
	readonly call: Call<HttpResponse>;
	readonly #backend: Backend;

	/** Sends the request and registers it at the backend. */
	constructor(ctx: NodeContext, backend: Backend, request: PlainValue, options: { readonly timeoutUs: number }) {
		super();
		this.#backend = backend;
		backend.tries.add(this);
		backend.tally.sent++;
		this.call = ctx.call<HttpResponse>(backend.name, requestMessage, request, options);
	}

	/** The server is down. A late answer is ignored. */
	abandon(): void {
		this.#backend.tries.remove(this);
		this.call.cancel();
	}

	/** The outcome of the call. */
	conclude(result: CallResult<HttpResponse>): Outcome {
		this.#backend.tries.remove(this);
		const { tally } = this.#backend;
		if (result.ok && isHttpResponse(result.body)) {
			tally.answered++;
			return { kind: "answered", response: result.body };
		}
		if (!result.ok && result.error === "cancelled") {
			tally.abandoned++;
			return wentDown;
		}
		tally.timedOut++;
		return timedOut;
	}
}
