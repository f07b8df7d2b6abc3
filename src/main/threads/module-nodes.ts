/**
 * The nodes that run a WebAssembly program. The executors' watchdogs leave them alone: compiling a module can take longer
 * than a handler may, and a slow computer must not crash a node. Fuel ends each of their steps, and the sandbox ends the
 * run if a module's thread stops answering.
 */
import { findProgramEntry, type Plan } from "../../shared/plan/plan.ts";

export function findModuleNodes({ nodes, programs = [] }: Plan): ReadonlySet<number> {
	const entries = new Set<string | undefined>(
		programs.flatMap(({ entry, wasm }) => (wasm === undefined ? [] : [entry])),
	);
	return new Set(nodes.flatMap((node, index) => (entries.has(findProgramEntry(node)) ? [index] : [])));
}
