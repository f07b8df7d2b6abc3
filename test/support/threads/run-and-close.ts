/**
 * Child process script: runs briefly on the threads executor and closes the kernel. The process must then exit by
 * itself.
 */
import { Kernel } from "../../../src/core/kernel.ts";
import { ThreadsExecutor } from "../../../src/main/threads/nodes/threads-executor.ts";
import { tinyPlan } from "../kernel/tiny-plan.ts";
import { threadFilesFor } from "./built-threads.ts";
import { faultyRegistry } from "./faulty-services.ts";

const nodes = {
	a: { services: [{ service: "looper", config: 3 }] },
	b: { services: [{ service: "ticker", config: 0 }] },
	c: { services: ["twoMemories"] },
};
const plan = tinyPlan({ nodes, story: [[6_000, "restart c"]] }, faultyRegistry);
const kernel = new Kernel({
	plan,
	seed: 1,
	executor: new ThreadsExecutor({ files: threadFilesFor(new URL(process.argv[2] as string)), handlerMsMax: 200 }),
});
kernel.advance({ untilUs: 30_000 });
kernel.close();
process.stdout.write("closed\n");
