/** Makes a clip of a run, and its preview. Frames come from the log, so neither the screen nor its timing matters. */

import { type DrawingTheme, palettes } from "../../../../../drawing/palette.ts";
import { sparesOf } from "../../../../../shared/plan/spares.ts";
import { runsAny } from "../../../../../shared/view/plan-nodes.ts";
import type { Stop } from "../../state/notes/stops.ts";
import type { RunController } from "../../state/run-controller.ts";
import { layoutsOf } from "../cluster-scene.ts";
import { storedBytesMax } from "../png.ts";
import { loadMarks } from "../terminal-moment.ts";
import { ClipCanvas } from "./clip-canvas.ts";
import { type ClipFrame, type ClipRange, planFrames, stopsWithin } from "./clip-frames.ts";
import { loadMoment } from "./clip-moment.ts";
import { encodeClip } from "./encode-clip.ts";

export interface ClipOptions {
	readonly range: ClipRange;
	readonly theme: DrawingTheme;
	/** The notes of the whole run; empty to show none. */
	readonly stops: readonly Stop[];
	readonly hasTerminal: boolean;
}

export interface ClipPreview {
	/** The first note, or else the last frame. */
	readonly url: string;
	readonly durationMs: number;
}

interface PreparedClip {
	readonly frames: readonly ClipFrame[];
	readonly canvas: ClipCanvas;
	paint(frame: ClipFrame): Promise<void>;
}

async function prepareClip(run: RunController, options: ClipOptions, signal: AbortSignal): Promise<PreparedClip> {
	const { id: runId, plan, client } = run;
	const { range, theme, hasTerminal } = options;
	const stops = stopsWithin(options.stops, range);
	const layoutWith = layoutsOf(run);
	const canvas = new ClipCanvas({
		title: plan.title,
		nodeNames: plan.nodes.map(({ name }) => name),
		range,
		layoutWith,
		drawingSize: layoutWith(sparesOf(plan)).size,
		palette: palettes[theme],
		hasTerminal,
		hasFilm: runsAny(plan, "player"),
		stops,
		stopCount: options.stops.length,
	});
	const [marks, { points }] = await Promise.all([
		loadMarks(run, range.toUs, signal),
		client.call("log.turningPoints", { runId, ...range }, { signal }),
	]);
	const speed = plan.freePlay?.speed ?? 1;
	const landmarksUs = [...marks, ...points].map(({ atUs }) => atUs);
	return {
		frames: planFrames({ ...range, stops, landmarksUs, speed: speed === "max" ? 1 : speed }),
		canvas,
		paint: async (frame) =>
			canvas.paint(frame, await loadMoment(run, { atUs: frame.atUs, hasTerminal, marks, signal })),
	};
}

/** @throws QuorateError if the log cannot be read */
export async function previewClip(run: RunController, options: ClipOptions, signal: AbortSignal): Promise<ClipPreview> {
	const { frames, canvas, paint } = await prepareClip(run, options, signal);
	await paint(frames.find(({ stop }) => stop !== null) ?? (frames.at(-1) as ClipFrame));
	return { url: canvas.toDataUrl(), durationMs: frames.reduce((sum, { durationMs }) => sum + durationMs, 0) };
}

/**
 * @returns a GIF; null if it is too large to be saved
 * @throws QuorateError if the log cannot be read, and anything once `signal` is aborted
 */
export async function makeClip(
	run: RunController,
	options: ClipOptions,
	{ signal, onProgress }: { readonly signal: AbortSignal; onProgress(doneRatio: number): void },
): Promise<Uint8Array<ArrayBuffer> | null> {
	const { frames, canvas, paint } = await prepareClip(run, options, signal);
	const render = async (frame: ClipFrame): Promise<Uint8ClampedArray> => {
		await paint(frame);
		return canvas.readPixels();
	};
	return encodeClip(frames, { size: canvas.size, bytesMax: storedBytesMax, signal, render, onProgress });
}
