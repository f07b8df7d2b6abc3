/** Gives the kernel of this thread its sandbox engine. Nothing is read or compiled until a node runs a program. */
import { installSandboxEngine } from "../../core/sandbox/sandbox-engine.ts";
import { QuickJsEngine } from "./quickjs-engine.ts";

/** The instrumented module, beside the built entry files. */
export const quickJsFileName = "quickjs.wasm";

/** V8 shares the compiled code between the threads that load the same bytes. */
export function installQuickJs(locate: () => URL): void {
	installSandboxEngine(() => new QuickJsEngine(process.getBuiltinModule("node:fs").readFileSync(locate())));
}
