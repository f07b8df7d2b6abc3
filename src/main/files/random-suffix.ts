/** Makes a file name unique among processes and computers that share a folder. */
import { randomBytes } from "node:crypto";
import { basename } from "node:path";

export const randomSuffix = (): string => randomBytes(6).toString("hex");

/** A character takes up to 3 bytes, and most file systems limit a name to 255. */
const nameCharsMax = 64;

/** A name for a temporary file beside `path`, which neither the user nor a concurrent writer has chosen. */
export function uniqueNameFor(path: string): string {
	return `${basename(path).slice(0, nameCharsMax)}.${randomSuffix()}`;
}
