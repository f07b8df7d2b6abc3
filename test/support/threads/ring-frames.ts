import type { RingWriter } from "../../../src/core/ring-buffer.ts";

/** Reserves, fills and commits one frame. Returns false and writes nothing if there is not enough space. */
export function writeFrame(writer: RingWriter, payload: ArrayLike<number>): boolean {
	const start = writer.reserve(payload.length);
	if (start < 0) return false;
	writer.words.set(payload, start);
	writer.commit(payload.length);
	return true;
}
