/**
 * Bundles Node programs and their dependencies in memory. Used for worker thread code, which is not an entry of the
 * main build.
 */
import { build, type Plugin, type Rolldown } from "vite";
import { licenseListName } from "./third-party-notices.ts";

export interface BundleOptions {
	readonly root: string;
	/** Node version to target, such as `node26`. */
	readonly target: string;
	/** Entry files by program name. */
	readonly input: { readonly [name: string]: string };
	/** Modules resolved at run time instead of bundled. */
	readonly external: readonly string[];
	readonly output: Rolldown.OutputOptions;
	readonly plugins?: readonly Plugin[];
	/** Receives the JSON list of the bundled packages and their licences. */
	readonly onLicenses?: (json: string | Uint8Array) => void;
}

/** Vite turns top-level constants into variables, whose values V8 cannot compile into the code that uses them. */
export const keepConstants = { topLevelVar: false } as const;

export async function bundleInMemory({
	root,
	target,
	input,
	external,
	output,
	plugins = [],
	onLicenses,
}: BundleOptions): Promise<readonly Rolldown.OutputChunk[]> {
	const license = onLicenses !== undefined && { fileName: licenseListName("bundle") };
	const result = (await build({
		root,
		configFile: false,
		logLevel: "warn",
		plugins: [...plugins],
		ssr: { noExternal: true },
		build: {
			ssr: true,
			write: false,
			target,
			minify: false,
			license,
			rolldownOptions: { input: { ...input }, external: [...external], output: { ...keepConstants, ...output } },
		},
	})) as Rolldown.RolldownOutput;
	for (const file of result.output)
		if (file.type === "asset" && file.fileName === licenseListName("bundle")) onLicenses?.(file.source);
	return result.output.filter((file) => file.type === "chunk");
}
