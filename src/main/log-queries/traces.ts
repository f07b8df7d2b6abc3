/** Lists request traces and reconstructs the spans and messages of one trace. Scans are bounded. */
import type { CallReply, CallRequest } from "../../shared/contract/calls.ts";
import type { Infer } from "../../shared/contract/schema.ts";
import type { arrowView, spanView, traceSummary } from "../../shared/contract/views.ts";
import { bodyOf, offsetOf, readUs } from "../../shared/event-record.ts";
import { dropReasons, spanStatuses } from "../../shared/event-schema.ts";
import { decodeOrNull } from "../../shared/projection/preview.ts";
import { atUsOf, idOf, kindOf, nodeOf } from "../session-store/log-location.ts";
import type { StoredEvent } from "../session-store/reader.ts";

type Span = Infer<typeof spanView>;
type Trace = Infer<typeof traceSummary>;
type Arrow = Infer<typeof arrowView>;

const started = {
	sequence: offsetOf("spanStarted", "spanSequence"),
	name: offsetOf("spanStarted", "name"),
	traceNode: offsetOf("spanStarted", "traceNode"),
	traceSequence: offsetOf("spanStarted", "traceSequence"),
	parentNode: offsetOf("spanStarted", "parentNode"),
	parentSequence: offsetOf("spanStarted", "parentSequence"),
};
const finished = {
	sequence: offsetOf("spanFinished", "spanSequence"),
	status: offsetOf("spanFinished", "status"),
	startedUs: offsetOf("spanFinished", "startedUs"),
};
const sent = {
	sequence: offsetOf("messageSent", "sequence"),
	to: offsetOf("messageSent", "to"),
	name: offsetOf("messageSent", "name"),
	inReplyTo: offsetOf("messageSent", "inReplyTo"),
	traceNode: offsetOf("messageSent", "traceNode"),
	traceSequence: offsetOf("messageSent", "traceSequence"),
};
const delivered = { from: offsetOf("messageDelivered", "from"), sequence: offsetOf("messageDelivered", "sequence") };
const dropped = { sequence: offsetOf("messageDropped", "sequence"), reason: offsetOf("messageDropped", "reason") };
const scanEventsMax = 1_000_000;
const spansMax = 2_000;
const messagesMax = 2_000;
/** Limit of traces tracked per query. */
const tracesMax = 20_000;
const word = ({ words, start }: StoredEvent, offset: number): number => words[start + offset] as number;
const keyOf = (node: number, sequence: number): string => `${node}:${sequence}`;
const statusOf = (event: StoredEvent): Span["status"] => spanStatuses[word(event, finished.status)] ?? "error";

type TraceOrder = CallRequest<"log.traces">["order"];
type TraceRequest = Pick<CallRequest<"log.traces">, "fromUs" | "toUs" | "order" | "limit">;

const byStart = (a: Trace, b: Trace): number => b.startedUs - a.startedUs || b.traceNode - a.traceNode || b.traceSequence - a.traceSequence;
/** Unfinished traces rank as slower than all finished ones. */
const durationUs = ({ startedUs, finishedUs }: Trace): number => (finishedUs < 0 ? Number.MAX_SAFE_INTEGER - startedUs : finishedUs - startedUs);
const byOrder: { readonly [order in TraceOrder]: (a: Trace, b: Trace) => number } = {
	latest: byStart,
	failed: byStart,
	slowest: (a, b) => durationUs(b) - durationUs(a) || byStart(a, b),
};

/** Collects the traces whose root span starts in the range. Expects the events from the start of the range. */
export class TraceFold {
	readonly #request: TraceRequest;
	readonly #traces = new Map<string, Trace>();
	/** Maps each open root span to its trace key. */
	readonly #roots = new Map<string, string>();
	#truncated = false;
	#scanned = 0;

	constructor(request: TraceRequest) {
		this.#request = request;
	}

