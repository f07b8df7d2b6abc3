/** Entry point of a node thread: waits for its job, then runs the node loop until shutdown. */
import { parentPort } from "node:worker_threads";
import type { ServiceSource } from "../../core/node-api.ts";
import { required } from "../../shared/errors.ts";
import { NodeLoop } from "./nodes/node-loop.ts";
import { sharedModules, sharedPythonPrograms } from "./nodes/shared-modules.ts";
import type { NodeThreadJob } from "./nodes/supervisor.ts";
import { ThreadMemory } from "./nodes/thread-memory.ts";
import { WindowBarrier } from "./nodes/window-barrier.ts";

function serve(
	{ barrierMemory, slotCount, slot, memory, sizes, plan, seed, modules, pythonPrograms }: NodeThreadJob,
	services: ServiceSource,
	loadSandbox: (() => void) | undefined,
): void {
	for (const [hash, module] of modules) sharedModules.set(hash, module);
	sharedPythonPrograms.push(...pythonPrograms);
	new NodeLoop({
		plan,
		seed,
		services,
		loadSandbox,
		barrier: new WindowBarrier(barrierMemory, slotCount),
		slot,
		memory: new ThreadMemory(memory, sizes),
	}).serve();
}

export function enterThread(services: ServiceSource, loadSandbox?: () => void): void {
	required(parentPort, "the port of a node thread").once("message", (job: NodeThreadJob) =>
		serve(job, services, loadSandbox),
	);
}
