// Also runs under Wine.
/** The frames of a clip, and its encoding, against Skia's decoder. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
	type ClipFrame,
	framesMax,
	planFrames,
	stopsMax,
} from "../../../src/renderer/features/run/export/clip/clip-frames.ts";
import { readRange, typedRangeOf } from "../../../src/renderer/features/run/export/clip/clip-range.ts";
import { type ClipEncoding, encodeClip } from "../../../src/renderer/features/run/export/clip/encode-clip.ts";
import type { Stop } from "../../../src/renderer/features/run/state/notes/stops.ts";
import { comparePixels, decodeGif } from "../../support/exports/gif.ts";

const note = (atUs: number, text = "A note"): Stop => ({ kind: "note", number: 1, atUs, node: -1, text });
const totalMs = (frames: readonly { readonly durationMs: number }[]): number =>
	frames.reduce((sum, { durationMs }) => sum + durationMs, 0);

describe("the frames", () => {
	test("are few, in order, and show both ends and every note, for any range", async () => {
		const ratios = (maxLength: number) => fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { maxLength });
		const lengths = fc.integer({ min: 0, max: 13 }).map((exponent) => 10 ** exponent);
		await fc.assert(
			fc.property(fc.nat(), lengths, ratios(stopsMax), ratios(500), (fromUs, lengthUs, notes, landmarks) => {
				const timeOf = (ratio: number): number => fromUs + Math.round(ratio * lengthUs);
				const stops = notes.toSorted((a, b) => a - b).map((ratio) => note(timeOf(ratio)));
				const frames = planFrames({ fromUs, toUs: timeOf(1), stops, landmarksUs: landmarks.map(timeOf), speed: 1 });
				const times = frames.map(({ atUs }) => atUs);
				expect(times.length).toBeLessThanOrEqual(framesMax);
				expect(times).toEqual(times.map(Math.round).toSorted((a, b) => a - b));
				expect([times[0], times.at(-1)]).toEqual([fromUs, timeOf(1)]);
				const shown = frames.flatMap(({ atUs, stop }) => (stop === null ? [] : [{ ...stop, atUs }]));
				expect(shown).toEqual(stops);
			}),
		);
	});

	test("play at the lab's speed around a fault, hurry through the rest, and wait for the reader", () => {
		const stops = [note(30_000_000), note(31_000_000, "word ".repeat(30))];
		const frames = planFrames({ fromUs: 0, toUs: 60_000_000, stops, landmarksUs: [10_000_000], speed: 1 });
		const playingMs = (fromUs: number, toUs: number): number =>
			totalMs(frames.filter(({ atUs }) => atUs >= fromUs && atUs < toUs));
		expect(playingMs(9_000_000, 11_000_000)).toBeGreaterThanOrEqual(1_900);
		expect(playingMs(35_000_000, 55_000_000)).toBeLessThan(2_500);
		const held = frames.filter(({ durationMs }) => durationMs > 100);
		expect(held.map(({ durationMs }) => durationMs)).toEqual([2_500, 9_000, 3_000]);
	});
});

test("a typed range keeps its times, ends with the run, or says what is wrong", () => {
	for (const toUs of [1, 1_200_001, 600_000_000, 86_400_000_001])
		expect(readRange(typedRangeOf({ fromUs: 0, toUs }), toUs)).toEqual({ fromUs: 0, toUs });
	const read = (from: string, to: string) => readRange({ from, to }, 20_000_000);
	expect(read(" 1.5", "1 min")).toEqual({ fromUs: 1_500_000, toUs: 20_000_000 });
	expect(read("0:10", "0:12.5")).toEqual({ fromUs: 10_000_000, toUs: 12_500_000 });
	expect([read("", "2"), read("3", "2"), read("25", "30")]).toEqual([
		{ problem: expect.stringContaining("Type both times") },
		{ problem: "The clip must end after it starts." },
		{ problem: "The run only goes to 20 s." },
	]);
});

describe("the GIF", () => {
	const size = { width: 64, height: 48 };
	const draw = (colourAt: (x: number, y: number) => readonly number[]): Uint8ClampedArray =>
		Uint8ClampedArray.from(
			Array.from({ length: size.width * size.height }, (_, at) => [
				...colourAt(at % size.width, Math.floor(at / size.width)),
				255,
			]).flat(),
		);
	const framesAt = (times: readonly number[]): ClipFrame[] =>
		times.map((atUs) => ({ atUs, durationMs: 100, stop: null }));
	const encode = (
		frames: readonly ClipFrame[],
		picture: (atUs: number) => Uint8ClampedArray,
		changes: Partial<ClipEncoding> = {},
	) =>
		encodeClip(frames, {
			size,
			bytesMax: 1_000_000,
			signal: new AbortController().signal,
			render: async ({ atUs }) => picture(atUs),
			onProgress: () => {},
			...changes,
		});
	const grain = (x: number, y: number, seed: number): number => Math.imul(x * 61 + y + seed * 4_099, 0x9e3779b1) ** 2;
	const noise = (atUs: number) => draw((x, y) => [grain(x, y, atUs) % 251, 0, 0]);
	/** A black dot crosses a background of similar colours. */
	const dot = (atUs: number) =>
		draw((x, y) => (x === atUs && y < 4 ? [0, 0, 0] : [250 + (grain(x, y, 0) % 5), 252, 249]));

	test("loops, has exactly the rendered frames, and stores only their changes", async () => {
		const bytes = (await encode(framesAt([0, 1, 1, 1, 2, 3]), dot))!;
		const gif = decodeGif(bytes);
		expect(gif).toMatchObject({ ...size, isLooping: true });
		expect(gif.frames.map(({ durationMs }) => durationMs)).toEqual([100, 300, 100, 100]);
		expect(gif.frames.map(({ rgba }, atUs) => comparePixels(rgba, dot(atUs)).differenceMax)).toEqual([0, 0, 0, 0]);
		expect(bytes.length).toBeLessThan((await encode(framesAt([0]), dot))!.length * 2);
	});

	test("keeps backgrounds exact in a frame with too many colours", async () => {
		const picture = (atUs: number) => draw((x, y) => (y < 24 ? [253 + (x % 2), 252, 249] : [x * 4, y * 4, atUs * 99]));
		const { frames } = decodeGif((await encode(framesAt([0, 1]), picture))!);
		const half = size.width * 24 * 4;
		for (const [atUs, { rgba }] of frames.entries()) {
			expect(comparePixels(rgba.slice(0, half), picture(atUs).slice(0, half)).differenceMax).toBe(0);
			expect(comparePixels(rgba, picture(atUs)).differenceMax).toBeLessThan(16);
		}
	});

	test("leaves out frames to fit its limit, but keeps its length, its notes and its end", async () => {
		const frames = framesAt([...Array(60).keys()]).with(30, { atUs: 30, durationMs: 2_500, stop: note(30) });
		const bytes = (await encode(frames, noise, { bytesMax: 80_000 }))!;
		const gif = decodeGif(bytes);
		expect(bytes.length).toBeLessThanOrEqual(80_000);
		expect(gif.frames.length).toBeLessThan(30);
		expect(totalMs(gif.frames)).toBe(totalMs(frames));
		const held = gif.frames.find(({ durationMs }) => durationMs === 2_500)!;
		expect(comparePixels(held.rgba, noise(30)).differenceMax).toBe(0);
		expect(comparePixels(gif.frames.at(-1)!.rgba, noise(59)).differenceMax).toBe(0);
		expect(await encode(frames, noise, { bytesMax: 8_000 })).toBeNull();
	});

	test("stops at the frame in which it is cancelled", async () => {
		const controller = new AbortController();
		const ratios: number[] = [];
		const onProgress = (ratio: number): void => {
			if (ratios.push(ratio) === 2) controller.abort();
		};
		await expect(encode(framesAt([0, 1, 2, 3]), dot, { signal: controller.signal, onProgress })).rejects.toThrow();
		expect(ratios).toEqual([0.25, 0.5]);
	});
});
