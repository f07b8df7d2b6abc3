/** Vitest runs this before it loads each test file. Adds the file's CPU time to its metadata, for the report. */
import { afterAll } from "vitest";
import { readProcessTreeCpuSeconds } from "../hosts/process-tree-cpu.ts";

const startSeconds = readProcessTreeCpuSeconds();

// biome-ignore lint/correctness/noEmptyPattern: Vitest reads a hook's fixtures from this pattern
afterAll(({}, file) => {
	const endSeconds = readProcessTreeCpuSeconds();
	if (startSeconds !== undefined && endSeconds !== undefined)
		Object.assign(file.meta, { cpuSeconds: endSeconds - startSeconds });
});
