import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, test } from "vitest";

/**
 * Runs a worker that retains `megabytes` and then spins. `--max-old-space-size` makes Node ignore the worker's own
 * limit.
 */
async function runWorker(megabytes: number): Promise<string> {
	const work = `globalThis.arrays = Array.from({ length: ${megabytes} }, () => new Array(131072).fill(0.5));
		for (;;);`;
	const script = `const { guardWorkerHeaps } = require(${JSON.stringify(`${import.meta.dirname}/heap-guard.ts`)});
		guardWorkerHeaps();
		const resourceLimits = { maxOldGenerationSizeMb: 32, maxYoungGenerationSizeMb: 4 };
		new (require("node:worker_threads").Worker)(${JSON.stringify(work)}, { eval: true, resourceLimits })
			.on("error", ({ code }) => console.log(code))
			.on("exit", (code) => console.log("exit " + code));`;
	return (await promisify(execFile)(process.execPath, ["--max-old-space-size=1024", "-e", script])).stdout;
}

test("a busy worker above an unenforced heap limit is terminated with Node's error code", async () => {
	expect(await runWorker(100)).toBe("ERR_WORKER_OUT_OF_MEMORY\nexit 1\n");
});
