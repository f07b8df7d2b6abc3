/**
 * The window disables commands that would have no effect. Its rules must match the kernel's, and both must use the same
 * names for node states.
 */
import { expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { commandDisabledReason } from "../../../src/renderer/features/run/actions/disabled-reason.ts";
import { strings } from "../../../src/renderer/strings.ts";
import { parseCommand } from "../../../src/shared/command/command-grammar.ts";
import { type NodeStatusView, type NodeView, nodeStatuses } from "../../../src/shared/events/snapshot.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { tinyPlan } from "../../support/kernel/tiny-plan.ts";

/** Commands that put node `a` into each status before the tested command. */
const setupCommands: { readonly [status in NodeStatusView]: readonly (readonly [atUs: number, line: string])[] } = {
	up: [],
	down: [[1_000, "crash a"]],
	paused: [[1_000, "pause a"]],
	booting: [[9_999, "restart a"]],
	off: [],
};
const commands = [
	"crash a",
	"restart a",
	"pause a",
	"resume a",
	"ask a hello",
	"slow a 2x",
	"wipe a",
	"clock a +2s",
	"drift a 100ppm",
	"pause a b",
	"resume a b",
];

/** Runs the command on a node with the given status and returns the kernel's rejection messages. */
function collectKernelRejections(status: NodeStatusView, line: string): readonly string[] {
	const a = status === "off" ? ({ services: [], startsOff: true } as const) : { services: [] };
	const plan = tinyPlan(
		{ nodes: { a, b: { services: [] } }, story: [...setupCommands[status], [10_000, line]] },
		new Map(),
	);
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(new Map()) });
	const eventList = new EventList(plan);
	kernel.log.observe(eventList);
	kernel.advance({ untilUs: 11_000 });
	return eventList.of("commandRefused").map(({ body }) => String(body));
}

test.each(nodeStatuses.flatMap((status) => commands.map((line) => ({ status, line }))))(
	"for a node that is $status, the window disables $line exactly when the kernel rejects it",
	({ status, line }) => {
		const plan = tinyPlan({ nodes: { a: { services: [] }, b: { services: [] } } }, new Map());
		const nodes = [status, "up"].map((nodeStatus) => ({ status: nodeStatus }) as NodeView);
		const rejections = collectKernelRejections(status, line);
		expect(commandDisabledReason(parseCommand(line, plan), { plan, nodes }) !== undefined).toBe(rejections.length > 0);
		for (const rejection of rejections)
			expect(rejection).toContain(`a is ${/already/.test(rejection) ? "already " : ""}${strings.nodeStates[status]}`);
	},
);
