import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { frontPlan, nodePlan } from "../../../test/support/kernel/plans.ts";
import type { Plan } from "../plan/plan.ts";
import { completeCommand } from "./command-completion.ts";
import { canonicalLine, formatCommand, parseLiveLine, parseScheduled, scenarioLine } from "./command-grammar.ts";
import { resolveTemplate } from "./command-resolution.ts";
import { describeLateness, formatRule, parseRule } from "./command-rule.ts";

const plan = frontPlan({ names: ["http.request", "raft.server", "visit"] });
const web2 = 3;

function resolve(line: string, leader: number | null = web2, lab: Plan = plan): readonly string[] | string {
	const commands = resolveTemplate(parseRule(line, lab).template, lab, () => leader);
	return typeof commands === "string" ? commands : commands.map((command) => formatCommand(command, lab));
}

test.each([
	["crash role:client", ["crash client-1"]],
	["crash leader of web-*", ["crash web-2"]],
	["clock followers of @east balancer +1s", ["clock balancer web-1 +1s"]],
	[
		"set link balancer @east loss 10%",
		["set link balancer web-1 lossRatio 0.1", "set link balancer web-2 lossRatio 0.1"],
	],
	["cut * web-1", ["cut balancer web-1", "cut east web-1"]],
	["hold leader of role:web -> balancer", ["clog web-2 -> balancer"]],
	["heal *-1 -> bal*", ["heal client-1 -> balancer", "heal web-1 -> balancer"]],
	["ask @east hello", ['ask web-1 "hello"', 'ask web-2 "hello"']],
	["partition {leader of web-*} {@east client-1}", ["partition {web-2} {client-1 web-1}"]],
	["cut leader of web-* east", "there is no link between leader of web-* and east"],
	["partition {leader of web-*} {web-2}", "all these nodes are in one group"],
])("%s stands for %j", (line, expected) => {
	expect(resolve(line)).toEqual(expected);
});

test("a scenario line can be typed into a live run, and returns to a scenario unchanged", () => {
	for (const typed of ["5s crash web-1 for 1s", "- 5000 ms crash web-1 for 1s", "at 5s crash web-1 for 1s"]) {
		const line = formatRule(parseLiveLine(typed, plan), plan);
		expect(line).toBe("at 5s crash web-1 for 1s");
		expect(parseScheduled(scenarioLine({ atUs: 1, line }), plan)).toEqual(parseScheduled(typed, plan));
	}
	expect(() => parseLiveLine("5 crash web-1", plan)).toThrow("expected a time");
	expect(() => parseLiveLine("5s at 6s crash web-1", plan)).toThrow("only one time");
	expect(() => parseLiveLine("5s to 6s crash one of web-*", plan)).toThrow("hidden fault");
});

test("keywords remain usable as node names", () => {
	const lab = { ...plan, links: [], nodes: ["leader", "for", "disk", "a"].map((name) => nodePlan(name)) };
	for (const line of [
		"crash leader for",
		"crash leader for for 3s",
		"clock leader for +3s",
		"slow disk 4x",
		"slow disks disk 4x",
		"crash leader of * disk",
	])
		expect(canonicalLine(line, lab)).toBe(line);
	expect(resolve("slow disk a 4x", null, lab)).toEqual(["slow disk a 4x"]);
	expect(parseRule("slow disk a 4x", lab).template.kind).toBe("slow");
});

test.each([
	["crash role:wbe", "no node has the role wbe; roles: role:client"],
	["crash leader web-*", "expected of and the candidates"],
	["wipe web-1 for 3s", "cannot be undone"],
	["crash web-1 for 0s", "at least 1us"],
	["crash web-1 for", "a duration such as 3s"],
	["slow web-1 for 3s", "a factor such as 4x"],
	["slow disk web-1 1.5x", "a whole factor"],
	["fail requests web-1 150%", "a share of the requests"],
	["every 2s pause web-1", "from 10s to 40s, or a count such as 5 times"],
	["every 2s from 10s to 5s pause web-1", "a time of at least 10s"],
	["every 1us from 0s to 1h pause web-1", "at most 10000"],
	["every 1s 10001 times pause web-1", "1 to 10000 times"],
	["every 1s 2 times when crashes >= 1 heal all", "only one every or when"],
	["every 1s 2 times halt web-1 incarnation 1 step 1 hung", "expected a command"],
	["evry 1s 2 times heal all", "did you mean every?"],
	["when crashes >= 1", "expected a command, but the line ends"],
	[
		"when crashes of wbe-1 >= 1 heal all",
		'in the condition: expected a node, a pattern such as web-*, a @region or a role such as role:web, but "wbe-1" is written; did you mean web-1? (at character 17)',
	],
	["when crashes >= 1 crahs web-1", "did you mean crash?"],
	["when holds visit heal all", "a trigger cannot test holds"],
	["when crashes >= 1 wait 0s heal all", "at least 1us"],
])("%s is refused", (line, message) => {
	expect(() => parseRule(line, plan)).toThrow(message);
});

