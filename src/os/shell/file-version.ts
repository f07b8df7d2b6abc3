/** The version of a file's bytes, as the editor computes it from their text. Pure. */
import { missingVersion, versionOfText } from "../../shared/shell/file-version.ts";
import { textOfBytes } from "../common/byte-text.ts";

/** @param content null if the file does not exist */
export function versionOf(content: Uint8Array | null): string {
	return content === null ? missingVersion : versionOfText(textOfBytes(content));
}
