/**
 * The pictures of a lesson: files beside it, which its texts name as `![description](ring.png)`. A parsed lesson
 * carries them as data URLs. They must only be displayed in `img` elements, where SVG runs and loads nothing. Pure.
 */
import { type ImageMeta, imageMeta } from "image-meta";
import { type Infer, text, z } from "../../shared/encoding/schema.ts";
import { readNumberRows, substituteNumbers } from "./numbers.ts";

declare const atob: (base64: string) => string;
declare const btoa: (binary: string) => string;

const megabyte = 1_048_576;

export const pictureLimits = {
	fileBytes: megabyte,
	/** All pictures of a lesson. With its labs, it still fits into one frame from the window. */
	totalBytes: 2 * megabyte,
	/** Per lesson. */
	count: 50,
	/** Of the width and of the height. */
	pixels: 4_096,
} as const;

export type PictureFiles = { readonly [name: string]: Uint8Array };

const mediaTypes = new Map([
	["png", "image/png"],
	["jpg", "image/jpeg"],
	["gif", "image/gif"],
	["webp", "image/webp"],
	["svg", "image/svg+xml"],
]);
/** A file name without a folder that is safe on every file system. */
const namePattern =
	/^(?!(?:con|prn|aux|nul|com\d|lpt\d)\.)[\p{L}\p{N}_][\p{L}\p{M}\p{N} _.,()+@=-]{0,99}\.(?:png|jpe?g|gif|webp|svg)$/iu;
const referencePattern =
	/!\[(?:\\.|[^[\]\\]|\[[^[\]]*\]){0,2000}\]\(\s*(?:<([^<>\n]+)>|((?:[^\s()]|\([^\s()]*\)){1,1000}))/g;
const urlCharsMax = 2 * pictureLimits.fileBytes;

export const isPictureName = (name: string): boolean => namePattern.test(name);

/** The file that an address in Markdown means. Undefined unless it is a picture beside the lesson. */
export function pictureNameOf(address: string): string | undefined {
	try {
		const name = decodeURIComponent(address).replace(/^\.\//, "");
		return isPictureName(name) ? name : undefined;
	} catch {
		return undefined;
	}
}

/** All strings in plain data. */
export function textsIn(content: unknown): readonly string[] {
	if (typeof content === "string") return [content];
	return typeof content === "object" && content !== null ? Object.values(content).flatMap(textsIn) : [];
}

function namesIn(content: unknown): readonly string[] {
	const references = textsIn(content).flatMap((markdown) => [...markdown.matchAll(referencePattern)]);
	return [...new Set(references.flatMap(([, inBrackets, bare = ""]) => pictureNameOf(inBrackets ?? bare) ?? []))];
}

/** The files that a lesson's source names as pictures, with any row of its `numbers`. Each name is safe in a path. */
export function findPictureNames(lessonText: string): readonly string[] {
	return namesIn([lessonText, ...readNumberRows(lessonText).map((row) => substituteNumbers(lessonText, row))]);
}

function readHeader(bytes: Uint8Array): (ImageMeta & { readonly mediaType: string }) | undefined {
	try {
		const header = imageMeta(bytes);
		const mediaType = mediaTypes.get(header.type ?? "");
		return mediaType === undefined ? undefined : { ...header, mediaType };
	} catch {
		return undefined;
	}
}

const toBinary = (bytes: Uint8Array): string => Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");

/** Why a file cannot be a lesson's picture; null if it can. Its content decides its type. */
export function pictureProblem(name: string, bytes: Uint8Array): string | null {
	const { fileBytes, pixels } = pictureLimits;
	if (!isPictureName(name)) return `${name} needs a simple name that ends in .png, .jpg, .gif, .webp or .svg`;
	if (bytes.length > fileBytes) return `${name} is larger than ${fileBytes / megabyte} MB; save a smaller copy`;
	const header = readHeader(bytes);
	if (header === undefined) return `${name} is not a PNG, JPEG, GIF, WebP or SVG picture with a width and a height`;
	if (header.width > pixels || header.height > pixels)
		return `${name} has ${header.width} × ${header.height} pixels; the limit is ${pixels} × ${pixels}`;
	if (header.type === "svg" && !toBinary(bytes).includes("http://www.w3.org/2000/svg"))
		return `${name} needs xmlns="http://www.w3.org/2000/svg" in its <svg> tag`;
	return null;
}

const urlPrefixFor = (bytes: Uint8Array): string => `data:${readHeader(bytes)?.mediaType};base64,`;

export const base64Of = (url: string): string => url.slice(url.indexOf(",") + 1);

function isValidPicture([name, url]: readonly [string, string]): boolean {
	const base64 = base64Of(url);
	if (url.length > urlCharsMax || base64.length % 4 !== 0 || !/^[A-Za-z0-9+/]+={0,2}$/.test(base64)) return false;
	const binary = atob(base64);
	const bytes = new Uint8Array(binary.length).map((_, index) => binary.charCodeAt(index));
	return pictureProblem(name, bytes) === null && url.startsWith(urlPrefixFor(bytes));
}

/** Data URLs by file name. */
export const picturesSchema = z
	.record(z.string().regex(namePattern), text(urlCharsMax))
	.refine((pictures) => Object.entries(pictures).every(isValidPicture), "a picture is damaged or too large");
export type Pictures = Infer<typeof picturesSchema>;

/** To be spread into stored data, which has no such field without pictures. */
export type PicturesField = { readonly pictures?: Pictures | undefined };

/** The pictures that the texts in `content` use. Sorted, because their order could reveal the answer to a question. */
export function picturesUsedBy(content: unknown, available: Pictures = {}): PicturesField {
	const names = namesIn(content).toSorted();
	const entries = names.flatMap((name) => (available[name] === undefined ? [] : [[name, available[name]]]));
	return entries.length === 0 ? {} : { pictures: Object.fromEntries(entries) };
}

export interface LoadedPictures {
	readonly pictures: Pictures;
	/** Why each of the others is left out, by name. */
	readonly problems: ReadonlyMap<string, string>;
}

/** Encodes the pictures that a lesson's source names, as far as the limits allow. */
export function loadPictures(lessonText: string, files: PictureFiles = {}): LoadedPictures {
	const { count, totalBytes } = pictureLimits;
	const overLimit = `a lesson can have ${count} pictures, with ${totalBytes / megabyte} MB in all`;
	const pictures: { [name: string]: string } = {};
	const problems = new Map<string, string>();
	let usedBytes = 0;
	for (const [index, name] of namesIn(lessonText).entries()) {
		const bytes = files[name];
		if (bytes === undefined) {
			problems.set(name, index < count ? `there is no file ${name} beside the lesson` : overLimit);
			continue;
		}
		const fits = index < count && usedBytes + bytes.length <= totalBytes;
		const problem = pictureProblem(name, bytes) ?? (fits ? null : overLimit);
		if (problem === null) {
			pictures[name] = urlPrefixFor(bytes) + btoa(toBinary(bytes));
			usedBytes += bytes.length;
		} else problems.set(name, problem);
	}
	return { pictures, problems };
}
