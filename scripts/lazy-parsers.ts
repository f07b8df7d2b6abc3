/** Vite plugins that replace src/shared/program/load-parsers.cjs. */
import { posix, resolve } from "node:path";
import type { Plugin } from "vite";
import { type BundleOptions, bundleInMemory } from "./bundle.ts";
import { licenseListName } from "./third-party-notices.ts";

const loaderPath = "src/shared/program/load-parsers.cjs";
const bundleName = "parsers.cjs";
const placeholder = "__PARSERS_BUNDLE__";
const replacementId = "\0quorate:load-parsers";

/**
 * Sucrase has output templates for Flow and React Hot Loader, which Quorate never enables. They are only strings, but
 * an audit of the bundles cannot tell them from a real `eval` or an unbundled package.
 */
const dropUnusedTemplates = (code: string): string =>
	code.replace("= eval(code)", "= undefined").replace('require("flow-enums-runtime")', "undefined");

function replaceLoader(code: string): Omit<Plugin, "name"> {
	return {
		enforce: "pre",
		resolveId: { filter: { id: /\/load-parsers\.cjs$/ }, handler: () => replacementId },
		load: { filter: { id: /quorate:load-parsers$/ }, handler: () => code },
	};
}

/** Loads the parsers at their first use, from the file that `parsersFile` emits. */
export function lazyParsers(): Plugin {
	return {
		name: "quorate:lazy-parsers",
		apply: "build",
		...replaceLoader(`
			import { createRequire } from "node:module";
			const load = () => createRequire(import.meta.url)("${placeholder}");
			export const loadSucrase = () => load().loadSucrase();
			export const loadPythonParser = () => load().loadPythonParser();`),
		renderChunk: (code, { fileName }) =>
			code.includes(placeholder)
				? code.replace(placeholder, `./${posix.relative(posix.dirname(fileName), bundleName)}`)
				: null,
	};
}

/**
 * Gives the parsers a file of their own. Inside a shared chunk, they would cost every command and thread 20 ms, even if
 * never called.
 */
export function parsersFile({ root, target, external }: Pick<BundleOptions, "root" | "target" | "external">): Plugin {
	return {
		name: "quorate:parsers-file",
		apply: "build",
		async buildStart() {
			const chunks = await bundleInMemory({
				root,
				target,
				input: { parsers: resolve(root, loaderPath) },
				external,
				onLicenses: (source) => this.emitFile({ type: "asset", fileName: licenseListName("parsers"), source }),
				output: { format: "cjs", codeSplitting: false, entryFileNames: bundleName, minify: true },
			});
			for (const { fileName, code } of chunks)
				this.emitFile({ type: "asset", fileName, source: dropUnusedTemplates(code) });
		},
	};
}

/**
 * The development server cannot serve CommonJS sources. The page needs no laziness, because it loads the code editor on
 * demand.
 */
export function pageParsers(): Plugin {
	const imports = {
		"sucrase/dist/esm/index.js": "{ transform }",
		"sucrase/dist/esm/parser/index.js": "{ parse }",
		"sucrase/dist/esm/parser/tokenizer/index.js": "* as tokenizer",
		"sucrase/dist/esm/parser/tokenizer/state.js": "State",
		"sucrase/dist/esm/parser/tokenizer/types.js": "{ TokenType }",
		"@lezer/python": "{ parser }",
	};
	const importLines = Object.entries(imports).map(([path, names]) => `import ${names} from "${path}";`);
	return {
		name: "quorate:page-parsers",
		// Vite's dependency scan skips virtual modules. Finding these later would reload the page.
		config: () => ({ optimizeDeps: { include: Object.keys(imports) } }),
		transform: { filter: { id: /sucrase.*RootTransformer\.js$/ }, handler: dropUnusedTemplates },
		...replaceLoader(`
			${importLines.join("\n")}
			export const loadPythonParser = () => parser;
			export const loadSucrase = () => ({ transform, parse, tokenizer, State, TokenType });`),
	};
}
