/** Names the program's function that was running when it reached a limit, from the module's name section. */
import type { SandboxStop } from "../../../core/sandbox/sandbox-api.ts";
import { ModuleRefusal } from "../wasm/module-problem.ts";
import { Reader } from "../wasm/wasm-binary.ts";
import type { CompiledModule } from "../wasm/web-assembly.ts";
import { isGoLibraryFunction } from "./go-libraries.ts";
import { channelMessage } from "./limit-messages.ts";

declare const WebAssembly: { readonly Module: { customSections(module: CompiledModule, name: string): ArrayBuffer[] } };

/** The thread's `Error.stackTraceLimit` must exceed this by the host's own frames. */
export const searchedFramesMax = 32;
const functionNamesId = 1;
const nameLengthMax = 100;

/** Without threads, Rust's channels spin instead of blocking. Matches both of its mangling schemes. */
const rustChannelWait = /3std4sync4mpmc.{0,60}(?:4recv|7Context)/;
const ownRustFunction = /^(?!(?:std|core|alloc|dlmalloc|__rustc)::)\w+(?:::\w+)+$/;
const goFunction = /^[A-Za-z]\w*(?:\.\w+)+$/;

const isOwnFunction = (name: string): boolean =>
	ownRustFunction.test(name) || (goFunction.test(name) && !isGoLibraryFunction(name));

/** Go's linker writes `main.(*server).run` as `main.__server_.run`. */
const restoreGoReceiver = (name: string): string => name.replace(/\.__(\w+)_\./, ".(*$1).");

/** Turns Rust's `_ZN4node4deep17h3daaa86c2fe128e0E` into `node::deep`. Some linkers have done half of that. */
function demangle(name: string): string {
	if (!name.startsWith("_ZN")) return name.replace(/::h[\da-f]{16}$/, "");
	const parts: string[] = [];
	for (let rest = name.slice("_ZN".length); /^[1-9]/.test(rest);) {
		const length = Number.parseInt(rest, 10);
		const start = String(length).length;
		parts.push(rest.slice(start, start + length));
		rest = rest.slice(start + length);
	}
	return parts.slice(0, -1).join("::");
}

/** A name section is optional, and nothing has validated it. */
function readFunctionNames(module: CompiledModule): ReadonlyMap<number, string> {
	const [section = new ArrayBuffer(0)] = WebAssembly.Module.customSections(module, "name");
	const subsections = new Reader(new Uint8Array(section));
	try {
		while (!subsections.isAtEnd) {
			const id = subsections.byte();
			const reader = new Reader(subsections.sized());
			if (id === functionNamesId) return new Map(reader.vector(() => [reader.unsigned(), reader.name()] as const));
		}
	} catch (error) {
		if (!(error instanceof ModuleRefusal)) throw error;
	}
	return new Map();
}

/**
 * Innermost first. Only the functions' indexes are taken from `stack`, because the rest of its text differs between
 * versions of V8.
 */
function readCallStack(module: CompiledModule, stack: string): readonly string[] {
	const names = readFunctionNames(module);
	const frames = [...stack.matchAll(/wasm-function\[(\d+)\]:0x[\da-f]+\)?$/gm)].slice(0, searchedFramesMax);
	return frames.map(([, index]) => names.get(Number(index)) ?? "");
}

/** The message of a stop for fuel or depth, with what the error's `stack` shows about its cause. */
export function explainStop(
	{ reason, message }: SandboxStop,
	module: CompiledModule,
	stack: string,
): { readonly message: string; readonly isChannelWait: boolean } {
	const names = readCallStack(module, stack);
	const isChannelWait = reason === "fuel" && names.some((name) => rustChannelWait.test(name));
	const cause = isChannelWait ? channelMessage : message;
	const ownName = names
		.filter(({ length }) => length <= nameLengthMax)
		.map(demangle)
		.find(isOwnFunction);
	const place = ownName === undefined ? "" : ` It was stopped in ${restoreGoReceiver(ownName)}.`;
	return { message: cause + place, isChannelWait };
}