test("leader of is refused in a lab without leaders, and a duration on a drift that varies", () => {
	expect(() => parseRule("crash leader of web-*", frontPlan())).toThrow("no service of this lab has a leader");
	const nodes = [nodePlan("a", { clock: { kind: "periodic", offsetUs: 0, amplitudePpm: 5, periodUs: 100 } })];
	expect(() => parseRule("drift a 5ppm for 1s", { ...plan, links: [], nodes })).toThrow("the drift of a varies");
});

test("a line with every or when needs no time", () => {
	expect(parseScheduled("- every 2000ms from 10s to 40s pause web-1 for 0.5s", plan)).toEqual({
		atUs: 10_000_000,
		line: "every 2s from 10s to 40s pause web-1 for 500ms",
	});
	expect(parseScheduled("when crashes  >= 1 after crash web-1 crash web-2", plan, 7)).toEqual({
		atUs: 7,
		line: "when crashes >= 1 after crash web-1 then crash web-2",
	});
	expect(parseScheduled("3s every 1s 2 times heal all", plan).atUs).toBe(3_000_000);
});

test.each([
	["20s crash web-1", "has no effect"],
	["every 1s from 30s 2 times heal all", "has no effect"],
	["every 2s from 10s to 40s heal all", "is repeated only 5 of 16 times"],
	["every 2s from 10s to 18s pause web-1 for 2s", "is not undone"],
	["17s crash web-1 for 2s", null],
	["17s ask web-1 wait for 9s", null],
])("in a run of 20 s, the warning for %s is %j", (text, expected) => {
	const { atUs, line } = parseScheduled(text, plan);
	expect(describeLateness(parseRule(line, plan), { givenUs: atUs, untilUs: plan.untilUs })).toBe(expected);
});

const target = fc.constantFrom("web-3", "web-*", "@east", "role:web", "leader of web-*", "followers of role:web");
const targets = fc.array(target, { minLength: 1, maxLength: 3 }).map((list) => list.join(" "));
const duration = fc.integer({ min: 1, max: 100_000_000 }).map((us) => `${us}us`);
const line = (...parts: readonly (string | fc.Arbitrary<string>)[]): fc.Arbitrary<string> =>
	fc
		.tuple(...parts.map((part) => (typeof part === "string" ? fc.constant(part) : part)))
		.map((words) => words.join(" "));
const ends = fc.oneof(line("balancer", fc.constantFrom("", "->"), target), line(target, "-> bal*"));
const fault = fc.oneof(
	line(fc.constantFrom("crash", "pause", "fill disk"), targets),
	line(fc.constantFrom("slow", "slow disk"), targets, "20x"),
	line("fail requests", targets, "12.5%"),
	line("clock", targets, duration),
	line("drift", targets, "-5ppm"),
	line(fc.constantFrom("cut", "hold"), ends),
	line("set link", ends, "latency", duration),
	line("partition {", targets, "} {client-1}"),
);
const timing = fc.oneof(
	fc.constant(""),
	line("every", duration, fc.constantFrom("", "from 2s"), "7 times"),
	line("every 1s from", duration, "to 200s"),
	line(
		fc.constantFrom("when", "whenever"),
		fc.constantFrom("crashes >= 1", 'nodes raft.server with role="a  b" > 1', "p99 of visit > 1s after pause web-1"),
		fc.oneof(fc.constant(""), line("wait", duration)),
	),
);

test("every rule keeps its meaning in its canonical line", async () => {
	const command = fc.oneof(fault, line(fault, "for", duration), line("ask", target, "wait for 3s"), line("heal", ends));
	await fc.assert(
		fc.property(line(timing, command), (text) => {
			const canonical = canonicalLine(text, plan);
			const before = parseRule(text, plan);
			const after = parseRule(canonical, plan);
			expect({ ...after, template: resolve(canonical) }).toEqual({ ...before, template: resolve(text) });
			expect(canonicalLine(canonical, plan)).toBe(canonical);
		}),
		{ seed: 20_261_225, numRuns: 1_000 },
	);
});

describe("completion", () => {
	test.each([
		["ev", "every"],
		["crash ro", "crash role:web"],
		["crash le", "crash leader of"],
		["crash leader of ", "crash leader of web-*"],
		["cut leader of web-* ", "cut leader of web-* balancer"],
		["set link balancer w", "set link balancer web-*"],
		["set link balancer web-* ", "set link balancer web-* lossRatio"],
		["cut balancer web-1 ", "cut balancer web-1 for"],
		["slow disk web-1 100x for ", "slow disk web-1 100x for 3s"],
		["every 2s from 10s ", "every 2s from 10s to"],
		["every 2s 5 times pa", "every 2s 5 times pause"],
		["when facts ra", "when facts raft.server"],
		["when crashes >= 1 ", "when crashes >= 1 then"],
		["when crashes >= 1 wait 1s then crash web-", "when crashes >= 1 wait 1s then crash web-1"],
	])("%j offers %j", (prefix, expected) => {
		expect(completeCommand(prefix, plan)).toContain(expected);
	});

	test("offers no duration for a command that cannot be undone, and nothing after one", () => {
		expect(completeCommand("wipe web-1 fo", plan)).not.toContain("wipe web-1 for");
		expect(completeCommand("crash web-1 for 3s ", plan)).toEqual([]);
	});
});
