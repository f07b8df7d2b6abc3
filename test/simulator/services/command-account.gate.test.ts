/** What the account says about commands: whose they are, and whether they changed anything. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { registry, serviceTables } from "../../../src/os/registry.ts";
import { TurningPointFold } from "../../../src/shared/account/turning-point-fold.ts";
import { turningPointsAt } from "../../../src/shared/account/turning-point-selection.ts";
import { listActiveFaults } from "../../../src/shared/health/active-faults.ts";
import { turningPointText } from "../../../src/shared/narration/turning-point-text.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import { startProbedRun } from "../../support/kernel/fault-probe.ts";
import { tinyPlan } from "../../support/kernel/tiny-plan.ts";
import { accountOf } from "../../support/runs/account.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";

const idle = { services: [] };

/** The lines are 20 ms apart. */
function idlePlan(lines: readonly string[]): Plan {
	const story = lines.map((line, index) => [20_000 * (index + 1), line] as const);
	return tinyPlan({ nodes: { a: idle, b: idle, c: idle }, story }, registry);
}

describe("a command that changes nothing", () => {
	test.each([
		["heal a b"],
		["heal all"],
		["heal partition"],
		["free disk a"],
		["slow a b 1x"],
		["clock a +0s"],
		["drift a 0ppm"],
		["set link a b loss 0"],
		["set link a b loss default"],
		["cut a b", "cut b -> a"],
		["hold a b", "hold a b"],
		["slow disk a 9x", "slow disk a 9x"],
		["partition {a} {b c}", "partition {c b} {a}"],
		["set link a b loss 0.5", "heal all", "heal a b"],
	])("is reported as a no-op, not as a fault or repair: %s", (...lines) => {
		const before = accountOf(idlePlan(lines.slice(0, -1)));
		expect(accountOf(idlePlan(lines))).toEqual([...before, expect.stringMatching(/^“.+” changed nothing$/)]);
	});

	test.each([
		[["slow a 2x", "slow a b 2x"], ["b became 2 times slower"]],
		[["cut a c", "heal a *"], ["the link between a and c was healed"]],
		[["cut b c", "heal a *"], ["“heal a b” and “heal a c” changed nothing at that time"]],
		[
			["pause a for 30ms", "pause a for 30ms"],
			["“pause a” changed nothing at that time", "a resumed"],
		],
		[
			["wipe b", "restart a"],
			["a crashed", "a restarted"],
		],
	])("is distinguished from one with a partial effect: %j", (lines, expected) => {
		expect(accountOf(idlePlan(lines)).slice(1)).toEqual(expected);
	});

	test("includes errors that no service of the node can give", () => {
		const plan = idlePlan(["fail requests a 50%"]);
		expect(accountOf(plan).at(-1)).toBe("“fail requests” had no effect: no service of a can answer with an error");
		const projection = new Projection(plan);
		runPlan(plan, 1, { observers: [{ onEvent: (words, start) => projection.apply(words, start) }] });
		expect(listActiveFaults(projection.clone().snapshot(), plan)).toEqual([]);
	});

	test("can be left out without any service noticing", async () => {
		const line = fc.constantFrom(
			...["cut a b", "cut a -> b", "hold a b", "heal a b", "heal b -> a", "heal all", "heal partition"],
			...["partition {a} {c}", "set link a b loss 0.5", "set link a b loss 0", "set link a -> b loss default"],
			...["slow a 3x", "slow a 1x", "fill disk a", "free disk a", "fail requests b 50%", "fail requests b 0%"],
		);
		let omittedCount = 0;
		const property = fc.property(fc.array(line, { minLength: 6, maxLength: 12 }), (commands) => {
			const lines = commands.map((command, turn) => `at ${turn + 2}ms ${command}`);
			const run = startProbedRun(...lines);
			const fold = new TurningPointFold(run.kernel.plan);
			run.kernel.log.observe(fold);
			const observed = run.observe();
			const unchanged = fold
				.occurrencesUntil(run.kernel.plan.untilUs)
				.filter(({ topic }) => topic === "commands without effect");
			const effective = lines.filter((_, turn) => !unchanged.some(({ atUs }) => atUs === (turn + 2) * 1_000));
			omittedCount += lines.length - effective.length;
			expect(startProbedRun(...effective).observe()).toEqual(observed);
		});
		await fc.assert(property, { seed: 1, numRuns: 30 });
		expect(omittedCount).toBeGreaterThan(30);
	});
});

describe("the owner of a command", () => {
	function ownedLines(plan: Plan): readonly string[] {
		const fold = new TurningPointFold(plan, serviceTables);
		runPlan(plan, 1, { observers: [fold] });
		return turningPointsAt(fold.occurrencesUntil(plan.untilUs), plan.untilUs).map(turningPointText);
	}

	test("is also that of its repetitions and endings", () => {
		const plan = idlePlan(["every 20ms 2 times pause a for 5ms", "pause b for 5ms", "crash a for 1ms", "resume c"]);
		expect(ownedLines({ ...plan, addedCommands: plan.story.slice(1) })).toEqual([
			"a was paused (scenario)",
			"a resumed (scenario)",
			"b was paused (user)",
			"a was paused (scenario)",
			"b resumed (user)",
			"a resumed (scenario)",
			"a crashed (user)",
			"a restarted (user)",
			"“resume c” had no effect: c is up, not paused (user)",
		]);
	});

	test("is not guessed if the rules of both could have given it", () => {
		const plan = idlePlan(["at 50ms slow a 2x", "at 50ms slow a 2x"]);
		expect(ownedLines({ ...plan, addedCommands: plan.story.slice(1) })[0]).toBe("a became 2 times slower");
	});

	test("is named with the answer of a shell", () => {
		const shell = labPlan("three-copies").nodes.find((node) =>
			node.services.some(({ service }) => service === "shell"),
		);
		const plan = labPlan("three-copies", { untilUs: 200_000, story: [`100ms ask ${shell?.name} help`] });
		expect(ownedLines(plan)).toContainEqual(expect.stringMatching(/^“help” on .* \(user\)$/));
	});
});
