/**
 * The X-ray query: finds every node that worked on a request, with the messages, CPU time and disk operations that it
 * spent. The log links only messages and spans to a trace, so other work in the same handler step is attributed to the
 * request too. The scan is bounded.
 */
import type { CallReply, CallRequest } from "../../contract/calls.ts";
import { offsetOf, offsetsOf, readUs } from "../../shared/events/event-record.ts";
import { atUsOf, idOf, kindOf, nodeOf } from "../session-store/log-location.ts";
import type { StoredEvent } from "../session-store/reader.ts";
import { readWord } from "./message-keys.ts";
import { type ScanContext, scanInSlices } from "./sliced-scan.ts";

type Xray = CallReply<"log.xray">;
type NodeWork = Xray["machines"][number];
type Counts = Omit<{ -readonly [Field in keyof NodeWork]: NodeWork[Field] }, "node" | "firstUs" | "lastUs">;

const sentOffsets = offsetsOf("messageSent");
const deliveredOffsets = offsetsOf("messageDelivered");
const spanStartedOffsets = offsetsOf("spanStarted");
const finishedSequenceOffset = offsetOf("spanFinished", "spanSequence");
const computeStartedOffset = offsetOf("computeFinished", "startedUs");
const scanEventsMax = 400_000;
/** Events scanned after the request has finished, because it may have later effects. */
const afterFinishEventsMax = 20_000;
const messagesMax = 100_000;

const zeroCounts = (): Counts => ({ received: 0, sent: 0, computeUs: 0, diskWrites: 0, diskSyncs: 0, diskReads: 0 });
/** Events that invoke a handler and so start a new step. */
const stepStartKinds: ReadonlySet<number> = new Set([
	idOf.messageDelivered,
	idOf.timerFired,
	idOf.computeFinished,
	idOf.diskSynced,
	idOf.diskRead,
]);

/** A node's work since its last handler invocation, and whether it belongs to the request. */
class Step {
	counts = zeroCounts();
	belongsToTrace = false;
	atUs = 0;
}

class XrayScan {
	readonly #request: { readonly traceNode: number; readonly traceSequence: number };
	/** Keys (sender and sequence number) of the request's messages. */
	readonly #messages = new Set<string>();
	readonly #spans = new Set<string>();
	readonly #steps = new Map<number, Step>();
	readonly #workByNode = new Map<number, Counts & { firstUs: number; lastUs: number }>();
	isFinished = false;

	constructor(request: { readonly traceNode: number; readonly traceSequence: number }) {
		this.#request = request;
	}

	apply(event: StoredEvent): void {
		const node = nodeOf(event);
		const kind = kindOf(event);
		if (node < 0) return;
		let step = this.#steps.get(node);
		if (step === undefined || stepStartKinds.has(kind)) {
			if (step !== undefined) this.#endStep(node, step);
			step = new Step();
			this.#steps.set(node, step);
		}
		step.atUs = atUsOf(event);
		this.#count(event, kind, node, step);
	}

	result(truncated: boolean): Xray {
		for (const [node, step] of this.#steps) this.#endStep(node, step);
		const machines = [...this.#workByNode]
			.map(([node, counts]) => ({ node, ...counts }))
			.sort((a, b) => a.firstUs - b.firstUs || a.node - b.node);
		return { machines, truncated };
	}

	#count(event: StoredEvent, kind: number, node: number, step: Step): void {
		const { counts } = step;
		switch (kind) {
			case idOf.messageSent:
				if (
					!this.#belongsToTrace(event, sentOffsets.traceNode, sentOffsets.traceSequence) ||
					this.#messages.size >= messagesMax
				)
					return;
				step.belongsToTrace = true;
				counts.sent++;
				this.#messages.add(`${node} ${readWord(event, sentOffsets.sequence)}`);
				return;
			case idOf.messageDelivered:
				if (
					!this.#messages.has(`${readWord(event, deliveredOffsets.from)} ${readWord(event, deliveredOffsets.sequence)}`)
				)
					return;
				step.belongsToTrace = true;
				counts.received++;
				return;
			case idOf.spanStarted:
				if (!this.#belongsToTrace(event, spanStartedOffsets.traceNode, spanStartedOffsets.traceSequence)) return;
				step.belongsToTrace = true;
				this.#spans.add(`${node} ${readWord(event, spanStartedOffsets.spanSequence)}`);
				return;
			case idOf.spanFinished: {
				const sequence = readWord(event, finishedSequenceOffset);
				if (!this.#spans.delete(`${node} ${sequence}`)) return;
				step.belongsToTrace = true;
				if (node === this.#request.traceNode && sequence === this.#request.traceSequence) this.isFinished = true;
				return;
			}
			case idOf.computeFinished:
				counts.computeUs += atUsOf(event) - readUs(event.words, event.start + computeStartedOffset);
				return;
			case idOf.diskWritten:
				counts.diskWrites++;
				return;
			case idOf.diskSynced:
				counts.diskSyncs++;
				return;
			case idOf.diskRead:
				counts.diskReads++;
				return;
		}
	}

	#belongsToTrace(event: StoredEvent, nodeOffset: number, sequenceOffset: number): boolean {
		return (
			readWord(event, nodeOffset) === this.#request.traceNode &&
			readWord(event, sequenceOffset) === this.#request.traceSequence
		);
	}

	#endStep(node: number, { belongsToTrace, counts, atUs }: Step): void {
		if (!belongsToTrace) return;
		const work = this.#workByNode.get(node) ?? { ...zeroCounts(), firstUs: atUs, lastUs: atUs };
		for (const field of Object.keys(counts) as (keyof Counts)[]) work[field] += counts[field];
		work.lastUs = atUs;
		this.#workByNode.set(node, work);
	}
}

/** @param request its `fromUs` must not be later than the start of the request */
export async function computeXray(
	context: ScanContext,
	request: Omit<CallRequest<"log.xray">, "runId">,
): Promise<Xray> {
	const scan = new XrayScan(request);
	let scannedCount = 0;
	let scannedAfterCount = 0;
	await scanInSlices(context, { fromUs: request.fromUs }, (event) => {
		if (
			++scannedCount > scanEventsMax ||
			atUsOf(event) > request.toUs ||
			(scan.isFinished && ++scannedAfterCount > afterFinishEventsMax)
		)
			return true;
		scan.apply(event);
		return false;
	});
	return scan.result(scannedCount > scanEventsMax);
}
