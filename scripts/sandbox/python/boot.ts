/** Boots the rewritten interpreter, imports the modules that most programs use, and saves its memory. */
import { unzipSync, zipSync } from "fflate";
import { libraryPath } from "../../../src/main/sandbox/python/python-imports.ts";
import {
	type InterpreterFunction,
	interpreterFunctions,
	PythonInstance,
} from "../../../src/main/sandbox/python/python-instance.ts";
import { pythonLimits } from "../../../src/main/sandbox/python/python-limits.ts";
import { PythonProcess } from "../../../src/main/sandbox/python/python-process.ts";
import { type CompiledModule, webAssembly } from "../../../src/main/sandbox/wasm/web-assembly.ts";
import { type PyodideModule, readPyodide } from "./read-pyodide.ts";
import { addressOf, rewrite, stackOf } from "./rewrite.ts";

const bootFunctions = [
	"__wasm_call_ctors",
	"emscripten_get_sbrk_ptr",
	"Py_InitializeEx",
	"PyThreadState_Get",
	"PyUnstable_ThreadState_SetStackProtection",
	"PyRun_SimpleString",
] as const;

const preloaded = `asyncio, collections, concurrent.futures.thread, contextvars, copy, dataclasses, datetime, dis, enum, \
functools, heapq, importlib.machinery, inspect, itertools, json, linecache, logging, math, queue, random, re, select, \
selectors, threading, time, traceback, typing, uuid, warnings`;
/** Modules that reach JavaScript or raw memory, or need a terminal or a browser. Isolation does not rest on this. */
const removedPattern =
	/^(_?pyodide.*|_?ctypes|_test.*|_xxtestfuzz|xxsubtype|_?sqlite3|mmap|_remote_debugging|faulthandler|_pyrepl|webbrowser\.py|antigravity\.py)$/;
/** Below it, CPython raises `RecursionError`. The rest is for describing a stop. */
const stackReserveBytes = 131_072;
const bootFuel = 2_000_000_000;

/** Writes each compiled module to the port, as an unchecked hash-based .pyc file (PEP 552). */
const compileCode = `
import functools, marshal, os, zipimport, _frozen_importlib_external as external
@functools.cache
def compile_source(path, source, *rest):
    code = compile(source, path, "exec", dont_inherit=True)
    pyc = external.MAGIC_NUMBER + bytes([1] + [0] * 11) + marshal.dumps(code)
    os.write(3, f"{path} {pyc.hex()}".encode())
    return code
zipimport._compile_source = compile_source
import ${preloaded}`;

/** The engine's own hooks. The runtime is loaded later, so that it can change without a new image. */
const imageCode = `
import gc, os, sys, ${preloaded}
def define(text):
    name, source = json.loads(text)
    module = sys.modules[name] = type(sys)(name)
    exec(compile(source, "<quorate>", "exec"), module.__dict__)
def explain(error):
    os.write(3, f"{type(error).__name__}: {error}".encode(errors="replace"))
    frames = reversed(list(traceback.walk_tb(error.__traceback__)))
    lines = (f"    at {frame.f_code.co_name} ({frame.f_code.co_filename}:{line})" for frame, line in frames)
    os.write(3, "\\n".join(lines).encode(errors="replace"))
sys.quorate_define, sys.quorate_explain = define, explain
gc.collect()
gc.freeze()`;

/** Drops entries from CPython's list of built-in modules: pairs of a name and a function, up to a null name. */
function removeBuiltins(memory: Buffer, listAddress: number): void {
	const entryBytes = 8;
	let target = listAddress;
	for (let source = listAddress; memory.readUInt32LE(source) !== 0; source += entryBytes) {
		const name = memory.readUInt32LE(source);
		if (removedPattern.test(memory.toString("latin1", name, memory.indexOf(0, name)))) continue;
		target += memory.copy(memory, target, source, source + entryBytes);
	}
	memory.writeUInt32LE(0, target);
}

const bootExportsOf = ({ exports }: PythonInstance) =>
	exports as unknown as Record<(typeof bootFunctions)[number], InterpreterFunction>;

/** Makes the heap grow from this address on. Only within `run`. */
export function continueHeapAt({ calls, memory }: PythonProcess, instance: PythonInstance, address: number): void {
	memory.writeWord(calls.call(bootExportsOf(instance).emscripten_get_sbrk_ptr), address);
}

/** Tells CPython where its stack is. Only within `run`. */
export function protectStack(
	{ calls }: PythonProcess,
	instance: PythonInstance,
	stack: ReturnType<typeof stackOf>,
): void {
	const { PyThreadState_Get, PyUnstable_ThreadState_SetStackProtection } = bootExportsOf(instance);
	const low = stack.low + stackReserveBytes;
	calls.call(PyUnstable_ThreadState_SetStackProtection, calls.call(PyThreadState_Get), low, stack.top - low);
}

function boot(
	pyodide: PyodideModule,
	module: CompiledModule,
	library: Uint8Array,
	code: string,
): { readonly output: readonly string[]; readonly image: Uint8Array } {
	const stack = stackOf(pyodide);
	const bytes = Buffer.alloc(stack.top);
	for (const { address, bytes: data } of pyodide.data) bytes.set(data, address);
	removeBuiltins(bytes, bytes.readUInt32LE(addressOf(pyodide, "PyImport_Inittab")));
	const instance = new PythonInstance(module);
	const limits = { ...pythonLimits, outputBytes: Number.POSITIVE_INFINITY };
	const process = new PythonProcess(instance, { image: { module, library, bytes, heapStart: stack.top }, limits });
	const { calls } = process;
	const exports = bootExportsOf(instance);
	const { output, stop } = process.run(bootFuel, () => {
		continueHeapAt(process, instance, stack.top);
		calls.call(exports.__wasm_call_ctors);
		calls.call(exports.Py_InitializeEx, 0);
		protectStack(process, instance, stack);
		if (calls.call(exports.PyRun_SimpleString, calls.writeText(code)) !== 0) throw new Error("Python raised an error");
	});
	if (stop !== null) throw new Error(`Python did not boot: ${stop.message}`);
	return { output, image: process.image.bytes.fill(0, stack.low, stack.top) };
}

export function buildInterpreter(
	wasm: Uint8Array,
	zip: Uint8Array,
): { readonly module: Uint8Array; readonly library: Uint8Array; readonly image: Uint8Array } {
	const pyodide = readPyodide(wasm);
	const bytes = rewrite(pyodide, [...interpreterFunctions, ...bootFunctions]);
	const module = new webAssembly.Module(bytes);
	const files = unzipSync(zip, { filter: ({ name }) => !removedPattern.test(name.split("/")[0] as string) });
	// A first interpreter compiles, so that the compiler's garbage is not in the image.
	for (const text of boot(pyodide, module, zip, compileCode).output) {
		const [path = "", hex = ""] = text.split(" ");
		files[`${path.slice(libraryPath.length + 1)}c`] = Buffer.from(hex, "hex");
	}
	// A zip file holds local times, so this one is the same in every time zone.
	const library = zipSync(files, { mtime: "2026-01-01T12:00" });
	return { module: bytes, library, image: boot(pyodide, module, library, imageCode).image };
}
