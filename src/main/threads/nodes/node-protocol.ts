/**
 * Wire format of the two rings between the kernel and a node thread. The kernel sends deliver, control, boot, run and
 * inspect; the node sends records, result and inspection. Frequent messages have a fixed word layout, and rare ones use
 * the generic codec.
 */
import type {
	BootInput,
	Delivery,
	NodeControl,
	NodeFailure,
	NodeInspection,
	NodeSequences,
	WindowResult,
} from "../../../core/executor.ts";
import { copyWords } from "../../../core/ring-buffer.ts";
import type { RingReceiver, RingSender } from "../../../core/ring-channel.ts";
import { decodeRange, encode, type PlainValue } from "../../../shared/codec.ts";
import { type ByteArena, type ByteRange, copyBytes, lengthOf } from "../../../shared/encoding/byte-range.ts";
import { assert } from "../../../shared/errors.ts";
import { type RecordBuffer, readUs, writeUs } from "../../../shared/events/event-record.ts";

/** Message type, stored in the first word. */
export const messageTags = {
	deliver: 1,
	control: 2,
	boot: 3,
	run: 4,
	inspect: 5,
	records: 6,
	result: 7,
	inspection: 8,
} as const;

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

// --- bodies

const bodyOffset = { length: 1, words: 2 } as const;

function sendBytes(sender: RingSender, kind: number, bytes: Uint8Array): void {
	const start = sender.open(bodyOffset.words + ((bytes.length + 3) >>> 2));
	sender.words[start] = kind;
	sender.words[start + bodyOffset.length] = bytes.length;
	sender.bytes.set(bytes, (start + bodyOffset.words) * 4);
	sender.close();
}

/** Decodes a codec body without validation, because only our own encoder writes to the ring. */
function readValue({ bytes, words, start }: RingReceiver): PlainValue {
	const from = (start + bodyOffset.words) * 4;
	return decodeRange({ bytes, start: from, end: from + (words[start + bodyOffset.length] as number) });
}

export function encodeControl(sender: RingSender, control: NodeControl): void {
	sendBytes(sender, messageTags.control, encode(control as unknown as PlainValue));
}

export function readControl(receiver: RingReceiver): NodeControl {
	return readValue(receiver) as unknown as NodeControl;
}

export function encodeBoot(sender: RingSender, boot: BootInput): void {
	sendBytes(sender, messageTags.boot, encode(boot as unknown as PlainValue));
}

export function readBoot(receiver: RingReceiver): BootInput {
	return readValue(receiver) as unknown as BootInput;
}

/** A node's state, or the error that one of its services threw. */
export type InspectionResponse = NodeInspection | { readonly thrown: string };

export function encodeInspection(sender: RingSender, response: InspectionResponse): void {
	sendBytes(sender, messageTags.inspection, encode(response as unknown as PlainValue));
}

export function readInspection(receiver: RingReceiver): InspectionResponse {
	return readValue(receiver) as unknown as InspectionResponse;
}

// --- deliveries

const deliverOffsets = {
	from: 1,
	sequence: 2,
	copy: 3,
	name: 4,
	expectsReply: 5,
	inReplyTo: 6,
	lamport: 7,
	traceNode: 8,
	traceSequence: 9,
	spanNode: 10,
	spanSequence: 11,
	atUs: 12,
	sentUs: 14,
	tie: 16,
	bodyBytes: 18,
	body: 19,
} as const;

export function encodeDeliver(sender: RingSender, delivery: Delivery): void {
	const { body } = delivery;
	const bodyBytes = lengthOf(body);
	const start = sender.open(deliverOffsets.body + ((bodyBytes + 3) >>> 2));
	const { words, bytes } = sender;
	words[start] = messageTags.deliver;
	words[start + deliverOffsets.from] = delivery.from;
	words[start + deliverOffsets.sequence] = delivery.sequence;
	words[start + deliverOffsets.copy] = delivery.copy;
	words[start + deliverOffsets.name] = delivery.name;
	words[start + deliverOffsets.expectsReply] = delivery.expectsReply ? 1 : 0;
	words[start + deliverOffsets.inReplyTo] = delivery.inReplyTo;
	words[start + deliverOffsets.lamport] = delivery.lamport;
	words[start + deliverOffsets.traceNode] = delivery.traceNode;
	words[start + deliverOffsets.traceSequence] = delivery.traceSequence;
	words[start + deliverOffsets.spanNode] = delivery.spanNode;
	words[start + deliverOffsets.spanSequence] = delivery.spanSequence;
	writeUs(words, start + deliverOffsets.atUs, delivery.atUs);
	writeUs(words, start + deliverOffsets.sentUs, delivery.sentUs);
	writeUs(words, start + deliverOffsets.tie, delivery.tieBreaker);
	words[start + deliverOffsets.bodyBytes] = bodyBytes;
	copyBytes(body.bytes, body.start, body.end, bytes, (start + deliverOffsets.body) * 4);
	sender.close();
}

/** @param bodies receives a copy of the body, because the ring is overwritten */
export function readDeliver({ words, bytes, start }: RingReceiver, bodies: ByteArena): Delivery {
	const bodyFrom = (start + deliverOffsets.body) * 4;
	return {
		atUs: readUs(words, start + deliverOffsets.atUs),
		tieBreaker: readUs(words, start + deliverOffsets.tie),
		from: words[start + deliverOffsets.from] as number,
		sequence: words[start + deliverOffsets.sequence] as number,
		copy: words[start + deliverOffsets.copy] as number,
		name: words[start + deliverOffsets.name] as number,
		expectsReply: words[start + deliverOffsets.expectsReply] === 1,
		inReplyTo: words[start + deliverOffsets.inReplyTo] as number,
		sentUs: readUs(words, start + deliverOffsets.sentUs),
		lamport: words[start + deliverOffsets.lamport] as number,
		traceNode: words[start + deliverOffsets.traceNode] as number,
		traceSequence: words[start + deliverOffsets.traceSequence] as number,
		spanNode: words[start + deliverOffsets.spanNode] as number,
		spanSequence: words[start + deliverOffsets.spanSequence] as number,
		body: bodies.store(bytes, bodyFrom, bodyFrom + (words[start + deliverOffsets.bodyBytes] as number)),
	};
}

