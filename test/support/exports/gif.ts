/** Decodes a GIF with Skia, the library that Chromium uses. */
import { createRequire } from "node:module";
import type { CanvasKit } from "canvaskit-wasm";

const skia: CanvasKit = await createRequire(import.meta.url)("canvaskit-wasm/full")();

export interface DecodedGif {
	readonly width: number;
	readonly height: number;
	readonly isLooping: boolean;
	/** Each is composited over the earlier ones. */
	readonly frames: readonly { readonly rgba: Uint8Array; readonly durationMs: number }[];
}

export function decodeGif(bytes: Uint8Array): DecodedGif {
	const gif = skia.MakeAnimatedImageFromEncoded(bytes);
	if (gif === null) throw new Error("not a GIF");
	const size = { width: gif.width(), height: gif.height() };
	const format = {
		colorType: skia.ColorType.RGBA_8888,
		alphaType: skia.AlphaType.Unpremul,
		colorSpace: skia.ColorSpace.SRGB,
	};
	const frames = Array.from({ length: gif.getFrameCount() }, () => {
		const image = gif.makeImageAtCurrentFrame()!;
		const rgba = image.readPixels(0, 0, { ...size, ...format }) as Uint8Array;
		const durationMs = gif.currentFrameDuration();
		image.delete();
		gif.decodeNextFrame();
		return { rgba, durationMs };
	});
	const isLooping = gif.getRepetitionCount() === -1;
	gif.delete();
	return { ...size, isLooping, frames };
}

/** The largest difference in any channel, and the share of the channels that differ at all. */
export function comparePixels(
	actual: ArrayLike<number>,
	expected: ArrayLike<number>,
): { readonly differenceMax: number; readonly differentRatio: number } {
	if (actual.length !== expected.length) throw new Error("the pictures differ in size");
	let differenceMax = 0;
	let differentCount = 0;
	for (let at = 0; at < actual.length; at++) {
		const difference = Math.abs(actual[at]! - expected[at]!);
		differenceMax = Math.max(differenceMax, difference);
		if (difference > 0) differentCount++;
	}
	return { differenceMax, differentRatio: differentCount / actual.length };
}
