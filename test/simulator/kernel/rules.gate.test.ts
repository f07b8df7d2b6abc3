/**
 * Roles, durations, repetitions and triggers on the real kernel. determinism.gate.test.ts covers windows, steps
 * and replays.
 */
import { describe, expect, test } from "vitest";
import { ClockHistory } from "../../../src/core/clock-history.ts";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { CommandRecorder } from "../../../src/main/simulation/command-recorder.ts";
import { roleChanged as databaseRole } from "../../../src/os/database/fact-names.ts";
import { electionWon } from "../../../src/os/elections/fact-names.ts";
import { roleChanged } from "../../../src/os/pair/fact-names.ts";
import { leaderReported } from "../../../src/os/program/fact-names.ts";
import { serverState } from "../../../src/os/raft/fact-names.ts";
import { registry } from "../../../src/os/registry.ts";
import { parseScheduled } from "../../../src/shared/command/command-grammar.ts";
import { leaderRoleByFact } from "../../../src/shared/plan/leader-facts.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import type { RecordedCommand } from "../../../src/shared/session/session.ts";
import { formatDurationUs } from "../../../src/shared/units.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { tinyPlan } from "../../support/kernel/tiny-plan.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";

const idle = { services: [] };
const trio = tinyPlan(
	{
		nodes: { a: idle, b: idle, c: { ...idle, clock: { kind: "linear", offsetUs: 0, driftPpm: 7 } } },
		untilUs: 20_000_000,
	},
	registry,
);

function withScenario(plan: Plan, lines: readonly string[]): Plan {
	return { ...plan, story: lines.map((line) => parseScheduled(line, plan)) };
}

/** @returns `derived`: the commands derived from rules, with their times and rejections */
function run(lines: readonly string[], lab = trio, untilUs = lab.untilUs) {
	const plan = withScenario(lab, lines);
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	const list = new EventList(plan);
	const commands: RecordedCommand[] = [];
	const derived: string[] = [];
	kernel.log.observe(list);
	kernel.log.observe(
		new CommandRecorder(kernel, (command, reason) => {
			commands.push(command);
			if (command.origin === "rule" || reason !== "")
				derived.push(`${formatDurationUs(command.atUs)} ${command.line}${reason === "" ? "" : ` (${reason})`}`);
		}),
	);
	kernel.advance({ untilUs });
	return { kernel, list, commands, derived };
}

test("a line with at takes effect at that time, unless it has passed", () => {
	const lines = [
		"1s at 5s crash a for 1s",
		"2s at 2s pause c",
		"3s at 1s crash b",
		"1s at 8s every 1s 2 times clock b +1s",
		"1s at 7s when crashes of * >= 1 resume c",
	];
	expect(run([...lines, "12s crash b"]).derived).toEqual([
		"2s pause c",
		"3s at 1s crash b (its time has passed)",
		"5s crash a",
		"6s restart a",
		"7s when crashes of * >= 1 then resume c",
		"8s every 1s 2 times clock b +1s",
		"8s clock b +1s",
		"9s clock b +1s",
		"12.001s resume c",
	]);
});

