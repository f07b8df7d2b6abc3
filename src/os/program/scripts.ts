/**
 * Turns a program into the scripts of a sandbox. They only define functions, so their result can be cached: the program
 * runs at each start.
 */
import type { SandboxScript } from "../../core/node-api.ts";
import type { Program, ProgramModule } from "../../shared/program/program.ts";
import { isPythonPath } from "../../shared/program/source-path.ts";
import { guestCode } from "./guest-code.ts";
import { pythonGuestCode } from "./python-guest-code.ts";

/** A false match costs only memory. */
const nodeFeaturePattern = /\b(process|Buffer|crypto|TextEncoder|TextDecoder)\b|\brequire\b(?!\(["'](\.|quorate["']))/;

// Not written out, because electron-vite injects a CommonJS shim into any bundle whose text has these names.
const pathParameters = ["filename", "dirname"].map((name) => `__${name}`).join(", ");

/**
 * The wrapper starts on the first line, so that stack traces have the source's line numbers. It has two levels, because
 * an ES module may declare the names of CommonJS for itself.
 */
function wrapModule({ path, code, imports, isAsync }: ProgramModule): SandboxScript {
	const header = `(exports, require, module, ${pathParameters}) => ${isAsync ? "async " : ""}function ()`;
	return {
		name: path,
		code: `quorateHost.define(${header} {${code}\n}, ${JSON.stringify(path)}, ${JSON.stringify(imports)});`,
	};
}

function javaScriptScripts(program: Program): readonly SandboxScript[] {
	const needsNode = program.modules.some(({ code }) => nodeFeaturePattern.test(code));
	return [
		{ name: "<quorate>", code: needsNode ? guestCode.withNode : guestCode.basic },
		...program.modules.map(wrapModule),
		{ name: "<quorate>", code: "delete globalThis.quorateHost;" },
	];
}

function pythonScripts({ modules }: Program): readonly SandboxScript[] {
	return [...pythonGuestCode, ...modules.map(({ path, code }) => ({ name: path, code }))];
}

const scriptsByProgram = new WeakMap<Program, readonly SandboxScript[]>();

export function scriptsOf(program: Program): readonly SandboxScript[] {
	const cached = scriptsByProgram.get(program);
	if (cached !== undefined) return cached;
	const scripts = isPythonPath(program.entry) ? pythonScripts(program) : javaScriptScripts(program);
	scriptsByProgram.set(program, scripts);
	return scripts;
}
