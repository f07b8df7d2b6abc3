/**
 * Turns a teacher's files into pictures for a lesson: upright, without metadata, and within the limits. Pixels are
 * redrawn only where that takes it. The host provides the codec. Pure.
 */
import type { ImageMeta } from "image-meta";
import { required } from "../../../shared/errors.ts";
import { type BarePicture, readHeader, splitMetadata } from "./picture-metadata.ts";
import {
	describeDamage,
	type PictureFiles,
	pictureLimits,
	pictureProblem,
	sourceProblem,
	type TakenPictures,
} from "./pictures.ts";

export interface Drawing {
	readonly width: number;
	readonly height: number;
	/** From the source's pixels to the copy's, as in a canvas's `setTransform`. */
	readonly matrix: readonly [a: number, b: number, c: number, d: number, e: number, f: number];
	/** From 0 to 1 for a JPEG, which is drawn on white. Undefined for a PNG. */
	readonly quality: number | undefined;
}

/** Decodes a picture to sRGB, and encodes a copy. Undefined if it cannot be decoded. */
export type PictureCodec = (bytes: Uint8Array, drawing: Drawing) => Promise<Uint8Array | undefined>;

type Source = BarePicture & Omit<ImageMeta, "orientation"> & { readonly name: string };
type Redrawing = { readonly source: Source; readonly bytesMax: number };

/** A laptop's screenshot keeps all its pixels, so that its text stays readable. */
const areasMax = { photo: 2_000_000, screenshot: 6_000_000 } as const;
const qualities = { unscaled: 0.92, scaled: 0.8 } as const;
/** Each further attempt is a little smaller. */
const scaleSteps = [1, 0.8, 0.6, 0.45, 0.3, 0.2] as const;

/** Exif numbers the orientations so that 5 to 8 swap the axes. */
function drawingFor(source: Source, scale: number, quality: number | undefined): Drawing {
	const scaled = (pixels: number): number => Math.max(1, Math.round(pixels * scale));
	const isSwapped = source.orientation > 4;
	const [across, down] = isSwapped ? [source.height, source.width] : [source.width, source.height];
	const [width, height] = [scaled(across), scaled(down)];
	const x = ([2, 3, 6, 7].includes(source.orientation) ? -width : width) / across;
	const y = ([3, 4, 7, 8].includes(source.orientation) ? -height : height) / down;
	const origin = [x < 0 ? width : 0, y < 0 ? height : 0] as const;
	return { width, height, quality, matrix: isSwapped ? [0, y, x, 0, ...origin] : [x, 0, 0, y, ...origin] };
}

async function redraw({ source, bytesMax }: Redrawing, codec: PictureCodec): Promise<Uint8Array | string> {
	const { name, type, width, height } = source;
	const areaMax = type === "jpg" ? areasMax.photo : areasMax.screenshot;
	const scale = Math.min(1, Math.sqrt(areaMax / (width * height)), pictureLimits.pixels / Math.max(width, height));
	const drawings = [
		...(type === "jpg" ? [] : [drawingFor(source, scale, undefined)]),
		...(scale < 1 ? [] : [drawingFor(source, scale, qualities.unscaled)]),
		...scaleSteps.map((step) => drawingFor(source, scale * step, qualities.scaled)),
	];
	for (const drawing of drawings) {
		const encoded = await codec(source.bytes, drawing);
		const copy = encoded && splitMetadata(encoded)?.bytes;
		if (copy === undefined) return describeDamage(name);
		if (copy.length <= bytesMax) return copy;
	}
	return `${name} does not fit beside the lesson's other pictures; remove some`;
}

const isRedrawable = ({ type, animated }: Source): boolean => type !== "svg" && animated !== true;

function readSource(name: string, file: Uint8Array): Source | string {
	const problem = sourceProblem(name, file);
	const bare = problem === null ? splitMetadata(file) : undefined;
	return bare ? { ...required(readHeader(file), "a header"), ...bare, name } : (problem ?? describeDamage(name));
}

/**
 * Yields the pictures to redraw, and takes each result. Small pictures come first, so that the large ones share the
 * room that is left, and none shrinks if all fit.
 */
export function* planIntake(files: PictureFiles): Generator<Redrawing, TakenPictures, Uint8Array | string> {
	const taken: { [name: string]: Uint8Array | string } = {};
	const sources: Source[] = [];
	for (const [name, file] of Object.entries(files)) {
		const source = readSource(name, file);
		if (typeof source === "string") taken[name] = source;
		else sources.push(source);
	}
	sources.sort((a, b) => Number(isRedrawable(a)) - Number(isRedrawable(b)) || a.bytes.length - b.bytes.length);
	let freeBytes: number = pictureLimits.totalBytes;
	for (const [index, source] of sources.entries()) {
		const { name, bytes, orientation } = source;
		const bytesMax = Math.min(pictureLimits.fileBytes, freeBytes / (sources.length - index));
		const problem = pictureProblem(name, bytes);
		const isReady = problem === null && orientation === 1 && bytes.length <= bytesMax;
		const picture = isReady || !isRedrawable(source) ? (problem ?? bytes) : yield { source, bytesMax };
		taken[name] = picture;
		if (typeof picture !== "string") freeBytes -= picture.length;
	}
	return taken;
}

export async function takePictures(files: PictureFiles, codec: PictureCodec): Promise<TakenPictures> {
	const intake = planIntake(files);
	let step = intake.next();
	while (step.done !== true) step = intake.next(await redraw(step.value, codec));
	return step.value;
}
