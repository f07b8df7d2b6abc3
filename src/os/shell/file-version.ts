/** Names the contents of a file, so that the editor and the shell can tell whether it has changed. Pure. */
import { contentSum } from "../common/content.ts";

export const missingVersion = "none";

/** @param content null if the file does not exist */
export function versionOf(content: Uint8Array | null): string {
	return content === null ? missingVersion : contentSum(content).toString(16).padStart(8, "0");
}
