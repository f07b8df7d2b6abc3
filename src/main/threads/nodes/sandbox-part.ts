/** A part of the node program that a thread loads only to run a program or a Python process. It installs the sandbox engines. */

import { parentPort, receiveMessageOnPort, workerData } from "node:worker_threads";
import { scriptsOf } from "../../../os/program/scripts.ts";
import { required } from "../../../shared/errors.ts";
import type { Program } from "../../../shared/program/program.ts";
import { createPythonEngine, installEngines, loadProcessImage } from "../../sandbox/install.ts";
import { loadModule } from "../../sandbox/load-module.ts";
import type { LoadedProgram } from "../../sandbox/python/python-engine.ts";
import type { PythonImage } from "../../sandbox/python/python-process.ts";
import { processMemories } from "../process-memories.ts";
import { sharedModules, sharedPythonPrograms } from "./shared-modules.ts";
import type { ImageRequest, NodeThreadData } from "./supervisor.ts";

const locate = (fileName: string): URL => new URL(`../${fileName}`, (workerData as NodeThreadData).programUrl);

// For the supervisor, whose own bundle stays small.
export { loadModule };
export const loadPython = (program: Program): LoadedProgram =>
	createPythonEngine(locate, { memories: processMemories() }).load(scriptsOf(program));
export const loadProcesses = (): PythonImage => loadProcessImage(locate);

/** Blocks, because the thread is inside a handler. */
function borrowProcessImage(): PythonImage | null {
	const port = required(parentPort, "the port of a node thread");
	const isAnswered = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
	port.postMessage({ isAnswered } satisfies ImageRequest);
	Atomics.wait(isAnswered, 0, 0);
	return required(receiveMessageOnPort(port), "the supervisor's answer").message;
}

installEngines(locate, {
	memories: processMemories(),
	load: (packed) => sharedModules.get(packed.sha256) ?? loadModule(packed),
	programs: sharedPythonPrograms,
	borrowProcessImage,
});
