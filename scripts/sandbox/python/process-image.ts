/**
 * Makes the image from which all Python processes start: the interpreter after it has loaded the runtime of
 * src/os/jobs/python. That takes seconds, so the image is cached, beside the interpreter and under a hash of the runtime.
 */
import { hash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import type { SandboxScript } from "../../../src/core/sandbox/sandbox-api.ts";
import { processImageName } from "../../../src/main/sandbox/process/process-engine.ts";
import { processLimits } from "../../../src/main/sandbox/process/process-limits.ts";
import { pythonFileNames, readImage } from "../../../src/main/sandbox/python/python-engine.ts";
import { PythonInstance } from "../../../src/main/sandbox/python/python-instance.ts";
import { pythonLimits } from "../../../src/main/sandbox/python/python-limits.ts";
import { PythonProcess } from "../../../src/main/sandbox/python/python-process.ts";
import { pageBytes } from "../../../src/main/sandbox/wasm/module-limits.ts";
import { processRuntimeCode } from "../../../src/os/jobs/python/runtime-code.ts";
import { continueHeapAt, protectStack } from "./boot.ts";
import { cachePathOf, readPythonFile, writeIntoCache } from "./build.ts";

/** The counter's range. */
const loadFuel = 2_000_000_000;

/** The image ends with a stack of its own, because that of the interpreter is too small for deep recursion. */
export function buildProcessImage(runtime: readonly SandboxScript[]): Uint8Array {
	const image = readImage(readPythonFile, pythonFileNames.image);
	const instance = new PythonInstance(image.module);
	const process = new PythonProcess(instance, { image, limits: { ...pythonLimits, loadFuel } });
	const stop = process.load(runtime);
	if (stop !== null) throw new Error(`The runtime of processes did not load: ${stop.message}\n${stop.stack}`);
	const low = Math.ceil(process.image.bytes.length / pageBytes) * pageBytes;
	const top = low + processLimits.stackBytes;
	const moved = process.run(loadFuel, () => {
		process.growHeap(top);
		continueHeapAt(process, instance, top);
		protectStack(process, instance, { low, top });
	});
	if (moved.stop !== null) throw new Error(`The stack of processes did not move: ${moved.stop.message}`);
	return process.image.bytes;
}

/** Reads the image of processes, or a file of the interpreter. */
export function readProcessFile(fileName: string): Uint8Array {
	if (fileName !== processImageName) return readPythonFile(fileName);
	const key = hash("sha256", JSON.stringify([processRuntimeCode, processLimits.stackBytes]));
	const path = cachePathOf(`${key}.image`);
	if (!existsSync(path)) writeIntoCache(path, buildProcessImage(processRuntimeCode));
	return readFileSync(path);
}
