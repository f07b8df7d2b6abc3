/** Bundles Node programs and their dependencies in memory. Used for worker thread code, which is not an entry of the main build. */
import { build, type Rolldown } from "vite";

export interface BundleOptions {
	readonly root: string;
	/** Node version to target, such as `node24`. */
	readonly target: string;
	/** Entry files by program name. */
	readonly input: { readonly [name: string]: string };
	/** Modules resolved at run time instead of bundled. */
	readonly external: readonly string[];
	readonly output: Rolldown.OutputOptions;
}

export async function bundleInMemory({ root, target, input, external, output }: BundleOptions): Promise<readonly Rolldown.OutputChunk[]> {
	const result = (await build({
		root,
		configFile: false,
		logLevel: "warn",
		ssr: { noExternal: true },
		build: { ssr: true, write: false, target, minify: false, rolldownOptions: { input: { ...input }, external: [...external], output } },
	})) as Rolldown.RolldownOutput;
	return result.output.filter((file) => file.type === "chunk");
}
