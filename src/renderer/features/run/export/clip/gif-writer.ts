/** Encodes a looping GIF in which each frame has only the pixels that changed. No DOM access. */
import { type Colour, GIFEncoder, nearestColorIndex, quantize } from "gifenc/dist/gifenc.esm.js";
import type { Size } from "../../../../../drawing/geometry/boxes.ts";

const transparentIndex = 0;
const coloursMax = 255;
/** The quantiser merges similar colours. A background that it has changed would show the trail of every message. */
const exactColoursMax = 64;
/** The disposal method that leaves a frame in place, below the next one. */
const keepFrame = 1;

interface IndexedFrame {
	readonly indexes: Uint8Array;
	readonly palette: readonly Colour[];
	durationMs: number;
}

const toColour = (pixel: number): Colour => [pixel & 0xff, (pixel >> 8) & 0xff, (pixel >> 16) & 0xff];

/** @param counts the number of pixels of each colour */
function choosePalette(counts: ReadonlyMap<number, number>): readonly Colour[] {
	const pixels = [...counts].sort(([, a], [, b]) => b - a).map(([pixel]) => pixel);
	if (pixels.length <= coloursMax) return pixels.map(toColour);
	const rare = new Uint8Array(Uint32Array.from(pixels.slice(exactColoursMax)).buffer);
	return [...pixels.slice(0, exactColoursMax).map(toColour), ...quantize(rare, coloursMax - exactColoursMax)];
}

/** Null if no pixel has changed. */
function indexChanges(pixels: Uint32Array, previous: Uint32Array | null): Omit<IndexedFrame, "durationMs"> | null {
	const changed: number[] = [];
	const counts = new Map<number, number>();
	for (let at = 0; at < pixels.length; at++) {
		const pixel = pixels[at] as number;
		if (previous !== null && pixel === previous[at]) continue;
		changed.push(at);
		counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
	}
	if (changed.length === 0) return null;
	const colours = choosePalette(counts);
	const indexOf = new Map([...counts.keys()].map((pixel) => [pixel, nearestColorIndex(colours, toColour(pixel)) + 1]));
	const indexes = new Uint8Array(pixels.length).fill(transparentIndex);
	for (const at of changed) indexes[at] = indexOf.get(pixels[at] as number) as number;
	return { indexes, palette: [toColour(0), ...colours] };
}

export class GifWriter {
	readonly #encoder = GIFEncoder();
	readonly #size: Size;
	#pixels: Uint32Array | null = null;
	/** A frame is written once its duration is final. */
	#pending: IndexedFrame | null = null;

	constructor(size: Size) {
		this.#size = size;
	}

	/** Without the latest frame. */
	get writtenBytes(): number {
		return this.#encoder.bytesView().length;
	}

	/** @param rgba opaque pixels, which the caller must not change afterwards */
	addFrame(rgba: Uint8ClampedArray, durationMs: number): void {
		const pixels = new Uint32Array(rgba.buffer, rgba.byteOffset, rgba.length / Uint32Array.BYTES_PER_ELEMENT);
		const frame = indexChanges(pixels, this.#pixels);
		this.#pixels = pixels;
		if (frame !== null) {
			this.#writePending();
			this.#pending = { ...frame, durationMs: 0 };
		}
		this.prolongFrame(durationMs);
	}

	prolongFrame(durationMs: number): void {
		if (this.#pending !== null) this.#pending.durationMs += durationMs;
	}

	finish(): Uint8Array<ArrayBuffer> {
		this.#writePending();
		this.#encoder.finish();
		return this.#encoder.bytes();
	}

	#writePending(): void {
		if (this.#pending === null) return;
		const { indexes, palette, durationMs } = this.#pending;
		this.#encoder.writeFrame(indexes, this.#size.width, this.#size.height, {
			palette,
			delay: durationMs,
			transparent: this.writtenBytes > 0,
			transparentIndex,
			dispose: keepFrame,
			repeat: 0,
		});
		this.#pending = null;
	}
}