	/** @returns true when the scan can stop */
	apply(event: StoredEvent): boolean {
		if (++this.#scanned > scanEventsMax) return true;
		const kind = kindOf(event);
		if (kind === idOf.spanStarted) this.#start(event);
		else if (kind === idOf.spanFinished) this.#finish(event);
		return atUsOf(event) > this.#request.toUs && this.#roots.size === 0;
	}

	result(): CallReply<"log.traces"> {
		const { order, limit } = this.#request;
		const matching = [...this.#traces.values()].filter(({ status }) => order !== "failed" || status === "error");
		return { traces: matching.sort(byOrder[order]).slice(0, limit), count: matching.length, truncated: this.#truncated };
	}

	#start(event: StoredEvent): void {
		const [traceNode, traceSequence] = [word(event, started.traceNode), word(event, started.traceSequence)];
		const key = keyOf(traceNode, traceSequence);
		const existing = this.#traces.get(key);
		if (existing !== undefined) {
			this.#traces.set(key, { ...existing, spans: existing.spans + 1 });
			return;
		}
		if (atUsOf(event) > this.#request.toUs || word(event, started.parentSequence) !== 0) return;
		if (this.#traces.size >= tracesMax) {
			this.#truncated = true;
			return;
		}
		this.#roots.set(keyOf(nodeOf(event), word(event, started.sequence)), key);
		const name = word(event, started.name);
		this.#traces.set(key, { traceNode, traceSequence, name, startedUs: atUsOf(event), finishedUs: -1, status: "open", spans: 1 });
	}

	#finish(event: StoredEvent): void {
		const root = keyOf(nodeOf(event), word(event, finished.sequence));
		const key = this.#roots.get(root);
		const trace = key === undefined ? undefined : this.#traces.get(key);
		if (key !== undefined && trace !== undefined) this.#traces.set(key, { ...trace, finishedUs: atUsOf(event), status: statusOf(event) });
		this.#roots.delete(root);
	}
}

/** Collects the spans of one trace, parents before children, and its messages. Expects the events from the start of the log. */
export class SpanFold {
	readonly #trace: { readonly traceNode: number; readonly traceSequence: number };
	readonly #spans = new Map<string, Span>();
	readonly #messages = new Map<string, Arrow>();
	#openSpanCount = 0;
	#scannedSinceMatch = 0;
	#truncated = false;

	constructor(trace: { readonly traceNode: number; readonly traceSequence: number }) {
		this.#trace = trace;
	}

	/** @returns true when the scan can stop */
	apply(event: StoredEvent): boolean {
		const kind = kindOf(event);
		if (kind === idOf.messageSent) this.#send(event);
		else if (kind === idOf.messageDelivered) this.#endMessage(event, `${word(event, delivered.from)}:${word(event, delivered.sequence)}`, "delivered");
		else if (kind === idOf.messageDropped) this.#endMessage(event, `${nodeOf(event)}:${word(event, dropped.sequence)}`, "lost");
		else if (kind === idOf.spanStarted && this.#belongsToTrace(event)) {
			if (this.#spans.size >= spansMax) {
				this.#truncated = true;
				return true;
			}
			this.#spans.set(keyOf(nodeOf(event), word(event, started.sequence)), openSpanOf(event));
			this.#openSpanCount++;
			this.#scannedSinceMatch = 0;
		} else if (kind === idOf.spanFinished && this.#openSpanCount > 0) this.#finish(event);
		// Even after all spans have ended, an in-flight message may continue the trace.
		return this.#spans.size > 0 && ++this.#scannedSinceMatch > scanEventsMax / 4;
	}

	result(): CallReply<"log.spans"> {
		return { spans: [...this.#spans.values()], messages: [...this.#messages.values()], truncated: this.#truncated };
	}

	#belongsToTrace(event: StoredEvent): boolean {
		return word(event, started.traceNode) === this.#trace.traceNode && word(event, started.traceSequence) === this.#trace.traceSequence;
	}

	#send(event: StoredEvent): void {
		if (word(event, sent.traceNode) !== this.#trace.traceNode || word(event, sent.traceSequence) !== this.#trace.traceSequence) return;
		if (this.#messages.size >= messagesMax) {
			this.#truncated = true;
			return;
		}
		const sequence = word(event, sent.sequence);
		this.#messages.set(keyOf(nodeOf(event), sequence), {
			from: nodeOf(event),
			to: word(event, sent.to),
			sequence,
			copy: 0,
			name: word(event, sent.name),
			isReply: word(event, sent.inReplyTo) !== 0,
			sentIndex: event.index,
			sentUs: atUsOf(event),
			endIndex: -1,
			endUs: -1,
			fate: "underWay",
			reason: null,
		});
		this.#scannedSinceMatch = 0;
	}

	/** The first delivered copy counts. A message is lost only if no copy is delivered. */
	#endMessage(event: StoredEvent, key: string, fate: "delivered" | "lost"): void {
		const message = this.#messages.get(key);
		if (message === undefined || message.fate === "delivered" || message.fate === fate) return;
		const reason = fate === "lost" ? (dropReasons[word(event, dropped.reason)] ?? null) : null;
		this.#messages.set(key, { ...message, endIndex: event.index, endUs: atUsOf(event), fate, reason });
		this.#scannedSinceMatch = 0;
	}

	#finish(event: StoredEvent): void {
		const key = keyOf(nodeOf(event), word(event, finished.sequence));
		const span = this.#spans.get(key);
		if (span === undefined) return;
		this.#spans.set(key, {
			...span,
			startedUs: readUs(event.words, event.start + finished.startedUs),
			finishedUs: atUsOf(event),
			finishIndex: event.index,
			status: statusOf(event),
			attributes: decodeOrNull(bodyOf(event.words, event.start)),
		});
		this.#openSpanCount--;
		this.#scannedSinceMatch = 0;
	}
}

function openSpanOf(event: StoredEvent): Span {
	return {
		node: nodeOf(event),
		sequence: word(event, started.sequence),
		parentNode: word(event, started.parentNode),
		parentSequence: word(event, started.parentSequence),
		name: word(event, started.name),
		startedUs: atUsOf(event),
		finishedUs: -1,
		status: "open",
		startIndex: event.index,
		finishIndex: -1,
		attributes: null,
	};
}
