/**
 * Compiles the code of node threads once. Each thread is a separate V8 isolate and would otherwise parse and compile
 * everything again, so the supervisor builds a code cache and shares it. The build emits one part per service
 * (scripts/node-program.ts), and the parts that a lab needs are joined into one script. When running from source,
 * threads load an ordinary module instead.
 */
import { Worker, type WorkerOptions } from "node:worker_threads";
import { assert } from "../../../shared/errors.ts";
import { programService } from "../../../shared/program/program.ts";

/** The contents of parts.json. */
export interface PartsManifest {
	/** The dependencies of each part, by file name. */
	readonly needs: { readonly [part: string]: readonly string[] };
	/** The part that contains each service, and its export name. */
	readonly services: { readonly [service: string]: { readonly part: string; readonly name: string } };
}

/** The data that `bootstrapSource` needs. */
interface CompiledProgram {
	readonly source: string;
	readonly filename: string;
	readonly code: SharedArrayBuffer;
}

/** Exports `enterThread`. */
const mainPart = "main.cjs";
/** Installs the sandbox engine when it is loaded. */
const sandboxPart = "sandbox.cjs";

const bootstrapSource = `
	const { workerData } = require("node:worker_threads");
	const { Script } = require("node:vm");
	const { source, filename, code } = workerData.program;
	const { main, services } = new Script(source, { filename, cachedData: new Uint8Array(code) }).runInThisContext()(require);
	main.enterThread(services);
`;

/**
 * A minimal CommonJS loader around the parts. Each part is evaluated on first use; for a service, that is when a node
 * boots it.
 */
const loader = {
	head: "(function (hostRequire) { const parts = {",
	tail: `};
		const exportsByPart = {};
		function load(name) {
			if (!Object.hasOwn(parts, name)) return hostRequire(name);
			if (!Object.hasOwn(exportsByPart, name)) parts[name](load, (exportsByPart[name] = {}));
			return exportsByPart[name];
		}`,
} as const;

export class NodeProgram {
	readonly #location: URL;
	readonly #compiled: CompiledProgram | null;

	/**
	 * @param location parts.json of the build, or the entry module of node threads
	 * @param services names of the services that will be booted
	 */
	constructor(location: URL, services: readonly string[]) {
		this.#location = location;
		this.#compiled = location.pathname.endsWith(".json") ? compile(location, services) : null;
	}

	start(options: WorkerOptions): Worker {
		if (this.#compiled === null) return new Worker(this.#location, options);
		return new Worker(bootstrapSource, {
			...options,
			eval: true,
			workerData: { ...options.workerData, program: this.#compiled },
		});
	}
}

/** Generates the script: a function that takes `require` and returns the main part and a service lookup. */
export function programText(location: URL, services: readonly string[]): string {
	const { readFileSync } = process.getBuiltinModule("node:fs");
	const manifest = JSON.parse(readFileSync(location, "utf8")) as PartsManifest;
	const usedServices = services.map((service) => {
		const entry = manifest.services[service];
		assert(entry !== undefined, `the service ${service} is part of the program`);
		return { service, ...entry };
	});
	const hostParts = services.includes(programService) ? [sandboxPart] : [];
	const files = dependencyClosure([mainPart, ...hostParts, ...usedServices.map(({ part }) => part)], manifest.needs);
	return [
		loader.head,
		...files.map(
			(file) =>
				`${JSON.stringify(`./${file}`)}: function (require, exports) {${readFileSync(new URL(file, location), "utf8")}\n},`,
		),
		loader.tail,
		...hostParts.map((part) => `load("./${part}");`),
		`const services = { ${usedServices.map(({ service, part, name }) => `${JSON.stringify(service)}: () => load(${JSON.stringify(`./${part}`)}).${name}`).join(", ")} };`,
		`return { main: load("./${mainPart}"), services: { get: (service) => Object.hasOwn(services, service) ? services[service]() : undefined } };`,
		"})",
	].join("\n");
}

/** The given parts and their transitive dependencies. */
function dependencyClosure(roots: readonly string[], needs: PartsManifest["needs"]): readonly string[] {
	const closure = new Set(roots);
	for (const part of closure) for (const needed of needs[part] ?? []) closure.add(needed);
	return [...closure];
}

function compile(location: URL, services: readonly string[]): CompiledProgram {
	const { createRequire } = process.getBuiltinModule("node:module");
	const { Script } = process.getBuiltinModule("node:vm");
	const filename = process.getBuiltinModule("node:url").fileURLToPath(new URL(mainPart, location));
	const source = programText(location, services);
	const script = new Script(source, { filename });
	// Load every part without entering the loop, so that the code cache includes the functions compiled during loading.
	const program = script.runInThisContext()(createRequire(filename)) as {
		readonly services: ReadonlyMap<string, unknown>;
	};
	for (const service of services) program.services.get(service);
	const code = script.createCachedData();
	const memory = new SharedArrayBuffer(code.length);
	new Uint8Array(memory).set(code);
	return { source, filename, code: memory };
}