describe("a duration", () => {
	test.each([
		["crash a b", "restart a b"],
		["pause a", "resume a"],
		["slow a 4x", "slow a 1x"],
		["slow disk a 4x", "slow disk a 1x"],
		["fill disk a", "free disk a"],
		["fail requests a 50%", "fail requests a 0%"],
		["cut a b", "heal a b"],
		["clog b -> a", "heal b -> a"],
		["set link a b lossRatio 0.5", "set link a b lossRatio default"],
		["partition {a} {b c}", "heal partition"],
		["clock a +2s", "clock a -2s"],
		["drift c 100ppm", "drift c 7ppm"],
	])("ends %s with %s", (fault, inverse) => {
		expect(run([`1s ${fault} for 3s`]).derived).toEqual([`1s ${fault}`, `4s ${inverse}`]);
	});

	test.each([
		["overlapping crashes end with the last", ["1s crash a for 3s", "2s crash a b for 4s"], ["6s restart a b"]],
		[
			"the end of an inner fault restores the outer one",
			["1s slow a 2x for 8s", "2s slow a 9x for 2s"],
			["4s slow a 2x", "9s slow a 1x"],
		],
		["the end of a superseded fault changes nothing", ["1s slow a 2x for 3s", "2s slow a 9x for 4s"], ["6s slow a 1x"]],
		[
			"an earlier permanent fault returns",
			["1s hold a -> b", "2s cut a b for 2s"],
			["4s clog a -> b", "4s heal b -> a"],
		],
		["a permanent crash cancels the restart", ["1s crash a for 3s", "2s crash a"], []],
		["a node that was already down stays down", ["1s crash a", "2s crash a b for 2s"], ["4s restart b"]],
		["a manual repair cancels the end", ["1s cut a b for 3s", "1s partition {a} {c} for 3s", "2s heal all"], []],
		["a crash ends a pause", ["1s pause a for 4s", "2s crash a for 2s"], ["4s restart a"]],
		[
			"the end of a cut keeps the link's other faults",
			["1s set link a b loss 0.5", "2s cut a b for 2s"],
			["4s heal a b", "4s set link a b lossRatio 0.5"],
		],
	])("%s", (_, lines, endings) => {
		expect(run(lines).derived.filter((line) => !/^[12]s /.test(line))).toEqual(endings);
	});

	test("on a partition leaves cut links cut, and counts as heal in checks", () => {
		const lines = ["1s cut a b", "2s partition {a} {c} for 1s", "4s pause a"];
		expect(run(lines).list.events.filter(({ atUs }) => atUs === 3_000_000)).toMatchObject([
			{ kind: "commandApplied" },
			{ kind: "partitionHealed" },
		]);
		const checks = [{ id: "paused", expression: "count nodePaused == 1 after heal", shows: "" }];
		expect(runPlan({ ...withScenario(trio, lines), checks }, 1).failures).toEqual([]);
	});

	test("on a clock step is visible in the clock history, once", () => {
		const history = new ClockHistory(trio, 1, run(["1s clock a +2s for 3s"]).commands);
		expect([2_000_000, 5_000_000].map((atUs) => history.at(atUs)[0]?.skewUs)).toEqual([2_000_000, 0]);
	});
});

test("a repetition includes its last time, and skips the times before it is given", () => {
	expect(run(["every 2s from 10s to 12s pause a for 2s"]).derived).toEqual([
		"10s pause a",
		"12s resume a",
		"12s pause a",
		"14s resume a",
	]);
	expect(run(["13s every 2s from 10s to 17s wipe a"]).derived).toEqual(["14s wipe a", "16s wipe a"]);
	expect(run(["3s every 1s 2 times crash a"]).derived).toEqual(["3s crash a", "4s crash a (a is already down)"]);
	expect(run(["9s every 1s from 1s to 2s wipe a"]).derived).toEqual([
		"9s every 1s from 1s to 2s wipe a (all its times have passed)",
	]);
	expect(run(["1s crash a", 'every 1s from 2s 1 times ask a "x: y"']).derived).toEqual([
		'2s ask a "x: y" (a is down and cannot be asked)',
	]);
});

test("a trigger fires once, after its delay, and counts from the time when it is given", () => {
	const crashes = ["1s crash a for 1s", "3s crash a for 1s", "5s crash a"];
	expect(run([...crashes, "when crashes >= 1 pause b"]).derived.filter((line) => line.includes(" b"))).toEqual([
		"1.001s pause b",
	]);
	expect(run([...crashes, "2s when crashes >= 2 wait 1s pause b"]).derived).toContain("6s pause b");
	expect(run([...crashes, "when crashes == 0 after 10s wait 1s pause b", "12s crash c"]).derived.join()).not.toContain(
		"pause b",
	);
});

