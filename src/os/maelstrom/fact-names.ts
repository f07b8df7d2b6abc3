/** The history that the clients of Maelstrom's workloads publish. Invariants and statistics read it. */
import { factName } from "../../shared/fact.ts";

/** The body of a request without its `msg_id`, and without the map of a `topology` request. */
export type RequestBody = {
	readonly type: string;
	readonly echo?: string;
	readonly message?: number;
	readonly element?: number;
	readonly delta?: number;
	readonly key?: number;
	readonly value?: number;
	readonly from?: number;
	readonly to?: number;
};

/** `setup`: before the load. `final`: after the recovery. */
export type Phase = "setup" | "load" | "final";

/**
 * The validated content of a reply: a counter's value, a set's elements, or else canonical JSON. An element that is not
 * an integer is given as the start of its JSON. Null if the reply has no content.
 */
export type ReplyValue = null | number | string | readonly (number | string)[];

/**
 * `failed`: a definite error. `unknown`: a timeout or an indefinite error. `problem` completes a sentence about the
 * request.
 */
export type Outcome =
	| { readonly kind: "ok"; readonly value: ReplyValue }
	| { readonly kind: "failed" | "unknown" | "malformed"; readonly code: number | null; readonly problem: string };

/** `id` is unique for the client. */
export const requestInvoked = factName<{
	readonly id: number;
	readonly server: string;
	readonly phase: Phase;
	readonly request: RequestBody;
}>("maelstrom.invoked");

export const requestCompleted = factName<{ readonly id: number; readonly outcome: Outcome }>("maelstrom.completed");

/** The client begins its final requests. */
export const recoveryEnded = factName<null>("maelstrom.recovered");

export const historyFacts: readonly string[] = [requestInvoked, requestCompleted, recoveryEnded];
