/** Converts between a file's bytes and the editor's text. A byte order mark stays. No rendering. */
import { missingVersion, versionOfText } from "../../../../shared/shell/file-version.ts";

export function encodeFile(text: string): { readonly content: Uint8Array; readonly version: string } {
	return { content: new TextEncoder().encode(text), version: versionOfText(text.toWellFormed()) };
}

export const decodeFile = (content: Uint8Array): string =>
	new TextDecoder("utf-8", { ignoreBOM: true }).decode(content);

export const isMissing = ({ version }: { readonly version: string }): boolean => version === missingVersion;
