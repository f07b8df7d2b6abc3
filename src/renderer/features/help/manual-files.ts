/** Reads the manual's files. The one-file page has them in memory; other hosts serve them. */
import type { Manual } from "./manual.ts";

const manualPath = "docs/manual.json";
const pictureUrls = new Map<string, string>();

/** @returns undefined outside the one-file page */
export function readEmbeddedText(path: string): string | undefined {
	const bytes = window.quorate?.readFile?.(path);
	return bytes === undefined ? undefined : new TextDecoder().decode(bytes);
}

export async function readManual(): Promise<Manual> {
	return JSON.parse(readEmbeddedText(manualPath) ?? (await (await fetch(manualPath)).text())) as Manual;
}

export function pictureUrl(path: string): string {
	const bytes = window.quorate?.readFile?.(path);
	if (bytes === undefined) return path;
	const url = pictureUrls.get(path) ?? URL.createObjectURL(new Blob([new Uint8Array(bytes)], { type: "image/png" }));
	pictureUrls.set(path, url);
	return url;
}
