/** Entry of the runtime for programs that use nothing of Node beyond timers and `console`. */
import { refuseImport } from "./modules.ts";
import { installRuntime } from "./runtime.ts";

installRuntime({ loadBuiltin: refuseImport, receiveLine: () => undefined, runTicks: () => undefined });
