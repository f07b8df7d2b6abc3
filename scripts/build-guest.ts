/**
 * `node scripts/build-guest.ts` bundles src/os/program/guest, the runtime inside the sandbox, into
 * src/os/program/guest-code.ts, src/os/program/python into python-guest-code.ts, and src/os/jobs/python/guest into
 * runtime-code.ts. The results are committed, because their exact text decides where a program runs out of fuel: sources
 * and bundles must use the same one. A test fails when they are out of date.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { bundleInMemory } from "./bundle.ts";

const root = join(import.meta.dirname, "..");
export const guestCodePath = join(root, "src/os/program/guest-code.ts");
export const pythonGuestCodePath = join(root, "src/os/program/python-guest-code.ts");
export const processRuntimeCodePath = join(root, "src/os/jobs/python/runtime-code.ts");

async function bundleEntry(name: string): Promise<string> {
	const [chunk] = await bundleInMemory({
		root,
		target: "es2024",
		input: { [name]: join(root, "src/os/program/guest", `${name}.ts`) },
		external: [],
		// QuickJS keeps the source of every function in each node's memory.
		output: {
			format: "iife",
			strict: true,
			// As released, because any change of the text changes the fuel that programs use.
			topLevelVar: true,
			minify: { mangle: false, compress: false, codegen: { removeWhitespace: true } },
		},
	});
	// The minifier prints 2 ** 53 in hexadecimal, whereas the released text has it in decimal.
	return (chunk?.code ?? "").replaceAll("0x20000000000000", String(2 ** 53));
}

export async function generateGuestCode(): Promise<string> {
	return `/** Generated from guest/ by \`node scripts/build-guest.ts\`. Do not edit. */
export const guestCode: { readonly basic: string; readonly withNode: string } = {
	basic: ${JSON.stringify(await bundleEntry("basic"))},
	withNode: ${JSON.stringify(await bundleEntry("with-node"))},
};
`;
}

/** Adds a module after those that it imports, which is the order in which the engine runs them. */
function addPythonModule(folder: string, name: string, sources: Map<string, string>): Map<string, string> {
	const source = readFileSync(join(root, folder, `${name}.py`), "utf8").replaceAll("\r\n", "\n");
	for (const [, imported = ""] of source.matchAll(/^(?:from|import) (_?quorate\w*)/gm))
		if (!sources.has(imported)) addPythonModule(folder, imported, sources);
	return sources.set(name, source);
}

function bundlePython(folder: string): string {
	const sources = addPythonModule(folder, "_quorate_main", new Map());
	return JSON.stringify([...sources].map(([name, code]) => ({ name: `<quorate>/${name}.py`, code })));
}

export function generatePythonGuestCode(): string {
	return `/** Generated from python/ by \`node scripts/build-guest.ts\`. Do not edit. */
export const pythonGuestCode: readonly { readonly name: string; readonly code: string }[] = ${bundlePython("src/os/program/python")};
`;
}

export function generateProcessRuntimeCode(): string {
	return `/** Generated from guest/ by \`node scripts/build-guest.ts\`. Do not edit. */
import type { SandboxScript } from "../../../core/node-api.ts";

export const processRuntimeCode: readonly SandboxScript[] = ${bundlePython("src/os/jobs/python/guest")};
`;
}

if (process.argv[1] === import.meta.filename) {
	writeFileSync(guestCodePath, await generateGuestCode());
	writeFileSync(pythonGuestCodePath, generatePythonGuestCode());
	writeFileSync(processRuntimeCodePath, generateProcessRuntimeCode());
}
