import { expect, test } from "vitest";
import { driverPlan, driverRegistry } from "../../../../test/support/driver-harness.ts";
import { InlineExecutor } from "../../../core/inline-executor.ts";
import { Kernel } from "../../../core/kernel.ts";
import { HandlerProgress } from "../handler-progress.ts";
import { GroupsExecutor } from "./groups-executor.ts";

test("a run fails instead of hanging if a group's thread has exited", () => {
	const executor = new GroupsExecutor({
		localExecutor: new InlineExecutor(driverRegistry),
		groupsMax: 2,
		thread: new URL("data:text/javascript,process.exit()"),
		progressMemory: HandlerProgress.memoryFor(2),
		heapMb: 64,
		responseTimeoutMs: 100,
	});
	const kernel = new Kernel({ plan: driverPlan, seed: 1, executor });
	expect(() => kernel.advance({ untilUs: 1_000_000 })).toThrow("A thread of the simulation has ended");
	executor.close();
});
