/**
 * How a service's requests count in the drawing's flows. Without a rule, a call counts if it is part of a trace, and
 * any reply serves it. Pure.
 */
import { asMap, type PlainValue } from "../../encoding/plain-value.ts";

/** `redirected`: the sender should ask another node. That is a failure only if the sender's span then fails. */
export type ReplyVerdict = "served" | "error" | "redirected";

export interface RequestRule {
	/** @param body may be malformed, because it can come from a file */
	readonly judgeReply?: (body: PlainValue) => ReplyVerdict;
	/** It does the lab's work even outside a trace. */
	readonly countsUntraced?: boolean;
	/** One sender's calls can have different timeouts, so the log does not tell which of several has run out. */
	readonly hasMixedTimeouts?: boolean;
	/** Cancelling logs nothing. It is inferred when the sender ends the span, replies in it or starts a child. */
	readonly isCancellable?: boolean;
	/** Whether a call outside a trace is a health check, which has its own timeout. Only for a cancellable request. */
	readonly isProbe?: (body: PlainValue) => boolean;
}

/** By the name of the message. */
export type RequestRules = { readonly [name: string]: RequestRule };

/** For replies with a field `kind`. Any kind that is not listed is an error. */
export function judgedByKind(kinds: {
	readonly served: readonly string[];
	readonly redirected?: readonly string[];
}): RequestRule {
	return {
		judgeReply(body) {
			const { kind } = asMap(body);
			if (typeof kind !== "string") return "error";
			if (kinds.served.includes(kind)) return "served";
			return kinds.redirected?.includes(kind) ? "redirected" : "error";
		},
	};
}
