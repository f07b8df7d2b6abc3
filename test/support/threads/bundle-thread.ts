/** Bundles a thread entry into one file, as the build does, so that threads start faster. */
import { mkdtempSync, writeFileSync } from "node:fs";
import { builtinModules } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { bundleInMemory } from "../../../scripts/bundle.ts";

export interface BundledThread {
	readonly entry: URL;
	readonly folder: string;
}

/**
 * Writes the bundle to a temporary folder, which the caller must remove.
 * @param source the entry's TypeScript file
 */
export async function bundleThread(source: URL): Promise<BundledThread> {
	const [chunk] = await bundleInMemory({
		root: fileURLToPath(new URL("../../..", import.meta.url)),
		target: "node26",
		input: { thread: fileURLToPath(source) },
		external: builtinModules.flatMap((name) => [name, `node:${name}`]),
		output: { format: "es", codeSplitting: false },
	});
	if (chunk === undefined) throw new Error("nothing was bundled");
	const folder = mkdtempSync(join(tmpdir(), "quorate-thread-"));
	const file = join(folder, "thread.mjs");
	writeFileSync(file, chunk.code);
	return { entry: pathToFileURL(file), folder };
}
