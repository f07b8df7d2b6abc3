/** Reads the program and the payload out of the page's own document. */
import { type ArchiveIndex, type FileContents, type PagePayload, renderPage } from "../files/page-html.ts";
import { isForWorkers, pageFiles } from "./page-protocol.ts";
import { decompressAtMost, startZstd } from "./zstd.ts";

const textOf = (name: string): string => document.getElementById(`quorate-${name}`)?.textContent ?? "";
const parseJson = (bytes: Uint8Array | undefined): unknown => JSON.parse(new TextDecoder().decode(bytes));

function decodeBase64(base64: string): Uint8Array {
	const { fromBase64 } = Uint8Array as { fromBase64?(text: string): Uint8Array };
	if (fromBase64 !== undefined) return fromBase64(base64);
	const text = atob(base64);
	const bytes = new Uint8Array(text.length);
	for (let index = 0; index < text.length; index++) bytes[index] = text.charCodeAt(index);
	return bytes;
}

export async function unpackProgram(): Promise<FileContents> {
	const [indexJson, zstd, packed] = textOf("archive").split(" ").map(decodeBase64);
	if (zstd === undefined || packed === undefined) throw new Error("The file is incomplete");
	const index = parseJson(indexJson) as ArchiveIndex;
	const totalBytes = index.reduce((sum, [, bytes]) => sum + bytes, 0);
	await startZstd(zstd);
	let rest = decompressAtMost(packed, totalBytes);
	const files: { [path: string]: Uint8Array } = { [pageFiles.zstd]: zstd };
	for (const [path, bytes] of index) {
		// Posting a view to a worker would copy its whole buffer.
		files[path] = isForWorkers(path) ? rest.slice(0, bytes) : rest.subarray(0, bytes);
		rest = rest.subarray(bytes);
	}
	return files;
}

export function unpackPayload(): PagePayload | null {
	if (textOf("payload") === "") return null;
	const [indexJson, ...contents] = textOf("payload").split(" ").map(decodeBase64);
	const { names, ...header } = parseJson(indexJson) as Omit<PagePayload, "files"> & {
		readonly names: readonly string[];
	};
	if (contents.length !== names.length) throw new Error("The file is incomplete");
	return { ...header, files: Object.fromEntries(contents.map((bytes, index) => [names[index], bytes])) };
}

/** Renders it again, because extensions and learning platforms add to the document. */
export function renderBarePage(): string {
	const policy = document.getElementById("quorate-policy")?.getAttribute("content") ?? "";
	const texts = { style: textOf("style"), check: textOf("check"), loader: textOf("loader") };
	return renderPage({ policy, ...texts, archive: textOf("archive") });
}