// --- requests

const runOffsets = { endUs: 1, handlersMax: 3, length: 4 } as const;
/** Encodes an unbounded `handlersMax`. */
const unlimited = -1;

export function encodeRun(sender: RingSender, endUs: number, handlersMax: number): void {
	const start = sender.open(runOffsets.length);
	sender.words[start] = messageTags.run;
	writeUs(sender.words, start + runOffsets.endUs, endUs);
	sender.words[start + runOffsets.handlersMax] = handlersMax > 0x7fffffff ? unlimited : handlersMax;
	sender.close();
}

export function readRun({ words, start }: RingReceiver): { readonly endUs: number; readonly handlersMax: number } {
	const handlersMax = words[start + runOffsets.handlersMax] as number;
	return {
		endUs: readUs(words, start + runOffsets.endUs),
		handlersMax: handlersMax === unlimited ? Number.POSITIVE_INFINITY : handlersMax,
	};
}

export function encodeInspect(sender: RingSender): void {
	// `open` can replace `words`, so it comes first.
	const start = sender.open(1);
	sender.words[start] = messageTags.inspect;
	sender.close();
}

// --- records

const recordsOffsets = { step: 1, records: 2 } as const;

/** The records of one handler. */
export function encodeRecords(sender: RingSender, step: number, records: RecordBuffer): void {
	const start = sender.open(recordsOffsets.records + records.length);
	sender.words[start] = messageTags.records;
	sender.words[start + recordsOffsets.step] = step;
	copyWords(records.words, 0, sender.words, start + recordsOffsets.records, records.length);
	sender.close();
}

export function readRecordsStep({ words, start }: RingReceiver): number {
	return words[start + recordsOffsets.step] as number;
}

export function appendRecords({ words, start, length }: RingReceiver, records: RecordBuffer): void {
	records.append(words, start + recordsOffsets.records, length - recordsOffsets.records);
}

// --- results

const resultOffsets = {
	handlers: 1,
	lamport: 2,
	pending: 3,
	nextUs: 4,
	messageSequence: 6,
	timerSequence: 8,
	spanSequence: 10,
	diskSequence: 12,
	drawSequence: 14,
	step: 16,
	failure: 18,
} as const;

/** A window result that the kernel's side reuses between windows. */
export interface ReusableResult extends WindowResult {
	sequences: Mutable<NodeSequences>;
}

export function encodeResult(sender: RingSender, result: WindowResult): void {
	const failure = result.failure === null ? null : encode({ ...result.failure });
	const start = sender.open(resultOffsets.failure + 1 + (failure === null ? 0 : (failure.length + 3) >>> 2));
	const { words } = sender;
	words[start] = messageTags.result;
	words[start + resultOffsets.handlers] = result.handlerCount;
	words[start + resultOffsets.lamport] = result.lamport;
	const hasNextEvent = result.nextUs !== Number.POSITIVE_INFINITY;
	words[start + resultOffsets.pending] = hasNextEvent ? 1 : 0;
	writeUs(words, start + resultOffsets.nextUs, hasNextEvent ? result.nextUs : 0);
	// Written out, because a loop over the names would be a slow, megamorphic access in every window.
	const { sequences } = result;
	writeUs(words, start + resultOffsets.messageSequence, sequences.message);
	writeUs(words, start + resultOffsets.timerSequence, sequences.timer);
	writeUs(words, start + resultOffsets.spanSequence, sequences.span);
	writeUs(words, start + resultOffsets.diskSequence, sequences.disk);
	writeUs(words, start + resultOffsets.drawSequence, sequences.draw);
	writeUs(words, start + resultOffsets.step, sequences.step);
	words[start + resultOffsets.failure] = failure === null ? 0 : failure.length;
	if (failure !== null) sender.bytes.set(failure, (start + resultOffsets.failure + 1) * 4);
	sender.close();
}

export function readResult({ words, bytes, start }: RingReceiver, result: ReusableResult): void {
	result.handlerCount = words[start + resultOffsets.handlers] as number;
	result.lamport = words[start + resultOffsets.lamport] as number;
	result.nextUs =
		words[start + resultOffsets.pending] === 1 ? readUs(words, start + resultOffsets.nextUs) : Number.POSITIVE_INFINITY;
	const { sequences } = result;
	sequences.message = readUs(words, start + resultOffsets.messageSequence);
	sequences.timer = readUs(words, start + resultOffsets.timerSequence);
	sequences.span = readUs(words, start + resultOffsets.spanSequence);
	sequences.disk = readUs(words, start + resultOffsets.diskSequence);
	sequences.draw = readUs(words, start + resultOffsets.drawSequence);
	sequences.step = readUs(words, start + resultOffsets.step);
	const failureBytes = words[start + resultOffsets.failure] as number;
	const failureFrom = (start + resultOffsets.failure + 1) * 4;
	result.failure =
		failureBytes === 0 ? null : readFailure({ bytes, start: failureFrom, end: failureFrom + failureBytes });
}

function readFailure(encoded: ByteRange): NodeFailure {
	const failure = decodeRange(encoded) as unknown as NodeFailure;
	assert(
		failure.reason === "exception" || failure.reason === "hung" || failure.reason === "outOfMemory",
		"a node fails for a known reason",
	);
	return failure;
}
