/** Thread entry files for the threads executor: the built ones in out/, or a custom node thread entry. */
import type { ThreadFiles } from "../../../src/main/threads/nodes/thread-pool.ts";

export const builtThreads: ThreadFiles = {
	supervisor: new URL("../../../out/main/supervisor-thread.js", import.meta.url),
	program: new URL("../../../out/main/node-program/parts.json", import.meta.url),
};

/** @param program a module that calls `enterThread` */
export function threadFilesFor(program: URL): ThreadFiles {
	return { supervisor: new URL("../../../src/main/threads/nodes/supervisor-thread.ts", import.meta.url), program };
}
