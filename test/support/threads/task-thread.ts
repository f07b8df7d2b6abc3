/** A thread with small tasks, for the tests of `WorkerClient` and `TaskPool`. */

import { threadId } from "node:worker_threads";
import { sandboxFullError } from "../../../src/main/sandbox/memory-budget.ts";
import { serveTasks } from "../../../src/main/threads/serve-requests.ts";
import { QuorateError } from "../../../src/shared/errors.ts";

const tasks = {
	echo: (value: unknown) => value,
	threadId: (_: null) => threadId,
	fail(message: string): never {
		throw new QuorateError("usage", message, { advice: "Ask again." });
	},
	/** Is refused a memory as often as the shared counter says. */
	needMemory(refusalsLeft: Int32Array): number {
		if (Atomics.sub(refusalsLeft, 0, 1) > 0) throw sandboxFullError();
		return threadId;
	},
	exit: (_: null) => process.exit(),
	hang: (_: null) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0),
	allocate(_: null): never {
		const arrays: number[][] = [];
		for (;;) arrays.push(new Array<number>(10_000).fill(0.5));
	},
};

export type TestTasks = typeof tasks;

serveTasks(tasks);
