/** For every command with an inverse: services notice the fault, and no longer do after its duration. */
import { expect, test } from "vitest";
import { InlineExecutor } from "../../src/core/inline-executor.ts";
import { Kernel } from "../../src/core/kernel.ts";
import type { ServiceDefinition, Task } from "../../src/core/node-api.ts";
import { descriptors } from "../../src/shared/command/command.ts";
import { commandExamples, exampleNodes } from "../support/command-examples.ts";
import { EventList } from "../support/event-list.ts";
import { registryOf, service, tinyPlan } from "../support/tiny-plan.ts";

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
const registry = registryOf(probe);

/** The times and contents of the probes' answers and messages. */
function observe(...lines: readonly string[]): readonly unknown[] {
	const nodes = Object.fromEntries(exampleNodes.map((name) => [name, { services: ["probe"] }]));
	const story = [
		...lines.map((line) => [1_000, line] as const),
		...["ask web-3 a", "ask a b c web-3"].map((line) => [probeUs, line] as const),
	];
	const plan = tinyPlan({ nodes, story, untilUs: 2_000_000 }, registry);
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	const list = new EventList(plan);
	kernel.log.observe(list);
	kernel.advance({ untilUs: plan.untilUs });
	return [...list.of("answered"), ...list.of("messageSent")].map(({ atUs, node, body }) => [atUs, node, body]);
}

const healthy = observe();

test.each(commandExamples.filter(([, kind]) => descriptors[kind].inverse !== null))(
	"%s has an effect, which ends with its duration",
	(line) => {
		expect(observe(line)).not.toEqual(healthy);
		expect(observe(`${line} for 1ms`)).toEqual(healthy);
	},
);
