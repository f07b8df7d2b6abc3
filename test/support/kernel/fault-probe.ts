/**
 * A cluster with the nodes of the command examples, whose services notice every fault that is in force at `probeUs`.
 */
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import type { ServiceDefinition, Task } from "../../../src/core/node-api.ts";
import { exampleNodes } from "./command-examples.ts";
import { EventList } from "./event-list.ts";
import { registryOf, service, tinyPlan } from "./tiny-plan.ts";

const probeUs = 100_000;
/** Enough for a fault that hits a tenth of the messages. */
const callsPerPeer = 20;

/** When asked, uses every part of its node that a fault can affect, and reports the results. */
const probe: ServiceDefinition = {
	...service("probe", ["probe.call", "probe.sleep"], (ctx) => ({
		on: { "probe.call": (message) => ctx.reply(message, "ok") },
		*ask(peers: string): Task<string> {
			const results: unknown[] = [];
			yield* ctx.compute(1_000);
			yield* ctx.sleep(100_000, "probe.sleep");
			for (const drive of ctx.drives) results.push(yield* drive.put("file", "content"), yield* drive.get("file"));
			for (const peer of peers.split(" ")) {
				for (let count = 0; count < callsPerPeer; count++)
					results.push(yield* ctx.call(peer, "probe.call", null, { timeoutUs: 10_000 }));
			}
			return JSON.stringify([Math.round(ctx.wallUs() / 1_000), results]);
		},
	})),
	errorReplies: { "probe.call": "error" },
};
export const probeRegistry = registryOf(probe);

export interface ProbedRun {
	readonly kernel: Kernel;
	/** Runs to the end, and returns the times and contents of the probes' answers and messages. */
	observe(): readonly unknown[];
}

/** Probes the nodes `web-3` and `a`, and the links from `a` to `b`, `c` and `web-3`. The lines are given at 1 ms. */
export function startProbedRun(...lines: readonly string[]): ProbedRun {
	const nodes = Object.fromEntries(exampleNodes.map((name) => [name, { services: ["probe"] }]));
	const story = [
		...lines.map((line) => [1_000, line] as const),
		...["ask web-3 a", "ask a b c web-3"].map((line) => [probeUs, line] as const),
	];
	const plan = tinyPlan({ nodes, story, untilUs: 2_000_000 }, probeRegistry);
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(probeRegistry) });
	const list = new EventList(plan);
	kernel.log.observe(list);
	return {
		kernel,
		observe() {
			kernel.advance({ untilUs: plan.untilUs });
			return [...list.of("answered"), ...list.of("messageSent")].map(({ atUs, node, body }) => [atUs, node, body]);
		},
	};
}
