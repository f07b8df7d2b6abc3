/** Import this to run programs from the sources, without a build. Tests and development scripts do. */
import {
	installModuleEngine,
	installProcessEngine,
	installPythonEngine,
	installSandboxEngine,
} from "../../src/core/sandbox/sandbox-engine.ts";
import { sandboxLimits } from "../../src/main/sandbox/limits.ts";
import { WasiEngine } from "../../src/main/sandbox/module-engine.ts";
import { PythonProcessEngine, readProcessImage } from "../../src/main/sandbox/process/process-engine.ts";
import { PythonEngine } from "../../src/main/sandbox/python/python-engine.ts";
import { QuickJsEngine } from "../../src/main/sandbox/quickjs-engine.ts";
import { instrumentedQuickJs } from "./instrument.ts";
import { readPythonFile } from "./python/build.ts";
import { readProcessFile } from "./python/process-image.ts";

const entry = new URL("../../src/main/sandbox/module-thread.ts", import.meta.url);

installModuleEngine(() => new WasiEngine({ entry }));
installPythonEngine(() => new PythonEngine({ entry, readFile: readPythonFile }));
installProcessEngine(() => new PythonProcessEngine(readProcessImage(readProcessFile)));
installSandboxEngine(() => new QuickJsEngine(instrumentedQuickJs(), sandboxLimits));
