/** Checks and encodes the pictures that a lesson's source names, for the parser. Pure. */
import { createCodeTest } from "../text/lesson-text.ts";
import { readHeader, splitMetadata, withoutMetadata } from "./picture-metadata.ts";
import { decodePercent, findName, pictureNameOf, storedNameOf } from "./picture-paths.ts";
import {
	describeDamage,
	findReferences,
	type LoadedPictures,
	megabyte,
	type Pictures,
	pathsIn,
	pictureLimits,
	pictureProblem,
	type TakenPictures,
	toDataUrl,
} from "./pictures.ts";
import { findSvgProblem } from "./svg-check.ts";

/** Stored pictures are not checked for these problems, so that a saved assignment with a broken picture still opens. */
function findContentProblem(path: string, bytes: Uint8Array): string | null {
	if (splitMetadata(bytes) === undefined) return describeDamage(path);
	const problem = readHeader(bytes)?.type === "svg" ? findSvgProblem(bytes) : undefined;
	return problem === undefined ? null : `${path} ${problem}`;
}

/** Removes their metadata, and takes as many as the limits allow. */
export function loadPictures(lessonText: string, files: TakenPictures = {}): LoadedPictures {
	const { count, totalBytes } = pictureLimits;
	const overLimit = `a lesson can have ${count} pictures, with ${totalBytes / megabyte} MB in all`;
	const pictures: { [name: string]: string } = {};
	const problems = new Map<string, string>();
	let usedBytes = 0;
	for (const [index, path] of pathsIn(lessonText).entries()) {
		const missing = index < count ? `there is no file ${path} beside the lesson` : overLimit;
		const file = files[findName(path, Object.keys(files)) ?? path] ?? missing;
		if (typeof file === "string") {
			problems.set(path, file);
			continue;
		}
		const bytes = withoutMetadata(file);
		const fits = index < count && usedBytes + bytes.length <= totalBytes;
		const problem = pictureProblem(path, bytes) ?? (fits ? findContentProblem(path, bytes) : overLimit);
		if (problem === null) {
			pictures[storedNameOf(path)] = toDataUrl(bytes);
			usedBytes += bytes.length;
		} else problems.set(path, problem);
	}
	return { pictures, problems };
}

const spellsName = (address: string, name: string): boolean => decodePercent(address).replace(/^\.\//, "") === name;

/** From the stored name of a picture to its new address; undefined leaves the address as it is. */
type Rename = (name: string) => string | undefined;

function rewriteAddresses(markdown: string, rename: Rename): string {
	const references = findReferences(markdown);
	if (references.length === 0) return markdown;
	const isInCode = createCodeTest(markdown);
	return references.reduceRight((text, { address, at, end }) => {
		const stored = pictureNameOf(address);
		const name = stored === undefined ? undefined : rename(stored);
		if (name === undefined || isInCode(at) || spellsName(address, name)) return text;
		return `${text.slice(0, at)}<${name}>${text.slice(end)}`;
	}, markdown);
}

/** Replaces addresses in all texts by stored names, which are the only addresses that earlier releases resolve. */
export function withStoredAddresses<Content>(content: Content, pictures: Pictures): Content {
	if (Object.keys(pictures).length === 0) return content;
	return withAddresses(content, (name) => (name in pictures ? name : undefined));
}

export function withAddresses<Content>(content: Content, rename: Rename): Content {
	const rewrite = (value: unknown): unknown => {
		if (typeof value === "string") return rewriteAddresses(value, rename);
		if (Array.isArray(value)) return value.map(rewrite);
		if (typeof value !== "object" || value === null) return value;
		return Object.fromEntries(Object.entries(value).map(([key, entry]) => [key, rewrite(entry)]));
	};
	return rewrite(content) as Content;
}
