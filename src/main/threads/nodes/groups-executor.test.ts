import { expect, test } from "vitest";
import { drivenPlan, drivenRegistry } from "../../../../test/support/driving.ts";
import { InlineExecutor } from "../../../core/inline-executor.ts";
import { Kernel } from "../../../core/kernel.ts";
import { HandlerProgress } from "../../simulation/handler-progress.ts";
import { GroupsExecutor } from "./groups-executor.ts";

test("a run fails instead of hanging if a group's thread has exited", () => {
	const executor = new GroupsExecutor({
		own: new InlineExecutor(drivenRegistry),
		groupsMax: 2,
		thread: new URL("data:text/javascript,process.exit()"),
		board: HandlerProgress.memoryFor(2),
		heapMb: 64,
		silentMsMax: 100,
	});
	const kernel = new Kernel({ plan: drivenPlan, seed: 1, executor });
	expect(() => kernel.advance({ untilUs: 1_000_000 })).toThrow("A thread of the simulation has ended");
	executor.close();
});
