/**
 * The pictures of a lesson: files in its folder, which its texts name as `![description](ring.png)`. A parsed lesson
 * carries them as data URLs. They must only be displayed in `img` elements, where SVG runs and loads nothing. Pure.
 */
import { type Infer, text, z } from "../../../shared/encoding/schema.ts";
import { normaliseText } from "../../../shared/text/typed-text.ts";
import { readNumberRows, substituteNumbers } from "../parsing/numbers.ts";
import { fromBinary, readHeader, toBinary } from "./picture-metadata.ts";
import { isPicturePath, picturePathOf, storedNameOf, storedNamePattern } from "./picture-paths.ts";

declare const atob: (base64: string) => string;
declare const btoa: (binary: string) => string;

export const megabyte = 1_048_576;

export const pictureLimits = {
	fileBytes: megabyte,
	/** All pictures of a lesson. With its labs, it still fits into one frame from the window. */
	totalBytes: 2 * megabyte,
	/** Per lesson. */
	count: 50,
	/** Of the width and of the height. */
	pixels: 4_096,
} as const;

/** Of a file before it is shrunk. The area is that of a 64 megapixel camera. */
export const sourceLimits = { fileBytes: 50 * megabyte, megapixels: 65 } as const;

export type PictureFiles = { readonly [name: string]: Uint8Array };
/** Each picture's bytes, or why it cannot be used. */
export type TakenPictures = { readonly [name: string]: Uint8Array | string };

const mediaTypes = new Map([
	["png", "image/png"],
	["jpg", "image/jpeg"],
	["gif", "image/gif"],
	["webp", "image/webp"],
	["svg", "image/svg+xml"],
]);
const referencePattern =
	/!\[(?:\\.|[^[\]\\]|\[[^[\]]*\]){0,2000}\]\(\s*(<[^<>\n]+>|(?:\\[()]|[^\s()\\]|\\(?![()])|\([^\s()]*\)){1,1000})/g;
const escapedPunctuation = /\\([\p{P}\p{S}])/gu;
const urlCharsMax = 2 * pictureLimits.fileBytes;

export const isHeicName = (name: string): boolean => /\.hei[cf]$/i.test(name);
export const heicAdvice = "which most browsers cannot show; export it as a JPEG";

/** All strings in plain data. */
export function textsIn(content: unknown): readonly string[] {
	if (typeof content === "string") return [content];
	return typeof content === "object" && content !== null ? Object.values(content).flatMap(textsIn) : [];
}

interface PictureReference {
	/** As the lexer reports it: without angle brackets and escapes. */
	readonly address: string;
	/** The range of the address as it is written. */
	readonly at: number;
	readonly end: number;
}

export function findReferences(markdown: string): readonly PictureReference[] {
	return [...markdown.matchAll(referencePattern)].map(({ 0: reference, 1: written = "", index }) => ({
		address: written.replace(/^<(.*)>$/, "$1").replace(escapedPunctuation, "$1"),
		at: index + reference.length - written.length,
		end: index + reference.length,
	}));
}

/** The paths of the pictures that the texts in `content` name. */
export function pathsIn(content: unknown): readonly string[] {
	const references = textsIn(content).flatMap(findReferences);
	return [...new Set(references.flatMap(({ address }) => picturePathOf(address) ?? []))];
}

/** The paths that a lesson's source names as pictures, with any row of its `numbers`. None leaves its folder. */
export function findPicturePaths(lessonText: string): readonly string[] {
	const { text } = normaliseText(lessonText);
	const rows = readNumberRows(text);
	return pathsIn(rows.length === 0 ? text : rows.map((row) => substituteNumbers(text, row)));
}

export const describeDamage = (name: string): string => `${name} is incomplete or damaged; save it again`;

/** Why a file cannot become a lesson's picture, even if it is shrunk; null if it can. Its content decides its type. */
export function sourceProblem(name: string, bytes: Uint8Array): string | null {
	const { fileBytes, megapixels } = sourceLimits;
	if (bytes.length > fileBytes) return `${name} is larger than ${fileBytes / megabyte} MB; save a smaller copy`;
	const { type = "", width = 0, height = 0 } = readHeader(bytes) ?? {};
	if (/^ftyphei[cx]/.test(toBinary(bytes.subarray(4, 12))) || isHeicName(name))
		return `${name} is a HEIC photo, ${heicAdvice}`;
	if (!isPicturePath(name)) return `${name} needs an ordinary name that ends in .png, .jpg, .gif, .webp or .svg`;
	if (!mediaTypes.has(type)) return `${name} is not a PNG, JPEG, GIF, WebP or SVG picture with a width and a height`;
	if (width * height > megapixels * 1_000_000)
		return `${name} has ${width} × ${height} pixels; the limit is ${megapixels} megapixels`;
	return null;
}

/** Why a file cannot be a lesson's picture as it is; null if it can. */
export function pictureProblem(name: string, bytes: Uint8Array): string | null {
	const { fileBytes, pixels } = pictureLimits;
	if (bytes.length > fileBytes) return `${name} is larger than ${fileBytes / megabyte} MB; save a smaller copy`;
	const { type, width = 0, height = 0 } = readHeader(bytes) ?? {};
	if (width > pixels || height > pixels)
		return `${name} has ${width} × ${height} pixels; the limit is ${pixels} × ${pixels}`;
	if (type === "svg" && !toBinary(bytes).includes("http://www.w3.org/2000/svg"))
		return `${name} needs xmlns="http://www.w3.org/2000/svg" in its <svg> tag`;
	return sourceProblem(name, bytes);
}

const urlPrefixFor = (bytes: Uint8Array): string => `data:${mediaTypes.get(readHeader(bytes)?.type ?? "")};base64,`;

export const toDataUrl = (bytes: Uint8Array): string => urlPrefixFor(bytes) + btoa(toBinary(bytes));

export const base64Of = (url: string): string => url.slice(url.indexOf(",") + 1);

function isValidPicture([name, url]: readonly [string, string]): boolean {
	const base64 = base64Of(url);
	if (url.length > urlCharsMax || base64.length % 4 !== 0 || !/^[A-Za-z0-9+/]+={0,2}$/.test(base64)) return false;
	const bytes = fromBinary(atob(base64));
	return pictureProblem(name, bytes) === null && url.startsWith(urlPrefixFor(bytes));
}

/** Data URLs by stored name. */
export const picturesSchema = z
	.record(z.string().regex(storedNamePattern), text(urlCharsMax))
	.refine((pictures) => Object.entries(pictures).every(isValidPicture), "a picture is damaged or too large");
export type Pictures = Infer<typeof picturesSchema>;

/** To be spread into stored data, which has no such field without pictures. */
export type PicturesField = { readonly pictures?: Pictures | undefined };

/** The pictures that the texts in `content` use. Sorted, because their order could reveal the answer to a question. */
export function picturesUsedBy(content: unknown, available: Pictures = {}): PicturesField {
	const names = pathsIn(content).map(storedNameOf).toSorted();
	const entries = names.flatMap((name) => (available[name] === undefined ? [] : [[name, available[name]]]));
	return entries.length === 0 ? {} : { pictures: Object.fromEntries(entries) };
}

export interface LoadedPictures {
	readonly pictures: Pictures;
	/** Why each of the others is left out, by path. */
	readonly problems: ReadonlyMap<string, string>;
}
