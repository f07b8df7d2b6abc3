/**
 * Encodes a node's events directly in the log's record format, with one method per event kind. Runs on the node's
 * thread.
 */

import { encodeTransient, type PlainValue } from "../../shared/codec.ts";
import type { ByteRange } from "../../shared/encoding/byte-range.ts";
import { layoutOf, offsetOf, offsetsOf, RecordBuffer, writeUs } from "../../shared/events/event-record.ts";
import { diskFailures, diskOperations, logLevels } from "../../shared/events/event-schema.ts";
import type { Delivery } from "../executor.ts";
import type { CpuWork } from "./cpu.ts";
import type { DriveRecord } from "./drive.ts";
import type { TraceContext } from "./trace.ts";

const sentLayout = layoutOf("messageSent");
const sentOffsets = offsetsOf("messageSent");
const deliveredLayout = layoutOf("messageDelivered");
const deliveredOffsets = offsetsOf("messageDelivered");
const timerFiredLayout = layoutOf("timerFired");
const timerOffsets = offsetsOf("timerFired");
const computedLayout = layoutOf("computeFinished");
const computedOffsets = offsetsOf("computeFinished");
const writtenLayout = layoutOf("diskWritten");
const writtenOffsets = offsetsOf("diskWritten");
const syncedLayout = layoutOf("diskSynced");
const syncedOffsets = offsetsOf("diskSynced");
const readLayout = layoutOf("diskRead");
const readOffsets = offsetsOf("diskRead");
const failedLayout = layoutOf("diskFailed");
const failedOffsets = offsetsOf("diskFailed");
const spanStartedLayout = layoutOf("spanStarted");
const spanStartedOffsets = offsetsOf("spanStarted");
const spanFinishedLayout = layoutOf("spanFinished");
const spanFinishedOffsets = offsetsOf("spanFinished");
const logLineLayout = layoutOf("logLine");
const logLevelOffset = offsetOf("logLine", "level");
const measuredLayout = layoutOf("measured");
const measuredOffsets = offsetsOf("measured");
const factStatedLayout = layoutOf("factStated");
const factNameOffset = offsetOf("factStated", "name");
const answeredLayout = layoutOf("answered");
const answeredOffset = offsetOf("answered", "askSequence");

/** The header of an outgoing message. */
export interface OutgoingMessage {
	readonly sequence: number;
	readonly to: number;
	readonly nameIndex: number;
	readonly expectsReply: boolean;
	readonly inReplyTo: number;
	readonly trace: TraceContext;
}

export class NodeRecorder {
	readonly out = new RecordBuffer();
	readonly #node: number;
	/** Set by the runtime before every handler. */
	nowUs = 0;
	/** @source Lamport, Time, Clocks, and the Ordering of Events (CACM 1978), rules IR1 and IR2 */
	lamport: number;

	constructor(node: number, lamport: number) {
		this.#node = node;
		this.lamport = lamport;
	}

