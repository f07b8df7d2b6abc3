import { installQuickJs, quickJsFileName } from "../sandbox/install.ts";
import { builtFile } from "./thread-entry.ts";

/** Lets this thread's kernels run programs. Every entry point that can run a kernel calls it. */
export function installSandbox(): void {
	installQuickJs(() => builtFile(quickJsFileName));
}
