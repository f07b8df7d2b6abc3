/** Encodes the frames of a clip within a limit on its size. The result depends only on the frames. No DOM access. */
import type { Size } from "../../../../../drawing/geometry/boxes.ts";
import type { ClipFrame } from "./clip-frames.ts";
import { GifWriter } from "./gif-writer.ts";

/** The rest is for the frames that cannot be left out. */
const movingRatioMax = 0.85;
/** The first frame has every pixel, and so gets more than its share. */
const headStartRatio = 0.1;

export interface ClipEncoding {
	readonly size: Size;
	readonly bytesMax: number;
	readonly signal: AbortSignal;
	render(frame: ClipFrame): Promise<Uint8ClampedArray>;
	onProgress(doneRatio: number): void;
}

/**
 * A busy drawing gets fewer frames, at the same pace. Notes and the last frame are always shown.
 * @returns null if even those are too large
 * @throws the signal's reason
 */
export async function encodeClip(
	frames: readonly ClipFrame[],
	{ size, bytesMax, signal, render, onProgress }: ClipEncoding,
): Promise<Uint8Array<ArrayBuffer> | null> {
	const gif = new GifWriter(size);
	for (const [index, frame] of frames.entries()) {
		const doneRatio = (index + 1) / frames.length;
		const allowedBytes = bytesMax * (headStartRatio + (movingRatioMax - headStartRatio) * doneRatio);
		// A note must not stay over the frames that follow it.
		const isNeeded = frame.stop !== null || frames[index - 1]?.stop !== null || index === frames.length - 1;
		if (isNeeded || gif.writtenBytes <= allowedBytes) gif.addFrame(await render(frame), frame.durationMs);
		else gif.prolongFrame(frame.durationMs);
		signal.throwIfAborted();
		if (gif.writtenBytes > bytesMax) return null;
		onProgress(doneRatio);
	}
	const bytes = gif.finish();
	return bytes.length > bytesMax ? null : bytes;
}
