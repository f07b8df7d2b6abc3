/**
 * Makes the image from which all Python processes start: the interpreter after it has loaded the runtime of
 * src/os/jobs/python. That takes seconds, so the image is cached, beside the interpreter and under a hash of the runtime.
 */
import { hash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { processImageName } from "../../../src/main/sandbox/process/process-engine.ts";
import { pythonFileNames, readImage } from "../../../src/main/sandbox/python/python-engine.ts";
import { PythonInstance } from "../../../src/main/sandbox/python/python-instance.ts";
import { pythonLimits } from "../../../src/main/sandbox/python/python-limits.ts";
import { PythonProcess } from "../../../src/main/sandbox/python/python-process.ts";
import { pageBytes } from "../../../src/main/sandbox/wasm/module-limits.ts";
import { processRuntimeCode } from "../../../src/os/jobs/python/runtime-code.ts";
import { cachePathOf, readPythonFile, writeIntoCache } from "./build.ts";

/** The counter's range. */
const loadFuel = 2_000_000_000;

export function buildProcessImage(): Uint8Array {
	const image = readImage(readPythonFile, pythonFileNames.image);
	const process = new PythonProcess(new PythonInstance(image.module), { image, limits: { ...pythonLimits, loadFuel } });
	const stop = process.load(processRuntimeCode);
	if (stop !== null) throw new Error(`The runtime of processes did not load: ${stop.message}\n${stop.stack}`);
	const { bytes } = process.image;
	// Processes that take turns are compared with the image in whole pages.
	return Buffer.concat([bytes], Math.ceil(bytes.length / pageBytes) * pageBytes);
}

/** Reads the image of processes, or a file of the interpreter. */
export function readProcessFile(fileName: string): Uint8Array {
	if (fileName !== processImageName) return readPythonFile(fileName);
	const key = hash("sha256", JSON.stringify(processRuntimeCode));
	const path = cachePathOf(`${key}.image`);
	if (!existsSync(path)) writeIntoCache(path, buildProcessImage());
	return readFileSync(path);
}
