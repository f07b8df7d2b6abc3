/**
 * Producers and consumers for the shared-memory transports that the ring benchmark compares. Frames have 64 bytes, and
 * every word is written and read.
 */
import { RingBuffer } from "ringbuf.js";
import { RingReader, type RingRegion, RingWriter, ringFootprintBytes } from "../../src/core/ring-buffer.ts";

const frameWords = 16;
const ringBytes = 65_536;
/** Frames per publish: about what a busy node emits in one window. */
const batchFrames = 64;
const spins = 2_000;
const timeoutMs = 10_000;

export type Transport = "ring" | "ringbuf" | "ringbufBatched";

export function makeMemory(transport: Transport): SharedArrayBuffer {
	return transport === "ring"
		? new SharedArrayBuffer(ringFootprintBytes(ringBytes))
		: RingBuffer.getStorageForCapacity(ringBytes / 4, Int32Array);
}

export function produce(transport: Transport, memory: SharedArrayBuffer, frames: number): void {
	if (transport === "ring") produceRing({ memory, offsetBytes: 0, dataBytes: ringBytes }, frames);
	else produceRingbuf(memory, frames, transport === "ringbuf" ? 1 : batchFrames);
}

/** @returns the 32-bit sum of all words */
export function consume(transport: Transport, memory: SharedArrayBuffer, frames: number): number {
	if (transport === "ring") return consumeRing({ memory, offsetBytes: 0, dataBytes: ringBytes }, frames);
	return consumeRingbuf(memory, frames, transport === "ringbuf" ? 1 : batchFrames);
}

/** The checksum that `consume` must return. */
export function expectedSum(frames: number): number {
	let sum = 0;
	for (let frame = 0; frame < frames; frame++)
		for (let word = 0; word < frameWords; word++) sum = (sum + frame + word) | 0;
	return sum;
}

function produceRing(location: RingRegion, frames: number): void {
	const writer = new RingWriter(location);
	const words = writer.words;
	for (let frame = 0; frame < frames; frame++) {
		let start = writer.reserve(frameWords);
		while (start < 0) {
			writer.waitForRoom(spins, timeoutMs);
			start = writer.reserve(frameWords);
		}
		for (let word = 0; word < frameWords; word++) words[start + word] = frame + word;
		writer.commit(frameWords);
		if (frame % batchFrames === batchFrames - 1) writer.publish();
	}
	writer.publish();
}

function consumeRing(location: RingRegion, frames: number): number {
	const reader = new RingReader(location);
	const words = reader.words;
	let sum = 0;
	for (let frame = 0; frame < frames; frame++) {
		let start = reader.next();
		while (start < 0) {
			reader.waitForFrame(spins, timeoutMs);
			start = reader.next();
		}
		for (let word = 0; word < reader.length; word++) sum = (sum + (words[start + word] as number)) | 0;
		reader.release();
	}
	reader.publish();
	return sum;
}

function produceRingbuf(memory: SharedArrayBuffer, frames: number, batchSize: number): void {
	const ring = new RingBuffer(memory, Int32Array);
	const batch = new Int32Array(frameWords * batchSize);
	for (let frame = 0; frame < frames; frame += batchSize) {
		for (let index = 0; index < batchSize; index++)
			for (let word = 0; word < frameWords; word++) batch[index * frameWords + word] = frame + index + word;
		let sent = 0;
		while (sent < batch.length) sent += ring.push(batch, batch.length - sent, sent);
	}
}

function consumeRingbuf(memory: SharedArrayBuffer, frames: number, batchSize: number): number {
	const ring = new RingBuffer(memory, Int32Array);
	const batch = new Int32Array(frameWords * batchSize);
	let sum = 0;
	for (let frame = 0; frame < frames; frame += batchSize) {
		let received = 0;
		while (received < batch.length) received += ring.pop(batch, batch.length - received, received);
		for (let index = 0; index < batch.length; index++) sum = (sum + (batch[index] as number)) | 0;
	}
	return sum;
}

/** An object with the content of one frame, for `postMessage`. */
export function makeObject(frame: number) {
	return {
		kind: frame,
		length: frame + 1,
		atLow: frame + 2,
		atHigh: frame + 3,
		node: frame + 4,
		lamport: frame + 5,
		sequence: frame + 6,
		to: frame + 7,
		name: frame + 8,
		expects: frame + 9,
		inReplyTo: frame + 10,
		traceNode: frame + 11,
		traceSequence: frame + 12,
		spanNode: frame + 13,
		spanSequence: frame + 14,
		bodyBytes: frame + 15,
	};
}

export function sumObject(object: ReturnType<typeof makeObject>): number {
	let sum =
		object.kind +
		object.length +
		object.atLow +
		object.atHigh +
		object.node +
		object.lamport +
		object.sequence +
		object.to;
	sum +=
		object.name +
		object.expects +
		object.inReplyTo +
		object.traceNode +
		object.traceSequence +
		object.spanNode +
		object.spanSequence +
		object.bodyBytes;
	return sum;
}
