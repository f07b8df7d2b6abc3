/** A run with `skip` is compared with the run of a lab that never had the skipped lines. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel, type RecordedCommand } from "../../../src/core/kernel.ts";
import { omitFault, skipOfPlannedFaults } from "../../../src/engine/faults/omitted-faults.ts";
import { parseScheduled } from "../../../src/shared/command/command-grammar.ts";
import { parseHiddenFault } from "../../../src/shared/command/hidden-fault.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { registryOf, service, tinyPlan } from "../../support/kernel/tiny-plan.ts";
import { labPlan } from "../../support/runs/lab-run.ts";

const registry = registryOf({ ...service("idle", [], () => ({})), faultRequests: [{ word: "rot" }] });
const idle = { services: ["idle"] };
const base = tinyPlan({ nodes: { a: idle, b: idle, c: idle }, untilUs: 20_000_000 }, registry);
const planOf = (story: readonly string[]): Plan => ({
	...base,
	story: story.map((line) => parseScheduled(line, base)),
});
const typed = (lines: readonly string[]): readonly RecordedCommand[] =>
	lines.map((line) => ({ ...parseScheduled(line, base), origin: "user" }));

function start(plan: Plan, commands: readonly RecordedCommand[] = []) {
	const kernel = new Kernel({ plan, seed: 1, commands, executor: new InlineExecutor(registry) });
	const list = new EventList(plan);
	kernel.log.observe(list);
	return {
		kernel,
		skip: () => kernel.command(skipOfPlannedFaults(kernel, kernel.skipUs, registry)),
		/** Runs to the end. @returns the effects of the commands */
		finish(): readonly string[] {
			kernel.advance({ untilUs: plan.untilUs });
			const effects = list.events.filter(({ kind }) => kind !== "commandApplied" && kind !== "commandRefused");
			return effects.map(({ atUs, kind, node }) => `${atUs} ${kind} ${node}`);
		},
	};
}

test.each<[claim: string, story: string[], remaining: string[]]>([
	["later faults and their repairs do not happen", ["6s crash a", "8s restart a", "9s cut a b for 1s"], []],
	["a fault at the very time is skipped", ["5s crash a", "8s restart a"], []],
	["an active fault keeps its repair", ["4s cut a b", "6s cut a c", "8s heal all"], ["4s cut a b", "8s heal all"]],
	["an active fault keeps its end", ["4s pause a for 3s", "6s pause a for 3s"], ["4s pause a for 3s"]],
	[
		"a shared restart spares a running node",
		["4s crash a", "6s crash b", "8s restart a b"],
		["4s crash a", "8s restart a"],
	],
	["a repetition stops", ["every 2s from 2s to 12s pause a for 1500ms"], ["every 2s from 2s to 4s pause a for 1500ms"]],
	[
		"a waiting trigger never fires",
		["when count nodeRestarting >= 1 then crash b", "4s crash a for 3s"],
		["4s crash a for 3s"],
	],
	["only damaging requests are skipped", ['6s ask a "save"', '7s ask a "rot"'], ['6s ask a "save"']],
])("skip faults: %s", (_, story, remaining) => {
	const run = start(planOf(story));
	run.kernel.advance({ untilUs: 5_000_000 });
	run.skip();
	run.kernel.applyDueCommands();
	const expected = start(planOf(remaining));
	expected.kernel.advance({ untilUs: 5_000_001 });
	expect(run.kernel.plannedFaults(base.untilUs)).toEqual(expected.kernel.plannedFaults(base.untilUs));
	const effects = run.finish();
	expect(effects).toEqual(expected.finish());
	expect(effects).not.toEqual(start(planOf(story)).finish());
});

test("skip spares the user's commands and hidden faults, even if it names them", () => {
	const hidden = { ...planOf([]), hiddenFaults: [parseHiddenFault("6s to 6s crash one of a", base)] };
	const plan = { ...hidden, story: planOf(["7s crash b"]).story, addedCommands: planOf(["7s crash b"]).story };
	const run = start(plan, typed(["8s crash c", '1s skip 6s "crash a" 8s "crash c"']));
	expect(run.skip().line).toBe("skip faults");
	expect(run.finish()).toEqual(start(plan, typed(["8s crash c"])).finish());
});

test("a skip at any step of a run is repeated exactly from the recorded commands", async () => {
	const lines = ["crash a", "crash b", "restart a b", "cut a b for 1s", "heal all", "every 1s 3 times pause c for 1s"];
	const line = fc.tuple(fc.nat(4), fc.constantFrom(...lines));
	await fc.assert(
		fc.property(fc.array(line, { maxLength: 8 }), fc.nat(15), (story, stepCount) => {
			const plan = planOf(story.toSorted(([a], [b]) => a - b).map(([second, text]) => `${second}s ${text}`));
			const run = start(plan);
			for (let step = 0; step < stepCount; step++) run.kernel.step();
			run.skip();
			run.finish();
			const replay = start(plan, run.kernel.commands);
			replay.finish();
			expect(replay.kernel.log.digest()).toBe(run.kernel.log.digest());
		}),
		{ seed: 1, numRuns: 200 },
	);
});

interface Commands {
	readonly lab?: readonly string[];
	readonly user?: readonly string[];
}

test.each<[fault: string, original: Commands, expected: Commands]>([
	["0s crash a", { lab: ["0s crash a", "2s restart a"], user: ["3s cut a b"] }, { user: ["3s cut a b"] }],
	["1s crash a", { lab: ["4s restart a"], user: ["1s crash a", "2s crash b"] }, { user: ["2s crash b"] }],
	[
		"1s crash a",
		{ lab: ["1s crash a", "2s crash b"], user: ["3s restart a b"] },
		{ lab: ["2s crash b"], user: ["3s restart b"] },
	],
	["2s cut a b", { lab: ["2s cut a * for 1s", "5s pause c"] }, { lab: ["5s pause c"] }],
	["4s crash a", { user: ["1s at 4s crash a", "2s pause b"] }, { user: ["2s pause b"] }],
	[
		"4s pause a for 1s",
		{ lab: ["every 2s from 2s to 6s pause a for 1s"] },
		{ lab: ["2s pause a for 1s", "6s pause a for 1s"] },
	],
])("the branch without %s lacks only that fault and its repairs (%#)", (fault, { lab = [], user = [] }, expected) => {
	const plan = planOf(lab);
	const omission = omitFault({ plan, commands: typed(user) }, parseScheduled(fault, base), registry);
	if (omission === null) expect.unreachable();
	const before = typed(user).filter(({ atUs }) => atUs < omission.forkUs);
	const branch = start(plan, [...before, ...omission.commands.map((one) => ({ ...one, origin: "user" as const }))]);
	expect(branch.finish()).toEqual(start(planOf(expected.lab ?? []), typed(expected.user ?? [])).finish());
});

test("a scenario cannot skip, and a rule cannot either", () => {
	expect(() => labPlan("ping", { story: ["1s skip faults"] })).toThrow("cannot be skipped");
	expect(() => parseScheduled("every 1s 2 times skip faults", base)).toThrow("acts at once");
});