	sent(message: OutgoingMessage, body: ByteRange): void {
		const start = this.out.begin(sentLayout, this.nowUs, this.#node, ++this.lamport, body);
		const words = this.out.words;
		words[start + sentOffsets.sequence] = message.sequence;
		words[start + sentOffsets.to] = message.to;
		words[start + sentOffsets.name] = message.nameIndex;
		words[start + sentOffsets.expects] = message.expectsReply ? 1 : 0;
		words[start + sentOffsets.inReplyTo] = message.inReplyTo;
		words[start + sentOffsets.traceNode] = message.trace.traceNode;
		words[start + sentOffsets.traceSequence] = message.trace.traceSequence;
		words[start + sentOffsets.spanNode] = message.trace.spanNode;
		words[start + sentOffsets.spanSequence] = message.trace.spanSequence;
	}

	delivered(delivery: Delivery): void {
		if (delivery.lamport > this.lamport) this.lamport = delivery.lamport;
		const start = this.out.begin(deliveredLayout, this.nowUs, this.#node, ++this.lamport);
		const words = this.out.words;
		words[start + deliveredOffsets.from] = delivery.from;
		words[start + deliveredOffsets.sequence] = delivery.sequence;
		words[start + deliveredOffsets.copy] = delivery.copy;
		words[start + deliveredOffsets.name] = delivery.name;
		words[start + deliveredOffsets.inReplyTo] = delivery.inReplyTo;
		writeUs(words, start + deliveredOffsets.sentUs, delivery.sentUs);
	}

	timerFired(nameIndex: number, timerSequence: number): void {
		const start = this.#begin(timerFiredLayout);
		this.out.words[start + timerOffsets.name] = nameIndex;
		this.out.words[start + timerOffsets.timerSequence] = timerSequence;
	}

	computeFinished(work: CpuWork): void {
		const start = this.#begin(computedLayout);
		writeUs(this.out.words, start + computedOffsets.askedUs, work.submittedUs);
		writeUs(this.out.words, start + computedOffsets.startedUs, work.startedUs);
	}

	disk(drive: number, record: DriveRecord): void {
		switch (record.kind) {
			case "written": {
				const start = this.#begin(writtenLayout, [record.path, record.record]);
				this.out.words[start + writtenOffsets.drive] = drive;
				this.out.words[start + writtenOffsets.diskSequence] = record.diskSequence;
				this.out.words[start + writtenOffsets.operation] = diskOperations.indexOf(record.operation);
				return;
			}
			case "synced": {
				const start = this.#begin(syncedLayout);
				this.out.words[start + syncedOffsets.drive] = drive;
				this.out.words[start + syncedOffsets.diskSequence] = record.diskSequence;
				return;
			}
			case "read": {
				const start = this.#begin(readLayout, record.path);
				this.out.words[start + readOffsets.drive] = drive;
				this.out.words[start + readOffsets.diskSequence] = record.diskSequence;
				this.out.words[start + readOffsets.bytes] = record.bytes;
				return;
			}
			case "failed": {
				const start = this.#begin(failedLayout, record.path);
				this.out.words[start + failedOffsets.drive] = drive;
				this.out.words[start + failedOffsets.diskSequence] = record.diskSequence;
				this.out.words[start + failedOffsets.reason] = diskFailures.indexOf(record.reason);
				return;
			}
		}
	}

	spanStarted(span: {
		readonly sequence: number;
		readonly nameIndex: number;
		readonly trace: TraceContext;
		readonly parent: TraceContext;
	}): void {
		const start = this.#begin(spanStartedLayout);
		const words = this.out.words;
		words[start + spanStartedOffsets.spanSequence] = span.sequence;
		words[start + spanStartedOffsets.name] = span.nameIndex;
		words[start + spanStartedOffsets.traceNode] = span.trace.traceNode;
		words[start + spanStartedOffsets.traceSequence] = span.trace.traceSequence;
		words[start + spanStartedOffsets.parentNode] = span.parent.spanNode;
		words[start + spanStartedOffsets.parentSequence] = span.parent.spanSequence;
	}

	spanFinished(span: {
		readonly sequence: number;
		readonly nameIndex: number;
		readonly ok: boolean;
		readonly startedUs: number;
		readonly attributes: PlainValue;
	}): void {
		const start = this.#begin(spanFinishedLayout, span.attributes);
		const words = this.out.words;
		words[start + spanFinishedOffsets.spanSequence] = span.sequence;
		words[start + spanFinishedOffsets.name] = span.nameIndex;
		words[start + spanFinishedOffsets.status] = span.ok ? 0 : 1;
		writeUs(words, start + spanFinishedOffsets.startedUs, span.startedUs);
	}

	logLine(level: (typeof logLevels)[number], text: string): void {
		const start = this.#begin(logLineLayout, text);
		this.out.words[start + logLevelOffset] = logLevels.indexOf(level);
	}

	measured(nameIndex: number, value: number): void {
		const start = this.#begin(measuredLayout);
		this.out.words[start + measuredOffsets.name] = nameIndex;
		writeUs(this.out.words, start + measuredOffsets.value, value);
	}

	factStated(nameIndex: number, value: PlainValue): void {
		const start = this.#begin(factStatedLayout, value);
		this.out.words[start + factNameOffset] = nameIndex;
	}

	answered(askSequence: number, text: string): void {
		const start = this.#begin(answeredLayout, text);
		this.out.words[start + answeredOffset] = askSequence;
	}

	#begin(layout: ReturnType<typeof layoutOf>, body?: PlainValue): number {
		return this.out.begin(
			layout,
			this.nowUs,
			this.#node,
			++this.lamport,
			body === undefined ? undefined : encodeTransient(body),
		);
	}
}
