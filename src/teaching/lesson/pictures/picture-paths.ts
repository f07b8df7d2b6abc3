/**
 * Resolves a picture's address in Markdown to a path inside the lesson's folder, that path to a file, and to the name
 * under which a parsed lesson stores the picture. Pure.
 */
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";
import { isAbsolutePath, programLimits, windowsDevice } from "../../../shared/program/source-path.ts";
import { normaliseLine } from "../../../shared/text/typed-text.ts";

/** The names in assignments, keys and courses. Part of their formats: earlier releases reject any other name. */
export const storedNamePattern =
	/^(?!(?:con|prn|aux|nul|com\d|lpt\d)\.)[\p{L}\p{N}_][\p{L}\p{M}\p{N} _.,()+@=-]{0,99}\.(?:png|jpe?g|gif|webp|svg)$/iu;

const hashChars = 12;

const isSafeSegment = (segment: string): boolean =>
	!/^$|^\.|[\p{Cc}\\]|[. :]$/u.test(segment) && !windowsDevice.test(segment);

/** Whether the path names a picture, and stays inside the lesson's folder on every system. */
export function isPicturePath(path: string): boolean {
	if (storedNamePattern.test(path)) return true;
	if (!/\.(?:png|jpe?g|gif|webp|svg)$/i.test(path) || path.length > programLimits.pathChars) return false;
	return !isAbsolutePath(path) && path.split("/").every(isSafeSegment);
}

export const baseNameOf = (path: string): string => path.slice(path.lastIndexOf("/") + 1);

/** A percent sign that begins no valid sequence is literal, as in `100%.png`. */
export function decodePercent(text: string): string {
	try {
		return decodeURIComponent(text);
	} catch {
		return text;
	}
}

/** Undefined unless the address means a picture in the lesson's folder or one of its subfolders. */
export function picturePathOf(address: string): string | undefined {
	const segments = normaliseLine(decodePercent(address)).split(/[\\/]/);
	const path = segments.filter((segment) => segment !== ".").join("/");
	return isPicturePath(path) ? path : undefined;
}

/** A valid stored name that depends only on the content, with the extension of `fileName`. */
export const hashedName = (content: Uint8Array, fileName: string): string =>
	`picture-${bytesToHex(sha256(content)).slice(0, hashChars)}${fileName.slice(fileName.lastIndexOf("."))}`;

export const storedNameOf = (path: string): string =>
	storedNamePattern.test(path) ? path : hashedName(utf8ToBytes(path.normalize("NFC")), path);

/** The key of an address in a lesson's `pictures`. */
export function pictureNameOf(address: string): string | undefined {
	const path = picturePathOf(address);
	return path === undefined ? undefined : storedNameOf(path);
}

/** Removes the differences that an author cannot see, or that copying to another system introduces. */
const fold = (name: string): string =>
	normaliseLine(decodePercent(name))
		.normalize("NFC")
		.toLowerCase()
		.replaceAll("’", "'")
		.replace(/[:*?"<>|]/g, "_");

export const isSameName = (a: string, b: string): boolean => fold(a) === fold(b);

/** The name itself, or else its only other spelling among `names`. */
export function findName(wanted: string, names: readonly string[]): string | undefined {
	if (names.includes(wanted)) return wanted;
	const matches = names.filter((name) => isSameName(name, wanted));
	return matches.length === 1 ? matches[0] : undefined;
}

/** The paths that a picked file may stand for. The browser does not reveal its folder. */
export function pathsOfPicked(fileName: string, paths: readonly string[]): readonly string[] {
	const matches = paths.filter((path) => isSameName(baseNameOf(path), fileName));
	return matches.filter((path, index) => matches.findIndex((other) => isSameName(other, path)) === index);
}

export const describeNamesakes = (paths: readonly string[]): string =>
	`${paths.join(" and ")} have the same file name, so they cannot be told apart here; rename one of them`;
