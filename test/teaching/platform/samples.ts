/** Texts for the tests of the platform's size limit. */
import { createHash } from "node:crypto";

/** The same for each `seed`. A copy needs about one character for each of these. */
export function incompressibleText(length: number, seed = 0): string {
	return createHash("shake256", { outputLength: length }).update(String(seed)).digest("base64").slice(0, length);
}
