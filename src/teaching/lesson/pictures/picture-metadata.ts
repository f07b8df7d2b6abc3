/**
 * Removes a picture's metadata, such as location, camera and thumbnails, without decoding its pixels. Keeps only the
 * parts that are known to affect its look, including colour profiles and animation. Pure.
 */
import { type ImageMeta, imageMeta } from "image-meta";

declare const atob: (base64: string) => string;
declare const btoa: (binary: string) => string;

export interface BarePicture {
	readonly bytes: Uint8Array;
	/** The Exif orientation that was removed, from 1 (upright) to 8. */
	readonly orientation: number;
}

/** The parts of a file, in order. Reading past the end of a truncated file throws. */
type Parts = Generator<{ readonly start: number; readonly end: number; readonly isKept: boolean }>;

const chunkBytes = 8_192;

export function toBinary(bytes: Uint8Array): string {
	let binary = "";
	for (let at = 0; at < bytes.length; at += chunkBytes)
		binary += String.fromCharCode(...bytes.subarray(at, at + chunkBytes));
	return binary;
}

export const fromBinary = (binary: string): Uint8Array =>
	new Uint8Array(binary.length).map((_, index) => binary.charCodeAt(index));
const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
const textAt = (bytes: Uint8Array, at: number, length: number): string => toBinary(bytes.subarray(at, at + length));

export function readHeader(bytes: Uint8Array): ImageMeta | undefined {
	try {
		return imageMeta(bytes);
	} catch {
		return undefined;
	}
}

const markers = { prefix: 0xff, restart: 0xd0, end: 0xd9, scan: 0xda, firstApplication: 0xe0 } as const;

/** Ends with the first image, after which phones append previews and videos. */
function* jpegParts(bytes: Uint8Array, view: DataView): Parts {
	const isMarker = (at: number): boolean => {
		const code = view.getUint8(at) === markers.prefix ? view.getUint8(at + 1) : 0;
		return code !== 0 && code !== markers.prefix && (code < markers.restart || code >= markers.end);
	};
	yield { start: 0, end: 2, isKept: true };
	for (let start = 2, end = 0; ; start = end) {
		while (!isMarker(start)) start++;
		const marker = view.getUint8(start + 1);
		end = start + 2 + (marker === markers.end ? 0 : view.getUint16(start + 2));
		while (marker === markers.scan && !isMarker(end)) end++;
		// A longer JFIF segment has a thumbnail.
		const isAboutColours = /^(?:ICC_PROFILE|Adobe|JFIF.{10}$)/s.test(textAt(bytes.subarray(0, end), start + 4, 15));
		yield { start, end, isKept: marker < markers.firstApplication || isAboutColours };
		if (marker === markers.end) return;
	}
}

function* pngParts(bytes: Uint8Array, view: DataView): Parts {
	yield { start: 0, end: 8, isKept: true };
	for (let start = 8, end = 0, name = ""; name !== "IEND"; start = end) {
		end = start + 12 + view.getUint32(start);
		name = textAt(bytes, start + 4, 4);
		yield { start, end, isKept: /IHDR|PLTE|IDAT|IEND|tRNS|gAMA|cHRM|sRGB|iCCP|cICP|acTL|fcTL|fdAT/.test(name) };
	}
}

function* webpParts(bytes: Uint8Array, view: DataView): Parts {
	yield { start: 0, end: 12, isKept: true };
	for (let start = 12, end = 0; start < 8 + view.getUint32(4, true); start = end) {
		end = start + 8 + 2 * Math.ceil(view.getUint32(start + 4, true) / 2);
		yield { start, end, isKept: /VP8|ALPH|ANIM|ANMF|ICCP/.test(textAt(bytes, start, 4)) };
	}
}

const gifBlocks = { image: 0x2c, trailer: 0x3b, frameControl: 0xf9 } as const;

