/** Converts between a file's bytes and the editor's text, without loss. Pure. */
import { bytesOfText, textOfBytes } from "../../common/byte-text.ts";
import { missingVersion, versionOf } from "../file-version.ts";

export function encodeFile(text: string): { readonly content: Uint8Array; readonly version: string } {
	const content = bytesOfText(text);
	return { content, version: versionOf(content) };
}

export const decodeFile = (content: Uint8Array): string => textOfBytes(content);

export const isMissing = ({ version }: { readonly version: string }): boolean => version === missingVersion;
