import * as fc from "fast-check";
import { expect, test } from "vitest";
import { commandExamples } from "../../../test/support/kernel/command-examples.ts";
import { type ProbedRun, probeRegistry, startProbedRun } from "../../../test/support/kernel/fault-probe.ts";
import { InlineExecutor } from "../../core/inline-executor.ts";
import { Kernel } from "../../core/kernel.ts";
import { descriptors } from "../command/command.ts";
import { Projection } from "../projection/projection.ts";
import { type ActiveFault, listActiveFaults } from "./active-faults.ts";

interface WatchedRun extends ProbedRun {
	faults(): readonly ActiveFault[];
}

/** Gives the lines at 1 ms and runs until 2 ms. */
function start(...lines: readonly string[]): WatchedRun {
	const run = startProbedRun(...lines);
	const { kernel } = run;
	const projection = new Projection(kernel.plan);
	kernel.log.observe({ onEvent: (words, offset) => projection.apply(words, offset) });
	kernel.advance({ untilUs: 2_000 });
	return { ...run, faults: () => listActiveFaults(projection.clone().snapshot(), kernel.plan) };
}

const listed = (...lines: readonly string[]): readonly string[] =>
	start(...lines)
		.faults()
		.map(({ text, repair }) => (repair === null ? text : `${text} [${repair.label}: ${repair.line}]`));

const healthy = startProbedRun().observe();
const lastingExamples = commandExamples.filter(([, kind]) => descriptors[kind].inverse !== null);

test("a healthy cluster has no faults, not even while it starts", () => {
	const { plan } = startProbedRun().kernel;
	expect(listActiveFaults(new Projection(plan).snapshot(), plan)).toEqual([]);
	expect(listed()).toEqual([]);
});

test.each(lastingExamples)("%s is listed with a repair, and no longer after its duration", (line, kind) => {
	expect(start(line).faults()).toMatchObject([{ kind, repair: { line: expect.any(String) } }]);
	const timed = start(`${line} for 5ms`);
	expect(timed.faults()).toHaveLength(1);
	timed.kernel.advance({ untilUs: 50_000 });
	expect(timed.faults()).toEqual([]);
});

const moreLines = [
	...["crash *", "pause *", "restart a", "resume *", "slow * 3x", "slow a 0.5x", "fill disk *", "fail requests * 100%"],
	...["clock * -1s", "clock a +3s", "cut a *", "cut b -> a", "hold * -> a", "hold a c", "heal a -> b", "heal all"],
	...["partition {a} {b} {c}", "set link * * latency 4ms", "set link b -> a loss 1", "set link a b loss 0.5"],
	...["set link a c jitter 5ms", "set link a -> c duplicate 1", "set link a b bandwidth 1kbit/s"],
	...["set link a b corrupt 1", "set link a b reorder 1", "set link a -> b loss default"],
];
const timedLine = fc
	.tuple(
		fc.constantFrom("", "", "at 5ms ", "every 1ms 3 times "),
		fc.constantFrom(...lastingExamples.map(([line]) => line), ...moreLines),
		fc.constantFrom("", "", " for 2ms", " for 40ms"),
	)
	.map(([timing, line, duration]) => `${timing}${line}${/^(restart|resume|heal)/.test(line) ? "" : duration}`);

test("after any faults, the buttons leave nothing broken that a service could notice", async () => {
	const property = fc.property(
		fc.array(timedLine, { minLength: 1, maxLength: 8 }),
		fc.array(fc.nat(), { minLength: 1, maxLength: 5 }),
		(lines, choices) => {
			const { kernel, faults, observe } = start(...lines);
			kernel.advance({ untilUs: 10_000 });
			for (let pressCount = 0; ; pressCount++) {
				const buttons = faults().flatMap((fault) => [fault, ...fault.members].flatMap(({ repair }) => repair ?? []));
				const button = buttons[(choices[pressCount % choices.length] as number) % buttons.length];
				if (button === undefined) break;
				expect(pressCount).toBeLessThan(200);
				const before = faults();
				kernel.command(button.line);
				kernel.applyDueCommands();
				expect(faults(), button.line).not.toEqual(before);
			}
			expect(observe()).toEqual(healthy);
			expect(faults()).toEqual([]);
		},
	);
	await fc.assert(property, { seed: 1, numRuns: 40 });
});

test("each fault reads as a sentence, with the command that ends it", () => {
	expect(listed("crash a", "clock b +2s", "clock b -500ms", "cut b -> c", "partition {d e} {a b c web-3}")).toEqual([
		"a is down [Restart: restart a]",
		"The link from b to c is cut [Heal: heal b -> c]",
		"The network is partitioned: d and e cannot reach 4 other nodes [Heal: heal partition]",
		"b has its clock set 1.5 s ahead [Reset clock: clock b -1.5s]",
	]);
});

test("a change of both directions replaces the change of one", () => {
	expect(listed("set link a -> b loss 0.5", "set link a b loss 0.1")).toEqual([
		"The link between a and b loses 10% of messages [Reset loss: set link a b lossRatio default]",
	]);
});

test("many like faults fold into one with a button for all", () => {
	expect(listed("crash a b c d", "cut a *")).toEqual([
		"4 nodes are down [Restart all: restart a b c d]",
		"6 links are cut [Heal network: heal all]",
	]);
});

test.each([
	["pause a b c d", "Resume all"],
	["fill disk a b c d", "Free all"],
	["slow a b c d 2x", "Reset all"],
	["clock a b c d +1s", "Reset all"],
])("after %s the button reads %s", (line, label) => {
	expect(start(line).faults()).toMatchObject([{ repair: { label } }]);
});

test("a fault that no command ends says so, and one that leaves no state is not listed", () => {
	expect(listed("fail drive a 0", "restart b", "clock c +1s for 2s", "wipe d", "slow e 1x")).toEqual([
		"b is starting again",
		"a has had 1 permanent drive failure",
		"c has its clock set 1 s ahead until 2.001 s",
	]);
});

test("a cut link names the detour that its messages take", () => {
	const { kernel, faults } = start("cut a b");
	expect(faults()).toMatchObject([{ detour: "" }]);
	const { nodes, links } = kernel.plan;
	const toSwitch = links.slice(0, 2).map((link, end) => ({ ...link, a: end, b: nodes.length }));
	const plan = { ...kernel.plan, switches: [{ name: "hub", region: -1 }], links: [...links, ...toSwitch], story: [] };
	const projection = new Projection(plan);
	const withSwitch = new Kernel({ plan, seed: 1, executor: new InlineExecutor(probeRegistry) });
	withSwitch.log.observe({ onEvent: (words, offset) => projection.apply(words, offset) });
	withSwitch.command("cut web-3 client-1");
	withSwitch.applyDueCommands();
	expect(listActiveFaults(projection.snapshot(), plan)).toMatchObject([
		{ detour: "Messages take a detour: web-3 → hub → client-1" },
	]);
});

test("a fault is not listed while it can have no effect", () => {
	const degraded = ["slow a 4x", "fill disk a", "slow disk a 9x", "fail requests a 5%", "clock a +1s", "drift a 9ppm"];
	expect(listed(...degraded, "crash a")).toEqual(["a is down [Restart: restart a]"]);
	expect(listed(...degraded, "crash a", "restart a")).toEqual([...listed(...degraded), "a is starting again"]);
	expect(listed("set link a b loss 0.5", "cut a b")).toEqual(listed("cut a b"));
	expect(listed("clock a +1s", "clock a -1s for 1s", "set link a b jitter 0ms")).toEqual([]);
});
