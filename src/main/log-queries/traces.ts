/** Lists request traces and reconstructs the spans and messages of one trace. Scans are bounded. */

import type { CallReply, CallRequest } from "../../contract/calls.ts";
import type { spanView, traceSummary } from "../../contract/views.ts";
import type { Infer } from "../../shared/encoding/schema.ts";
import { bodyOf, offsetsOf, readUs } from "../../shared/events/event-record.ts";
import { spanStatuses } from "../../shared/events/event-schema.ts";
import { decidesFate, type MessageStep, readMessageStep } from "../../shared/events/message-pairing.ts";
import { decodeOrNull } from "../../shared/events/preview.ts";
import { atUsOf, idOf, kindOf, nodeOf } from "../session-store/log-location.ts";
import type { StoredEvent } from "../session-store/reader.ts";
import { readWord, sentMessageKey } from "./message-keys.ts";
import { type Arrow, toSentArrow } from "./messages.ts";
import { type ScanContext, scanInSlices } from "./sliced-scan.ts";

type Span = Infer<typeof spanView>;
type Trace = Infer<typeof traceSummary>;

const startedOffsets = offsetsOf("spanStarted");
const finishedOffsets = offsetsOf("spanFinished");
const sentOffsets = offsetsOf("messageSent");
const scanEventsMax = 1_000_000;
const spansMax = 2_000;
const messagesMax = 2_000;
/** Limit of traces tracked per query. */
const tracesMax = 20_000;
const checkpointEvents = 10_000;
const keyOf = (node: number, sequence: number): string => `${node}:${sequence}`;
const readSpanStatus = (event: StoredEvent): Span["status"] =>
	spanStatuses[readWord(event, finishedOffsets.status)] ?? "error";

type TraceOrder = CallRequest<"log.traces">["order"];
type TraceRequest = Pick<CallRequest<"log.traces">, "fromUs" | "toUs" | "order" | "limit" | "asOfUs">;
type SpanRequest = Omit<CallRequest<"log.spans">, "runId">;

const isAfter = (event: StoredEvent, asOfUs: number | undefined): boolean =>
	asOfUs !== undefined && atUsOf(event) > asOfUs;

const byLatestStart = (a: Trace, b: Trace): number =>
	b.startedUs - a.startedUs || b.traceNode - a.traceNode || b.traceSequence - a.traceSequence;
/** Unfinished traces rank as slower than all finished ones. */
const durationUs = ({ startedUs, finishedUs }: Trace): number =>
	finishedUs < 0 ? Number.MAX_SAFE_INTEGER - startedUs : finishedUs - startedUs;
const comparators: { readonly [order in TraceOrder]: (a: Trace, b: Trace) => number } = {
	latest: byLatestStart,
	failed: (a, b) => b.finishedUs - a.finishedUs || byLatestStart(a, b),
	slowest: (a, b) => durationUs(b) - durationUs(a) || byLatestStart(a, b),
};

/** Follows traces from the start of their root span to its end. The id of a trace is that of its root span. */
class OpenTraces {
	readonly #traces: Map<string, Trace>;

	constructor(traces: readonly Trace[]) {
		this.#traces = new Map(traces.map((trace) => [keyOf(trace.traceNode, trace.traceSequence), trace]));
	}

	get size(): number {
		return this.#traces.size;
	}

