/** Bundles the three scripts of the one-file page: its loader, its workers and the window. */
import { readFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { basename, join } from "node:path";
import { build, defaultClientConditions, normalizePath, type Plugin, type PluginOption, type Rolldown } from "vite";
import { deferredPrefix, programRoot } from "../../src/main/one-file/page-protocol.ts";
import { rootDirectory } from "../build-state.mjs";
import { keepConstants } from "../bundle.ts";
import { pageParsers } from "../lazy-parsers.ts";
import { reactPlugin, rendererConfig } from "../renderer-config.ts";
import { buildTarget } from "../supported-browsers.ts";
import type { LicenseEntry } from "../third-party-notices.ts";

export interface Bundle {
	/** The entry, which is also `main.js` of `scripts`. */
	readonly script: string;
	readonly scripts: { readonly [name: string]: string };
	readonly style: string;
	readonly licenses: readonly LicenseEntry[];
}

const fromRoot = (path: string): string => normalizePath(join(rootDirectory, path));
const nodeGlobals = ["Buffer", "SharedArrayBuffer", "process", "setImmediate", "setInterval", "setTimeout"];

/** The build fails on a module without a replacement, and on a name that the replacement does not export. */
function replaceNode(): Plugin {
	const { paths } = JSON.parse(readFileSync(fromRoot("tsconfig.page.json"), "utf8")).compilerOptions;
	return {
		name: "quorate:replace-node",
		enforce: "pre",
		resolveId: {
			filter: { id: /^[a-z]/ },
			handler(id, importer) {
				if (Object.hasOwn(paths, id)) return fromRoot(paths[id][0]);
				return isBuiltin(id) ? this.error(`${importer} imports ${id}, which src/main/one-file/node lacks`) : null;
			},
		},
		transform: {
			filter: { id: { include: fromRoot("src/main/**"), exclude: fromRoot("src/main/one-file/**") } },
			handler(code) {
				const names = nodeGlobals.filter((name) => !code.includes(`import { ${name} }`));
				return `import { ${names.join(", ")} } from ${JSON.stringify(fromRoot("src/main/one-file/node/globals.ts"))};${code}`;
			},
		},
	};
}

/** Runs first, or Vite would bundle the files that SQLite and zstd can load by URL. */
const fixModuleLocation: Plugin = {
	name: "quorate:module-location",
	enforce: "pre",
	transform: {
		filter: { id: /\/(src\/main|sqlite-wasm|zstd-wasm)\//, code: "import.meta." },
		handler: (code) =>
			code
				.replaceAll("import.meta.dirname", `"${programRoot}/out/main"`)
				.replaceAll("import.meta.url", `"file://${programRoot}/out/main/"`),
	},
};

/** Large packages that the start page does not use. Loading them must have no side effects. */
const deferredPackages = ["cytoscape", "temml", "sucrase", "@lezer/python", "yaml", "mdast-util-from-markdown"];

/** For src/main/one-file/window-chunks.ts. */
const windowChunks: Rolldown.OutputOptions = {
	format: "cjs",
	dynamicImportInCjs: false,
	postBanner: "document.currentScript.run = (function (require, exports) {",
	postFooter: "});",
	codeSplitting: {
		groups: [
			...deferredPackages.map((name) => ({
				name: deferredPrefix + basename(name),
				test: (id: string) => normalizePath(id).includes(`/node_modules/${name}/`),
			})),
			{ name: "initial", tags: ["$initial"] },
		],
	},
};

async function bundle(entry: string, options: Rolldown.OutputOptions, plugins: PluginOption[]): Promise<Bundle> {
	const { output } = (await build({
		root: rootDirectory,
		configFile: false,
		logLevel: "warn",
		plugins: [...plugins, pageParsers()],
		resolve: { ...rendererConfig.resolve, conditions: ["worker", ...defaultClientConditions] },
		build: {
			write: false,
			target: buildTarget,
			assetsInlineLimit: Infinity,
			chunkSizeWarningLimit: Infinity,
			cssCodeSplit: false,
			modulePreload: false,
			reportCompressedSize: false,
			license: { fileName: "licenses.json" },
			rolldownOptions: {
				input: fromRoot(entry),
				// Only Vite's unused preload helper still has `import.meta`.
				checks: { bundlerTimings: false, emptyImportMeta: false },
				output: {
					...keepConstants,
					strict: true,
					codeSplitting: false,
					entryFileNames: "main.js",
					chunkFileNames: "[name].js",
					// One wider character would make the browser store, copy and hash a script with two bytes for each.
					minify: { compress: true, mangle: true, codegen: { asciiOnly: true } },
					...options,
				},
			},
		},
	})) as Rolldown.RolldownOutput;
	const readAssets = (extension: string): string =>
		output
			.map((file) => (file.type === "asset" && file.fileName.endsWith(extension) ? Buffer.from(file.source) : ""))
			.join("");
	const scripts = Object.fromEntries(
		output.flatMap((file) => (file.type === "chunk" ? [[file.fileName, file.code]] : [])),
	);
	return { script: output[0].code, scripts, style: readAssets(".css"), licenses: JSON.parse(readAssets(".json")) };
}

export const bundleLoader = (): Promise<Bundle> =>
	bundle("src/main/one-file/loader.ts", { format: "es" }, [fixModuleLocation]);
export const bundleWindow = (): Promise<Bundle> => bundle("src/renderer/main.tsx", windowChunks, [reactPlugin()]);
/** A classic script, because a page from a file cannot start a module as a worker. */
export const bundleWorker = (): Promise<Bundle> =>
	bundle("src/main/one-file/worker.ts", { format: "iife" }, [fixModuleLocation, replaceNode()]);
