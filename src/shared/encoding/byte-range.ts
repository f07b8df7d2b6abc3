/**
 * Byte ranges that share a backing array. A typed array has over 200 bytes of overhead, which would dominate memory
 * with a million messages in flight. Pure.
 */

/** The slice `bytes[start, end)`. */
export interface ByteRange {
	readonly bytes: Uint8Array;
	readonly start: number;
	readonly end: number;
}

export const emptyRange: ByteRange = { bytes: new Uint8Array(0), start: 0, end: 0 };

export function fullRange(bytes: Uint8Array): ByteRange {
	return { bytes, start: 0, end: bytes.length };
}

export function lengthOf({ start, end }: ByteRange): number {
	return end - start;
}

/** Below this length, a loop is faster than creating a subarray and calling `set`. */
const loopBytesMax = 64;

/** Copies `source[start, end)` to `target`, starting at `targetStart`. */
export function copyBytes(
	source: Uint8Array,
	start: number,
	end: number,
	target: Uint8Array,
	targetStart: number,
): void {
	if (end - start >= loopBytesMax) {
		target.set(start === 0 && end === source.length ? source : source.subarray(start, end), targetStart);
		return;
	}
	for (let sourceIndex = start, targetIndex = targetStart; sourceIndex < end; sourceIndex++, targetIndex++)
		target[targetIndex] = source[sourceIndex] as number;
}

const chunkBytes = 65_536;
/** Larger values get their own array, so that a small long-lived range retains little memory. */
const sharedBytesMax = 4_096;

/** Bump allocator for immutable copies. A chunk is garbage-collected with its last range. */
export class ByteArena {
	#chunk = new Uint8Array(0);
	#usedBytes = 0;

	/** Returns an immutable copy of `source[start, end)`. */
	store(source: Uint8Array, start: number, end: number): ByteRange {
		const length = end - start;
		// Not `slice`: on a Node Buffer, such as the encoder's, it returns a view instead of a copy.
		if (length > sharedBytesMax) return { bytes: new Uint8Array(source.subarray(start, end)), start: 0, end: length };
		if (this.#usedBytes + length > this.#chunk.length) {
			this.#chunk = new Uint8Array(chunkBytes);
			this.#usedBytes = 0;
		}
		const offset = this.#usedBytes;
		copyBytes(source, start, end, this.#chunk, offset);
		this.#usedBytes = offset + length;
		return { bytes: this.#chunk, start: offset, end: offset + length };
	}
}
