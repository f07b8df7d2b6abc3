/**
 * The current trace and span. The runtime propagates it through messages and suspensions, so that requests can be
 * traced without help from services.
 *
 * @source W3C Trace Context, with (node, sequence) instead of random ids
 */
export interface TraceContext {
	/** Trace id: node and sequence number of the root span. The node is -1 outside any trace. */
	readonly traceNode: number;
	readonly traceSequence: number;
	/** The innermost open span. */
	readonly spanNode: number;
	readonly spanSequence: number;
}

export const noTrace: TraceContext = { traceNode: -1, traceSequence: 0, spanNode: -1, spanSequence: 0 };
