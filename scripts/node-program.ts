/**
 * Vite plugin that builds the code of node threads in parts: `main.cjs` (the node runtime), `sandbox.cjs`, one part per
 * module with a service's definition, and shared parts. `parts.json` maps services to parts and lists each part's
 * dependencies. A thread loads only the parts that its node uses (src/main/threads/nodes/node-program.ts), because each
 * of up to 200 threads has its own copy.
 */
import { readFileSync } from "node:fs";
import { dirname, relative, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { type Plugin, parseSync, type Rolldown } from "vite";
import type { PartsManifest } from "../src/main/threads/nodes/node-program.ts";
import type * as Registry from "../src/os/registry.ts";
import { bundleInMemory } from "./bundle.ts";
import { licenseListName } from "./third-party-notices.ts";

export interface NodeProgramOptions {
	readonly root: string;
	readonly target: string;
	readonly external: readonly string[];
	/** Output folder, relative to that of the main process. */
	readonly folder: string;
}

const runtimeModules = /[\\/](src[\\/](core|shared|drawing|lab-editor|teaching|contract|main)|node_modules)[\\/]/;
/** Only labs with programs need these. */
const programModules =
	/[\\/](src[\\/]main[\\/]sandbox[\\/]|sandbox-part\.ts|process-memories\.ts|src[\\/]shared[\\/]program[\\/](?!program\.ts))/;
/** Only the nodes with a shell or with jobs need these. */
const shellModules =
	/[\\/](node_modules[\\/](unbash|re2js)[\\/]|src[\\/]shared[\\/](shell[\\/]|text[\\/](line-matcher|grep-pattern)\.ts))/;
const isInCore = (id: string): boolean => runtimeModules.test(id) && !programModules.test(id) && !shellModules.test(id);

const descriptorModules =
	/[\\/]src[\\/]os[\\/]([^\\/]+[\\/]work\.ts$|.*\b((descriptor|profile|narrator|decisions|captions)\.ts$|view[\\/]))/;

interface ServiceModule {
	/** File name of the part, without extension. */
	readonly part: string;
	readonly path: string;
	/** Export name by service name. */
	readonly exportNames: { readonly [service: string]: string };
}

/** The files that a module imports or re-exports by a relative path. */
function importsOf(path: string): readonly string[] {
	const { staticImports, staticExports } = parseSync(path, readFileSync(path, "utf8")).module;
	const requests = [...staticImports, ...staticExports.flatMap(({ entries }) => entries)];
	return requests.flatMap(({ moduleRequest }) => (moduleRequest ? resolve(dirname(path), moduleRequest.value) : []));
}

/** The modules from which the descriptors import the services' definitions. */
async function serviceModules(root: string): Promise<readonly ServiceModule[]> {
	const folder = resolve(root, "src/os");
	const { descriptors } = (await import(pathToFileURL(resolve(folder, "registry.ts")).href)) as typeof Registry;
	const definitions = descriptors.flatMap(({ services }) =>
		Object.values(services).map(({ definition }) => definition),
	);
	const serviceNames = new Map<unknown, string>(definitions.map((definition) => [definition, definition.name]));
	const modules: ServiceModule[] = [];
	for (const path of new Set(importsOf(resolve(folder, "all-descriptors.ts")).flatMap(importsOf))) {
		const exported = (await import(pathToFileURL(path).href)) as { readonly [name: string]: unknown };
		const services = Object.entries(exported).flatMap(([name, value]) =>
			serviceNames.has(value) ? [[serviceNames.get(value), name]] : [],
		);
		if (services.length === 0) continue;
		const part = relative(folder, path).replace(/\.ts$/, "").replaceAll(/[\\/]/g, "-");
		modules.push({ part, path, exportNames: Object.fromEntries(services) });
	}
	return modules;
}

function partsManifest(chunks: readonly Rolldown.OutputChunk[], modules: readonly ServiceModule[]): PartsManifest {
	const names = new Set(chunks.map(({ fileName }) => fileName));
	return {
		needs: Object.fromEntries(
			chunks.map(({ fileName, imports }) => [fileName, [...new Set(imports)].filter((name) => names.has(name))]),
		),
		services: Object.fromEntries(
			modules.flatMap(({ part, exportNames }) =>
				Object.entries(exportNames).map(([service, name]) => [service, { part: `${part}.cjs`, name }]),
			),
		),
	};
}

/** @throws Error if a service's code imports a part of its descriptor, which every thread would then have to load */
function refuseDescriptors(chunks: readonly Rolldown.OutputChunk[]): void {
	const path = chunks.flatMap(({ moduleIds }) => moduleIds).find((id) => descriptorModules.test(id));
	if (path !== undefined) throw new Error(`node threads must not load ${path}; move what the service imports from it`);
}

export function nodeProgram({ root, target, external, folder }: NodeProgramOptions): Plugin {
	return {
		name: "quorate:node-program",
		apply: "build",
		async buildStart() {
			const modules = await serviceModules(root);
			const inputs = [
				["main", resolve(root, "src/main/threads/enter-thread.ts")],
				["sandbox", resolve(root, "src/main/threads/nodes/sandbox-part.ts")],
				...modules.map(({ part, path }) => [part, path]),
			];
			const chunks = await bundleInMemory({
				root,
				target,
				input: Object.fromEntries(inputs),
				external,
				onLicenses: (source) => this.emitFile({ type: "asset", fileName: licenseListName(folder), source }),
				output: {
					format: "cjs",
					entryFileNames: "[name].cjs",
					chunkFileNames: "shared-[name]-[hash].cjs",
					minifyInternalExports: false,
					// Keep the runtime in one part, so that its internal calls are direct.
					codeSplitting: {
						groups: [{ name: "core", test: isInCore }],
					},
					// Strip only whitespace and comments; size matters because every thread gets a copy of the source.
					minify: { mangle: false, compress: false, codegen: { removeWhitespace: true } },
				},
			});
			refuseDescriptors(chunks);
			for (const { fileName, code } of chunks)
				this.emitFile({ type: "asset", fileName: `${folder}/${fileName}`, source: code });
			this.emitFile({
				type: "asset",
				fileName: `${folder}/parts.json`,
				source: `${JSON.stringify(partsManifest(chunks, modules), null, "\t")}\n`,
			});
		},
	};
}
