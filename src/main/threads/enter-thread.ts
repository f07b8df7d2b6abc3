/** Entry point of a node thread: runs the node loop with the data passed to the worker, until shutdown. */
import { workerData } from "node:worker_threads";
import type { ServiceSource } from "../../core/node-api.ts";
import { NodeLoop } from "./nodes/node-loop.ts";
import type { NodeThreadData } from "./nodes/supervisor.ts";
import { ThreadMemory } from "./nodes/thread-memory.ts";
import { WindowBarrier } from "./nodes/window-barrier.ts";

export function enterThread(services: ServiceSource): void {
	const { barrierMemory, slotCount, slot, memory, sizes, plan, seed } = workerData as NodeThreadData;
	new NodeLoop({
		plan,
		seed,
		services,
		barrier: new WindowBarrier(barrierMemory, slotCount),
		slot,
		memory: new ThreadMemory(memory, sizes),
	}).serve();
}