test("a repeating trigger resets its count after each command, whose own events do not count", () => {
	const crashes = ["every 1s from 1s to 5s crash a for 100ms"];
	const pauses = run([...crashes, "whenever crashes >= 2 pause b for 1ms"]).derived.filter((line) =>
		/pause/.test(line),
	);
	expect(pauses).toEqual(["2.001s pause b", "4.001s pause b"]);
	expect(run(["1s crash a", "whenever crashes >= 1 restart b"]).derived).toEqual(["1.001s restart b"]);
});

test("a repeating trigger whose condition stays true waits for the next event", () => {
	expect(run(["3s crash a", "whenever crashes >= 0 clock b +1s"]).derived).toEqual([
		"1ms clock b +1s",
		"3.001s clock b +1s",
	]);
});

test("a fact arms a repeating trigger for one command", () => {
	const rule = "whenever count diskWritten >= 1 after fact raft.leader then clock server-1 +1us";
	const { list } = run([rule, "1500ms crash leader of server-*"], labPlan("leader-election"), 4_000_000);
	const writes = list.of("diskWritten");
	const dueUs = list
		.facts("raft.leader")
		.map((victory) => Number(writes.find(({ atUs }) => atUs > victory.atUs)?.atUs) + 1_000);
	expect(dueUs.length).toBeGreaterThan(1);
	expect(list.of("clockStepped").map(({ atUs }) => atUs)).toEqual(dueUs);
});

describe("leader of", () => {
	const raft = labPlan("leader-election");
	const leadersOf = (list: EventList): string[] => list.facts("raft.leader").map(({ node }) => node);

	test("is declared by the facts of the services", () => {
		expect([...leaderRoleByFact.keys()]).toEqual([serverState, roleChanged, electionWon, databaseRole, leaderReported]);
	});

	test("is resolved when the command fires, and the fault ends on the former leader", () => {
		const { list, derived } = run(
			["0s crash leader of server-*", "every 1500ms from 1s 2 times crash leader of server-* for 1s"],
			raft,
			4_000_000,
		);
		const [first, second] = leadersOf(list);
		expect(derived).toEqual([
			"0us crash leader of server-* (there is no leader among server-*)",
			`1s crash ${first}`,
			`2s restart ${first}`,
			`2.5s crash ${second}`,
			`3.5s restart ${second}`,
		]);
	});

	test("selects the higher term when two nodes claim to lead", () => {
		const { list, derived } = run(["1s pause leader of server-*", "2500ms crash leader of server-*"], raft, 2_600_000);
		const [first, second] = leadersOf(list);
		expect(derived).toEqual([`1s pause ${first}`, `2.5s crash ${second}`]);
	});

	test("finds the active server of a pair and the winner of an election", () => {
		const pair = run(["2s crash leader of server-*"], labPlan("split-brain"), 2_000_001);
		expect(pair.derived).toEqual([
			`2s crash ${pair.list.facts(roleChanged).find(({ body }) => body.role === "active")?.node}`,
		]);
		const bully = run(["2s crash leader of *", "2s crash leader of *"], labPlan("elections"), 2_000_001);
		expect(bully.derived).toEqual([
			`2s crash ${bully.list.facts(electionWon).at(-1)?.node}`,
			"2s crash leader of * (there is no leader among *)",
		]);
	});

	test("can be crashed 1 us after its election, although the lookahead is 2 ms", () => {
		const { list } = run(["when facts raft.leader >= 1 wait 1us crash leader of server-*"], raft, 1_000_000);
		const [elected] = list.facts("raft.leader");
		expect(list.of("nodeCrashed")).toMatchObject([{ node: elected?.node, atUs: (elected?.atUs ?? 0) + 1 }]);
	});

	test("a trigger on state that is given later starts from the published facts", () => {
		const lines = ["1s when nodes raft.server with role=leader == 0 wipe clients-1", "1500ms crash leader of server-*"];
		expect(run(lines, raft, 1_600_000).derived.at(-1)).toBe("1.501s wipe clients-1");
	});
});
