/** Spares stay off until a command names them, and neither being off nor starting is a fault. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { splitSharedRestarts } from "../../../src/engine/faults/omitted-faults.ts";
import { scenarioFaults, storyWith } from "../../../src/engine/faults/scenario-faults.ts";
import { parseScheduled } from "../../../src/shared/command/command-grammar.ts";
import { parseHiddenFault } from "../../../src/shared/command/hidden-fault.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { plainDisk, registryOf, service, tinyPlan } from "../../support/kernel/tiny-plan.ts";

const registry = registryOf(service("idle", [], () => ({})));
const regular = { services: ["idle"] };
const spare = { ...regular, startsOff: true } as const;
const base = tinyPlan({ nodes: { a1: regular, a2: regular, a3: spare, b1: spare, b2: spare }, untilUs: 9e6 }, registry);
const planOf = (story: readonly string[]): Plan => ({
	...base,
	story: story.map((line) => parseScheduled(line, base)),
});

function run(plan: Plan, seed = 1) {
	const kernel = new Kernel({ plan, seed, executor: new InlineExecutor(registry) });
	const events = new EventList(plan);
	const projection = new Projection(plan);
	kernel.log.observe(events);
	kernel.log.observe({ onEvent: (words, start) => projection.apply(words, start) });
	const forecast = kernel.plannedFaults(plan.untilUs);
	kernel.advance({ untilUs: plan.untilUs });
	const statuses = kernel.nodes.map(({ status }) => status).join(" ");
	return { events, forecast, statuses, view: projection.snapshot() };
}

test.each<[claim: string, story: string[], statuses: string]>([
	["spares do not boot", [], "up up off off off"],
	["a restart switches on the spares that it names", ["1s restart a1 a3"], "up up up off off"],
	["a pattern for spares alone switches them on", ["1s restart b*"], "up up off up up"],
	["a crash of a group skips its spares", ["1s crash a*"], "down down off off off"],
	["the end of a crash leaves spares off", ["1s crash * for 1s"], "up up off off off"],
	["a restart of a group leaves its spares off", ["1s crash a*", "2s restart a*"], "up up off off off"],
	[
		"a restart of a group repairs a crashed spare",
		["1s restart a3", "2s crash a*", "3s restart a*"],
		"up up up off off",
	],
	["a spare starts behind a partition", ["1s partition {a*} {b*}", "2s restart b1", "3s heal all"], "up up off up off"],
])("%s", (_claim, story, statuses) => {
	expect(run(planOf(story)).statuses).toBe(statuses);
});

test.each(["crash a3", "pause a3", "slow a3 2x", "wipe a3", "clock a3 +1s", "fail drive a3 0"])(
	"a spare that is off refuses %s, and says why",
	(line) => {
		const { events, view } = run(planOf([`1s ${line}`]));
		expect(events.events.filter(({ atUs }) => atUs > 0).map(({ kind }) => kind)).toEqual(["commandRefused"]);
		expect(view.faults.at(-1)?.text).toMatch(/a3 is (already )?off/);
	},
);

test("the projection and the forecast agree with the kernel under random commands", async () => {
	const command = fc.tuple(
		fc.constantFrom("crash X", "crash X for 1500ms", "restart X", "pause X", "slow X 2x for 1s", "slow X 3x"),
		fc.constantFrom("*", "a*", "b*", "a1", "a3", "a2 b1"),
	);
	const property = fc.property(fc.array(command, { maxLength: 6 }), (commands) => {
		const story = commands.map(([line, target], index) => `${index + 1}s ${line.replace("X", target)}`);
		const { events, forecast, statuses, view } = run(planOf(story));
		expect(view.nodes.map(({ status }) => status).join(" ")).toBe(statuses);
		const faults = events.events.filter(({ kind }) => /^node(Crashed|Restarting|Paused|Slowed)/.test(kind));
		expect(forecast.map(({ atUs, kind, subject }) => `${atUs} ${kind} ${subject}`)).toEqual(
			faults.map(({ atUs, kind, node }) => `${atUs} ${kind} ${node}`),
		);
	});
	await fc.assert(property, { seed: 1, numRuns: 150 });
});

test("a hidden fault never falls on a spare", () => {
	const plan = { ...base, hiddenFaults: [parseHiddenFault("1s to 2s crash one of *", base)] };
	for (let seed = 1; seed <= 10; seed++) expect(run(plan, seed).events.of("nodeCrashed")).toHaveLength(1);
});

test("the drives of a spare begin to wear when it is switched on", () => {
	const disk = { ...plainDisk, annualFailures: 1e9 };
	const plan = { ...planOf(["5s restart a3"]), nodes: base.nodes.map((node) => ({ ...node, disk })) };
	const failures = run(plan).events.of("driveFailed");
	const isLate = Object.fromEntries(failures.map(({ node, atUs }) => [node, atUs > 5e6]));
	expect(isLate).toEqual({ a1: false, a2: false, a3: true });
});

test("a scenario without its faults still switches its spares on", () => {
	const plan = planOf(["1s crash a1", "2s restart a1 a3", "3s restart b*", "4s restart b1"]);
	const story = splitSharedRestarts(plan.story, plan, registry);
	const all = scenarioFaults(story, plan, registry);
	expect(all.map(({ command }) => command.line)).toEqual(["crash a1", "restart b1"]);
	expect(storyWith(story, { all, kept: [] }).map(({ line }) => line)).toEqual(["restart a3", "restart b1 b2"]);
});
