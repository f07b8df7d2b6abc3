/**
 * The digest of a run. Each event gets a cheap 64-bit hash of all its words, and each block of 1,024 hashes becomes one
 * link of a SHA-256 chain. Equal chain values mean equal events for practical purposes; differing runs can be compared
 * block by block.
 *
 * The event hash detects accidental differences and is not cryptographic. The chain fixes the order and number of
 * events.
 */
import { sha256 } from "@noble/hashes/sha2.js";
import { assert } from "../shared/errors.ts";
import { blockEvents } from "./log-sink.ts";

/** Injectable, because Node's implementation is faster but `core` cannot import it. */
export type Sha256 = (bytes: Uint8Array) => Uint8Array;

/** Size of one event hash. */
const hashBytes = 8;

/** ASCII suffices: the header contains only numbers, ids and hex. */
function asciiBytes(text: string): Uint8Array {
	const bytes = new Uint8Array(text.length);
	for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i) & 0x7f;
	return bytes;
}

export function toHex(bytes: Uint8Array): string {
	let hex = "";
	for (const byte of bytes) hex += (byte < 16 ? "0" : "") + byte.toString(16);
	return hex;
}

/** Chain value of a block: SHA-256 over the previous chain value and the block's event hashes. */
export function computeBlockDigest(previous: Uint8Array, hashes: Uint8Array, hash: Sha256 = sha256): Uint8Array {
	const input = new Uint8Array(previous.length + hashes.length);
	input.set(previous);
	input.set(hashes, previous.length);
	return hash(input);
}

export class DigestChain {
	readonly #sha256: Sha256;
	#chain: Uint8Array;
	readonly #hashes = new Uint8Array(blockEvents * hashBytes);
	readonly #hashWords = new Int32Array(this.#hashes.buffer);
	#openBlockSize = 0;
	#eventCount = 0;

	/** @param header identifies the run (versions, lab, seed) and seeds the chain */
	constructor(header: string, hash: Sha256 = sha256) {
		this.#sha256 = hash;
		this.#chain = hash(asciiBytes(header));
	}

	get eventCount(): number {
		return this.#eventCount;
	}

	/** Number of events in the open (not yet full) block. */
	get openBlockEventCount(): number {
		return this.#openBlockSize;
	}

	/**
	 * Hashes one record.
	 * @returns true if the block is full; the caller must then call `closeBlock`
	 */
	add(words: Int32Array, start: number, length: number): boolean {
		// Rotations are inlined and constants above 2^31 are written as negatives, so V8 stays in int32 arithmetic.
		let a = 0x2f0b4c47 ^ length;
		let b = 0x6a09e667;
		const end = start + length;
		for (let i = start; i < end; i++) {
			const word = words[i] as number;
			a ^= Math.imul(word, -0x3361d2af);
			a = (Math.imul((a << 13) | (a >>> 19), 5) - 0x19ab949c) | 0;
			b = Math.imul(((b << 15) | (b >>> 17)) ^ word, 0x1b873593);
		}
		a ^= b >>> 16;
		a = Math.imul(a, -0x7a143595);
		a ^= a >>> 13;
		b = Math.imul(b ^ a, -0x3d4d51cb);
		b ^= b >>> 16;
		const offset = this.#openBlockSize * 2;
		this.#hashWords[offset] = a;
		this.#hashWords[offset + 1] = b;
		this.#openBlockSize++;
		this.#eventCount++;
		return this.#openBlockSize === blockEvents;
	}

	/** Closes a full block and returns the new chain value. */
	closeBlock(): Uint8Array {
		assert(this.#openBlockSize === blockEvents, "only a full block is closed");
		this.#chain = this.value();
		this.#openBlockSize = 0;
		return this.#chain;
	}

	/** Chain value over all events, including the open block. */
	value(): Uint8Array {
		if (this.#openBlockSize === 0) return this.#chain;
		return computeBlockDigest(this.#chain, this.#hashes.subarray(0, this.#openBlockSize * hashBytes), this.#sha256);
	}
}
