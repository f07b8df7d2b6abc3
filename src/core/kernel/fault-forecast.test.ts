/** Compares the forecast with the events that the kernel then logs. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { EventList } from "../../../test/support/kernel/event-list.ts";
import { registryOf, service, type TinyPlan, tinyPlan } from "../../../test/support/kernel/tiny-plan.ts";
import { faultEvents } from "../../shared/command/fault-events.ts";
import { InlineExecutor } from "../inline-executor.ts";
import { Kernel } from "../kernel.ts";

const registry = registryOf(service("idle", ["raft.server"], () => ({})));
const untilUs = 100_000;

function start(scenario: Pick<TinyPlan, "story" | "hiddenFaults">): Kernel {
	const nodes = { a: { services: ["idle"] }, b: { services: ["idle"] } };
	const plan = tinyPlan({ nodes, untilUs, ...scenario }, registry);
	return new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
}

const forecastOf = (kernel: Kernel): readonly string[] =>
	kernel.plannedFaults(untilUs).map(({ atUs, kind, subject }) => `${atUs} ${kind} ${subject.replace(/^link .*/, "")}`);

const timing = fc.constantFrom(
	"",
	"",
	"at 40ms",
	"every 7ms 3 times",
	"every 15ms from 10ms to 60ms",
	"at 30ms every 9ms 2 times",
);
const timedFault = fc.tuple(
	fc.constantFrom(
		"crash a",
		"crash *",
		"pause a",
		"pause *",
		"cut a b",
		"hold a -> b",
		"partition {a} {b}",
		"slow b 3x",
		"clock a +1s",
		"fail requests a 50%",
	),
	fc.constantFrom("", "for 5ms", "for 30ms"),
);
const otherCommand = fc.constantFrom("restart a", "restart *", "resume *", "heal a b", "heal all");
const line = fc
	.tuple(
		timing,
		fc.oneof(
			timedFault.map((parts) => parts.join(" ")),
			otherCommand,
		),
	)
	.map((parts) => parts.join(" ").trim());
const time = fc.integer({ min: 0, max: 12 }).map((step) => step * 5_000);

test("at any time, the forecast lists exactly the faults and repairs that follow", async () => {
	const property = fc.property(
		fc.array(fc.tuple(time, line), { maxLength: 6 }),
		time,
		line,
		(story, nowUs, userLine) => {
			const kernel = start({ story });
			kernel.advance({ untilUs: nowUs });
			kernel.command(userLine);
			const forecast = forecastOf(kernel);
			const log = new EventList(kernel.plan);
			kernel.log.observe(log);
			kernel.advance({ untilUs });
			const faults = log.events.filter(({ kind }) => faultEvents.has(kind) && kind !== "nodeBooted");
			expect(forecast).toEqual(faults.map(({ atUs, kind, node }) => `${atUs} ${kind} ${node}`));
		},
	);
	await fc.assert(property, { seed: 1, numRuns: 150 });
});

test.each([
	"slow b 3x",
	"slow disk a 10x",
	"fill disk a",
	"fail requests a 50%",
	"drift a 100ppm",
	"set link a b lossRatio 0.5",
])("the end of '%s' is forecast as a repair", (fault) => {
	const kernel = start({ story: [[5_000, `${fault} for 5ms`]] });
	expect(kernel.plannedFaults(untilUs).map(({ mark }) => mark)).toEqual(["fault", "repair"]);
});

test("hidden faults and rules that wait for a trigger are not forecast", () => {
	const hiddenFaults = [{ fromUs: 10_000, toUs: 20_000, line: "crash a b for 5ms" }];
	const kernel = start({ hiddenFaults, story: [[0, "when crashes >= 1 wait 1ms then cut a b"]] });
	expect(forecastOf(kernel)).toEqual([]);
});

test("a fault of the leader names no node, and neither does its end", () => {
	const kernel = start({ story: [[5_000, "crash leader of * for 5ms"]] });
	expect(forecastOf(kernel)).toEqual(["5000 nodeCrashed the leader", "10000 nodeRestarting the leader"]);
});
