/**
 * What is built into out/: the main process and its threads (ECMAScript modules), the preload
 * script (one CommonJS file, as a sandboxed renderer demands) and the window's page.
 */
import { builtinModules } from "node:module";
import { resolve } from "node:path";
import { defineConfig } from "electron-vite";
import type { Plugin } from "vite";
import { bundleInMemory, keepConstants } from "./scripts/bundle.ts";
import { fileSummaries } from "./scripts/file-summaries.ts";
import { lazyParsers, parsersFile } from "./scripts/lazy-parsers.ts";
import { nodeProgram } from "./scripts/node-program.ts";
import { pictureCodec } from "./scripts/picture-codec.ts";
import { rendererConfig } from "./scripts/renderer-config.ts";
import { engineAssets } from "./scripts/sandbox/engine-assets.ts";
import { licenseListName } from "./scripts/third-party-notices.ts";

const root = import.meta.dirname;
/** The bundles also run in the Node 24 of the tests' Electron, and in the Node 22 of the tests under Wine. */
const nodeTarget = "node22";
/**
 * Everything else is bundled. The database is native code, Electron brings itself, and the sockets do without their two
 * accelerators.
 */
const external = [
	"electron",
	"better-sqlite3",
	"bufferutil",
	"utf-8-validate",
	...builtinModules.flatMap((name) => [name, `node:${name}`]),
];

/** Programs that share their common parts as chunks. */
const mainEntries = {
	electron: resolve(root, "src/main/electron.ts"),
	cli: resolve(root, "src/main/cli.ts"),
	web: resolve(root, "src/main/web.ts"),
	"recorder-thread": resolve(root, "src/main/session-store/recorder-thread.ts"),
	"reader-thread": resolve(root, "src/main/log-queries/reader-thread.ts"),
	"progress-thread": resolve(root, "src/main/teaching/progress/progress-thread.ts"),
	"picture-thread": resolve(root, "src/main/pictures/picture-thread.ts"),
	"coupling-thread": resolve(root, "src/main/threads/coupling/coupling-thread.ts"),
	"work-thread": resolve(root, "src/main/teaching/assignment/work-thread.ts"),
};

/**
 * Bundles one entry into a single file without chunks. A thread that starts resolves, reads and parses every file it
 * imports, and V8 optimises references within a module better than imports.
 */
function standaloneEntry(name: string, path: string): Plugin {
	return {
		name: `quorate:standalone-${name}`,
		apply: "build",
		async buildStart() {
			const chunks = await bundleInMemory({
				root,
				target: nodeTarget,
				input: { [name]: resolve(root, path) },
				external,
				plugins: [lazyParsers()],
				onLicenses: (source) => this.emitFile({ type: "asset", fileName: licenseListName(name), source }),
				output: { format: "es", codeSplitting: false, entryFileNames: "[name].js" },
			});
			for (const { fileName, code } of chunks) this.emitFile({ type: "asset", fileName, source: code });
		},
	};
}

export default defineConfig({
	main: {
		// read-excel-file imports fflate, whose Node build declares a `require` that collides with the bundler's own.
		resolve: { alias: [{ find: /^fflate$/, replacement: "fflate/browser" }] },
		plugins: [
			standaloneEntry("supervisor-thread", "src/main/threads/nodes/supervisor-thread.ts"),
			standaloneEntry("cluster-thread", "src/main/simulation/cluster-thread.ts"),
			standaloneEntry("batch-thread", "src/main/batch/batch-thread.ts"),
			standaloneEntry("module-thread", "src/main/sandbox/module-thread.ts"),
			nodeProgram({ root, target: nodeTarget, external, folder: "node-program" }),
			engineAssets(),
			pictureCodec(),
			fileSummaries(root),
			lazyParsers(),
			parsersFile({ root, target: nodeTarget, external }),
		],
		build: {
			externalizeDeps: false,
			target: nodeTarget,
			license: { fileName: licenseListName("main") },
			rolldownOptions: {
				input: mainEntries,
				external,
				// The programs of threads are bundled by plugins, which takes time.
				checks: { bundlerTimings: false },
				output: {
					...keepConstants,
					format: "es",
					entryFileNames: "[name].js",
					chunkFileNames: "chunks/[name]-[hash].js",
				},
			},
		},
	},
	preload: {
		build: {
			externalizeDeps: false,
			target: nodeTarget,
			license: { fileName: licenseListName("preload") },
			rolldownOptions: {
				input: { index: resolve(root, "src/preload/index.ts") },
				output: { format: "cjs", entryFileNames: "[name].cjs", codeSplitting: false },
			},
		},
	},
	renderer: rendererConfig,
});