	get all(): readonly Trace[] {
		return [...this.#traces.values()];
	}

	/** @returns false if the span begins a trace for which there is no room */
	start(event: StoredEvent, admitsNew: boolean): boolean {
		const traceNode = readWord(event, startedOffsets.traceNode);
		const traceSequence = readWord(event, startedOffsets.traceSequence);
		const key = keyOf(traceNode, traceSequence);
		const existing = this.#traces.get(key);
		if (existing !== undefined) this.#traces.set(key, { ...existing, spans: existing.spans + 1 });
		if (!admitsNew || readWord(event, startedOffsets.parentSequence) !== 0) return true;
		if (this.#traces.size >= tracesMax) return false;
		const root = { traceNode, traceSequence, name: readWord(event, startedOffsets.name), startedUs: atUsOf(event) };
		this.#traces.set(key, { ...root, finishedUs: -1, status: "open", spans: 1 });
		return true;
	}

	/** @returns the traces that the event ends. Those of a node that crashes end without ever finishing. */
	end(event: StoredEvent): readonly Trace[] {
		const kind = kindOf(event);
		if (kind === idOf.nodeCrashed) {
			const abandoned = this.all.filter(({ traceNode }) => traceNode === nodeOf(event));
			for (const { traceNode, traceSequence } of abandoned) this.#traces.delete(keyOf(traceNode, traceSequence));
			return abandoned;
		}
		if (kind !== idOf.spanFinished) return [];
		const key = keyOf(nodeOf(event), readWord(event, finishedOffsets.spanSequence));
		const trace = this.#traces.get(key);
		this.#traces.delete(key);
		return trace === undefined ? [] : [{ ...trace, finishedUs: atUsOf(event), status: readSpanStatus(event) }];
	}
}

/** Collects the traces that are open at some time in the range: they end in it, or still wait at its end. */
export class TraceFold {
	readonly #request: TraceRequest;
	readonly #open: OpenTraces;
	readonly #ended: Trace[] = [];
	#truncated = false;
	#scannedCount = 0;

	/** @param open the traces that are open before the first event, which must not be later than the range's start */
	constructor(request: TraceRequest, open: readonly Trace[] = []) {
		this.#request = request;
		this.#open = new OpenTraces(open);
	}

	/** @returns true when the scan can stop */
	apply(event: StoredEvent): boolean {
		const { fromUs, toUs, asOfUs } = this.#request;
		const atUs = atUsOf(event);
		if (isAfter(event, asOfUs)) return true;
		if (atUs >= fromUs && (++this.#scannedCount > scanEventsMax || this.#ended.length >= tracesMax)) {
			this.#truncated = true;
			return true;
		}
		if (kindOf(event) === idOf.spanStarted && !this.#open.start(event, atUs <= toUs)) this.#truncated = true;
		const ended = this.#open.end(event);
		if (atUs >= fromUs) this.#ended.push(...ended);
		return atUs > toUs && this.#open.size === 0;
	}

	result(): CallReply<"log.traces"> {
		const { order, limit } = this.#request;
		const matching = [...this.#ended, ...this.#open.all].filter(
			({ status }) => order !== "failed" || status === "error",
		);
		return {
			traces: matching.sort(comparators[order]).slice(0, limit),
			count: matching.length,
			truncated: this.#truncated,
		};
	}
}

/** The traces that are open before an event. */
interface Checkpoint {
	readonly index: number;
	readonly atUs: number;
	readonly open: readonly Trace[];
}

/**
 * Answers `log.traces`. A request can wait for the whole run, so the log is read once for checkpoints of the open
 * traces, and a query scans only from the last one before its range.
 */
export class TraceIndex {
	readonly #checkpoints: Checkpoint[] = [];
	readonly #open = new OpenTraces([]);
	#nextIndex = 0;

	async query(context: ScanContext, request: TraceRequest): Promise<CallReply<"log.traces">> {
		await scanInSlices(context, { firstUnvisited: () => this.#nextIndex }, (event) => {
			if (atUsOf(event) >= request.fromUs) return true;
			this.#add(event);
			return false;
		});
		const checkpoint = this.#checkpoints.findLast(({ atUs }) => atUs < request.fromUs);
		const fold = new TraceFold(request, checkpoint?.open);
		await scanInSlices(context, { fromIndex: checkpoint?.index ?? 0 }, (event) => fold.apply(event));
		return fold.result();
	}

	#add(event: StoredEvent): void {
		if (event.index >= (this.#checkpoints.at(-1)?.index ?? 0) + checkpointEvents)
			this.#checkpoints.push({ index: event.index, atUs: atUsOf(event), open: this.#open.all });
		if (kindOf(event) === idOf.spanStarted) this.#open.start(event, true);
		else this.#open.end(event);
		this.#nextIndex = event.index + 1;
	}
}

/**
 * Collects the spans of one trace, parents before children, and its messages. Expects the events from the start of the
 * log.
 */
export class SpanFold {
	readonly #trace: SpanRequest;
	readonly #spans = new Map<string, Span>();
	readonly #messages = new Map<string, Arrow>();
	#openSpanCount = 0;
	#scannedSinceMatch = 0;
	#truncated = false;

	constructor(trace: SpanRequest) {
		this.#trace = trace;
	}

	/** @returns true when the scan can stop */
	apply(event: StoredEvent): boolean {
		if (isAfter(event, this.#trace.asOfUs)) return true;
		const kind = kindOf(event);
		const step = this.#messages.size === 0 ? undefined : readMessageStep(event);
		if (kind === idOf.messageSent) this.#onMessageSent(event);
		else if (step !== undefined) this.#endMessage(event, step);
		else if (kind === idOf.spanStarted && this.#belongsToTrace(event)) {
			if (this.#spans.size >= spansMax) {
				this.#truncated = true;
				return true;
			}
			this.#spans.set(keyOf(nodeOf(event), readWord(event, startedOffsets.spanSequence)), toOpenSpan(event));
			this.#openSpanCount++;
			this.#scannedSinceMatch = 0;
		} else if (kind === idOf.spanFinished && this.#openSpanCount > 0) this.#onSpanFinished(event);
		// Even after all spans have ended, an in-flight message may continue the trace.
		return this.#spans.size > 0 && ++this.#scannedSinceMatch > scanEventsMax / 4;
	}

	result(): CallReply<"log.spans"> {
		return { spans: [...this.#spans.values()], messages: [...this.#messages.values()], truncated: this.#truncated };
	}

	#belongsToTrace(event: StoredEvent): boolean {
		return (
			readWord(event, startedOffsets.traceNode) === this.#trace.traceNode &&
			readWord(event, startedOffsets.traceSequence) === this.#trace.traceSequence
		);
	}

	#onMessageSent(event: StoredEvent): void {
		if (
			readWord(event, sentOffsets.traceNode) !== this.#trace.traceNode ||
			readWord(event, sentOffsets.traceSequence) !== this.#trace.traceSequence
		)
			return;
		if (this.#messages.size >= messagesMax) {
			this.#truncated = true;
			return;
		}
		this.#messages.set(sentMessageKey(event), toSentArrow(event));
		this.#scannedSinceMatch = 0;
	}

	#endMessage(event: StoredEvent, step: MessageStep): void {
		const { key, kind, reason } = step;
		const message = this.#messages.get(key);
		if (message === undefined || !decidesFate(step, message.fate)) return;
		const fate = kind === "lost" ? "lost" : "delivered";
		this.#messages.set(key, { ...message, endIndex: event.index, endUs: atUsOf(event), fate, reason });
		this.#scannedSinceMatch = 0;
	}

	#onSpanFinished(event: StoredEvent): void {
		const key = keyOf(nodeOf(event), readWord(event, finishedOffsets.spanSequence));
		const span = this.#spans.get(key);
		if (span === undefined) return;
		this.#spans.set(key, {
			...span,
			startedUs: readUs(event.words, event.start + finishedOffsets.startedUs),
			finishedUs: atUsOf(event),
			finishIndex: event.index,
			status: readSpanStatus(event),
			attributes: decodeOrNull(bodyOf(event.words, event.start)),
		});
		this.#openSpanCount--;
		this.#scannedSinceMatch = 0;
	}
}

function toOpenSpan(event: StoredEvent): Span {
	return {
		node: nodeOf(event),
		sequence: readWord(event, startedOffsets.spanSequence),
		parentNode: readWord(event, startedOffsets.parentNode),
		parentSequence: readWord(event, startedOffsets.parentSequence),
		name: readWord(event, startedOffsets.name),
		startedUs: atUsOf(event),
		finishedUs: -1,
		status: "open",
		startIndex: event.index,
		finishIndex: -1,
		attributes: null,
	};
}
