/** CommonJS loading of the program's own files. The lab compiler has resolved their relative imports. */
import { SandboxRefusal } from "./errors.ts";
import type { ModuleFactory } from "./host.ts";

interface Module {
	readonly id: string;
	readonly filename: string;
	exports: unknown;
}

interface Definition {
	readonly factory: ModuleFactory;
	readonly imports: ReadonlyMap<string, string>;
}

/** Returns a module that is not one of the program's files, or throws. */
export type BuiltinLoader = (specifier: string) => unknown;

const definitions = new Map<string, Definition>();
const modules = new Map<string, Module>();

export function defineModule(
	factory: ModuleFactory,
	path: string,
	imports: { readonly [specifier: string]: string },
): void {
	definitions.set(path, { factory, imports: new Map(Object.entries(imports)) });
}

export function refuseImport(specifier: string): never {
	const reason = specifier.startsWith(".")
		? "import the program's own files by a fixed name, such as ./clock.js"
		: "packages are not available in the sandbox";
	throw new SandboxRefusal(`cannot import "${specifier}": ${reason}`);
}

/** `completion` is a promise if the entry's wrapper is async, for top-level await. */
export function runEntry(
	entry: string,
	loadBuiltin: BuiltinLoader,
): { readonly module: Module; readonly completion: unknown } {
	const create = (path: string): Module => ({ id: path, filename: `/${path}`, exports: {} });
	const main = create(entry);

	function run(module: Module): unknown {
		const { factory, imports } = definitions.get(module.id) ?? refuseImport(module.id);
		const require = (specifier: unknown): unknown => {
			const path = imports.get(String(specifier));
			// The module "quorate" has only types.
			if (path === undefined) return specifier === "quorate" ? {} : loadBuiltin(String(specifier));
			const imported = modules.get(path) ?? create(path);
			if (!modules.has(path)) run(imported);
			return imported.exports;
		};
		require.main = main;
		modules.set(module.id, module);
		const dirname = module.filename.slice(0, module.filename.lastIndexOf("/")) || "/";
		return factory(module.exports, require, module, module.filename, dirname).call(module.exports);
	}

	return { module: main, completion: run(main) };
}
