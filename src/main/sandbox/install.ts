/** Gives the kernel of this thread its sandbox engines. Nothing is read or compiled until a node runs a program. */

import {
	installModuleEngine,
	installProcessEngine,
	installPythonEngine,
	installSandboxEngine,
} from "../../core/sandbox/sandbox-engine.ts";
import { sandboxLimits } from "./limits.ts";
import type { MemoryBudget } from "./memory-budget.ts";
import { WasiEngine, type WasiEngineOptions } from "./module-engine.ts";
import { PythonProcessEngine, readProcessImage } from "./process/process-engine.ts";
import { PythonEngine, type PythonEngineOptions } from "./python/python-engine.ts";
import type { PythonImage } from "./python/python-process.ts";
import { QuickJsEngine } from "./quickjs-engine.ts";

/** The instrumented module, beside the built entry files. */
export const quickJsFileName = "quickjs-2.wasm";

export interface EngineOptions extends Pick<WasiEngineOptions, "load">, Pick<PythonEngineOptions, "programs"> {
	readonly memories: MemoryBudget;
	/** Gets the image of Python processes from another thread. */
	readonly borrowProcessImage?: () => PythonImage | null;
}

/** Finds a file of the build. */
type Locate = (fileName: string) => URL;

const readFile = (file: URL): Uint8Array => process.getBuiltinModule("node:fs").readFileSync(file);

export function createPythonEngine(locate: Locate, options: EngineOptions): PythonEngine {
	const entry = locate("module-thread.js");
	return new PythonEngine({ ...options, entry, readFile: (fileName) => readFile(locate(fileName)) });
}

export const loadProcessImage = (locate: Locate): PythonImage => readProcessImage((name) => readFile(locate(name)));

export function installEngines(locate: Locate, options: EngineOptions): void {
	installModuleEngine(() => new WasiEngine({ ...options, entry: locate("module-thread.js") }));
	installPythonEngine(() => createPythonEngine(locate, options));
	installProcessEngine(
		() => new PythonProcessEngine(options.borrowProcessImage?.() ?? loadProcessImage(locate), options),
	);
	// V8 shares the compiled code between the threads that load the same bytes.
	installSandboxEngine(
		() => new QuickJsEngine(readFile(locate(quickJsFileName)), sandboxLimits, { memories: options.memories }),
	);
}
