/**
 * Simulates each built-in lesson once, for the tests of every tier and process. The result is kept in a file until the
 * source, a lab or a lesson changes.
 */

import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { rootDirectory, sourceFingerprint } from "../../../scripts/build-state.mjs";
import { replaceFileSync } from "../../../src/main/files/atomic-file.ts";
import { createPlanCache } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { type FilledLesson, fillLesson } from "../../../src/main/teaching/lesson-export/filled-lesson.ts";
import { readTree } from "../../architecture/files.ts";
import { readCachedLesson } from "./cached-lessons.ts";

const cacheFolder = join(rootDirectory, "node_modules", ".cache", "filled-lessons");
const resources = readTree(rootDirectory, ["resources/labs", "resources/lessons"], [""]);
const inputsHash = createHash("sha256")
	.update(JSON.stringify([sourceFingerprint(), ...resources]))
	.digest("hex");

interface CacheEntry {
	readonly inputsHash: string;
	readonly filled: FilledLesson;
}

/** @throws QuorateError `lab-invalid` if a run with the default seed contradicts a claim of the lesson */
export function filledLesson(id: string): FilledLesson {
	const path = join(cacheFolder, `${id}.json`);
	const cached: CacheEntry | null = existsSync(path) ? JSON.parse(readFileSync(path, "utf8")) : null;
	if (cached?.inputsHash === inputsHash) return cached.filled;
	const filled = fillLesson(readCachedLesson(id), createPlanCache());
	replaceFileSync(path, JSON.stringify({ inputsHash, filled } satisfies CacheEntry));
	return filled;
}
