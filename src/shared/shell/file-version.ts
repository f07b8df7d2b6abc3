/** Names the contents of a file, so that the editor and the shell can tell whether it has changed. Pure. */
import { textHash } from "../hashing/hash.ts";

export const missingVersion = "none";

export const versionOfText = (text: string): string => textHash(text).toString(16).padStart(8, "0");

/** The editor saves with `save FILE -r VERSION`. The version means nothing to users, so displays leave it out. */
export const withoutVersion = (line: string): string => line.replace(/^(save .+) -r (?:[0-9a-f]{8}|none)$/, "$1");
