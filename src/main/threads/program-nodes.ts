/**
 * The nodes that run a program in the sandbox. The executors' watchdogs leave them alone: compiling, using up a step's
 * fuel or parsing its output can take longer than a handler may, and a slow computer must not crash a node. Fuel ends
 * each of their steps, and the sandbox ends the run if a module's thread stops answering.
 */
import { findProgramEntry, type Plan } from "../../shared/plan/plan.ts";

export function findProgramNodes({ nodes }: Plan): ReadonlySet<number> {
	return new Set(nodes.flatMap((node, index) => (findProgramEntry(node) === undefined ? [] : [index])));
}