function* gifParts(bytes: Uint8Array, view: DataView): Parts {
	const paletteBytes = (flags: number): number => (flags & 0x80 ? 6 << (flags & 7) : 0);
	let end = 13 + paletteBytes(view.getUint8(10));
	yield { start: 0, end, isKept: true };
	for (let start = end; view.getUint8(start) !== gifBlocks.trailer; start = end) {
		const isImage = bytes[start] === gifBlocks.image;
		end += isImage ? 11 + paletteBytes(view.getUint8(start + 9)) : 2;
		while (view.getUint8(end) > 0) end += 1 + view.getUint8(end);
		end++;
		const isLoopOrProfile = /NETSCAPE|ICCRGBG1/.test(textAt(bytes, start + 3, 8));
		yield { start, end, isKept: isImage || bytes[start + 1] === gifBlocks.frameControl || isLoopOrProfile };
	}
	yield { start: end, end: end + 1, isKept: true };
}

const partReaders = { jpg: jpegParts, png: pngParts, webp: webpParts, gif: gifParts } as const;
const orientationTag = 0x112;

/** Undefined unless the part is Exif data with a valid orientation. */
function readOrientation(part: Uint8Array): number | undefined {
	const header = /II\*\0|MM\0\*/.exec(textAt(part, 0, 20));
	if (header === null || header.index + 8 > part.length) return undefined;
	const view = viewOf(part.subarray(header.index));
	const isLittleEndian = header[0].startsWith("II");
	for (let entry = view.getUint32(4, isLittleEndian) + 2; entry + 12 <= view.byteLength; entry += 12) {
		const value = view.getUint16(entry + 8, isLittleEndian);
		if (view.getUint16(entry, isLittleEndian) === orientationTag) return value >= 1 && value <= 8 ? value : undefined;
	}
	return undefined;
}

function stripRaster(source: Uint8Array, type: keyof typeof partReaders): BarePicture {
	const kept = new Uint8Array(source.length);
	let length = 0;
	let orientation: number | undefined;
	for (const { start, end, isKept } of partReaders[type](source, viewOf(source))) {
		if (end > source.length) throw new RangeError("the file is truncated");
		if (isKept) kept.set(source.subarray(start, end), length);
		else orientation ??= readOrientation(source.subarray(start, end));
		length += isKept ? end - start : 0;
	}
	if (type === "webp") viewOf(kept).setUint32(4, length - 8, true);
	// These two flags announce Exif and XMP.
	if (textAt(kept, 8, 8) === "WEBPVP8X") kept[20] = viewOf(kept).getUint8(20) & ~0b1100;
	return { bytes: kept.slice(0, length), orientation: orientation ?? 1 };
}

/** Also removes draw.io's editable copy and its dark colours, because a picture is always displayed on white. */
function stripSvg(source: Uint8Array): BarePicture {
	const svg = toBinary(source)
		.replace(/<metadata(?:\s[^<>]*)?(?<!\/)>.*?(?:<\/metadata>|$)| content="&lt;mxfile[^"]*"/gs, "")
		.replace(/color-scheme: ?light dark/g, "color-scheme: light")
		.replace(/(?<=data:image\/(?:jpe?g|png|webp);base64,)[^"')]+/g, (base64) =>
			btoa(toBinary(withoutMetadata(fromBinary(atob(base64.replace(/&#\w+;/g, "")))))),
		);
	if (!/<\/(?:\w+:)?svg\s*>|<svg[^<>]*\/>/.test(svg)) throw new RangeError("the file is truncated");
	return { bytes: fromBinary(svg), orientation: 1 };
}

/** Undefined if the file is truncated, malformed or of another type. */
export function splitMetadata(source: Uint8Array): BarePicture | undefined {
	const type = readHeader(source)?.type ?? "";
	try {
		if (type === "svg") return stripSvg(source);
		return type in partReaders ? stripRaster(source, type as keyof typeof partReaders) : undefined;
	} catch {
		return undefined;
	}
}

/** For callers without a codec: a JPEG that is not upright keeps that one tag. Other files are returned unchanged. */
export function withoutMetadata(source: Uint8Array): Uint8Array {
	const { bytes = source, orientation = 1 } = splitMetadata(source) ?? {};
	if (orientation === 1 || readHeader(bytes)?.type !== "jpg") return bytes;
	const exif = `Exif\0\0MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0${String.fromCharCode(orientation)}\0\0\0\0\0\0`;
	return fromBinary(`\xff\xd8\xff\xe1\0\x22${exif}${toBinary(bytes.subarray(2))}`);
}
