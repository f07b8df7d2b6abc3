import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { anyCharacter } from "../../../test/support/any-text.ts";
import { frontPlan } from "../../../test/support/kernel/plans.ts";
import { GrammarError } from "../text/scanner.ts";
import type { Command } from "./command.ts";
import { completeCommand } from "./command-completion.ts";
import {
	canonicalLine,
	commandUsage,
	commandVerbs,
	formatCommand,
	parseCommand,
	parseScheduled,
	withRestGroup,
} from "./command-grammar.ts";
import { linkProperties } from "./link-properties.ts";

const plan = frontPlan();
const parse = (line: string): Command => parseCommand(line, plan);

function parseError(line: string, parser: (line: string) => unknown = parse): GrammarError {
	try {
		parser(line);
	} catch (error) {
		if (error instanceof GrammarError) return error;
		throw error;
	}
	throw new Error(`"${line}" was accepted`);
}

describe("targets", () => {
	test("names, globs and regions resolve to distinct nodes in plan order", () => {
		expect(parse("crash web-3")).toEqual({ kind: "crash", nodes: [4] });
		expect(parse("restart web-*")).toEqual({ kind: "restart", nodes: [2, 3, 4, 5, 6] });
		expect(parse("pause @east")).toEqual({ kind: "pause", nodes: [2, 3] });
		expect(parse("resume web-5, client-1 web-*")).toEqual({ kind: "resume", nodes: [0, 2, 3, 4, 5, 6] });
		expect(parse("wipe *-1")).toEqual({ kind: "wipe", nodes: [0, 2] });
	});

	test("an unknown name is rejected with its position and a suggestion", () => {
		const error = parseError("crash wbe-3");
		expect(error.code).toBe("command-invalid");
		expect(error.position).toBe(6);
		expect(error.message).toBe('node not found: "wbe-3"; did you mean web-3? (at character 7)');
		expect(error.advice).toBe("Write: crash web-3");
	});

	test("rejects an empty glob, an unknown region and a switch", () => {
		expect(parseError("crash db-*").message).toContain("no node matches db-*");
		expect(parseError("crash @aest").message).toContain("did you mean @east?");
		expect(parseError("crash east").message).toContain("write @east for its nodes");
		expect(parseError("crash").message).toContain("the line ends");
	});
});

test("a drive is addressed by node and number, and must exist", () => {
	expect(parse("fail drive web-3 0")).toEqual({ kind: "failDrive", nodes: [4], drive: 0 });
	expect(parse("fail drive web-* 0")).toEqual({ kind: "failDrive", nodes: [2, 3, 4, 5, 6], drive: 0 });
	expect(parseError("fail drive web-3 1").message).toContain("1 is out of range; expected 0, the only drive");
	expect(parseError("fail web-3 0").message).toContain("expected drive");
	expect(parseError("fail drive web-3").message).toContain("the number of a drive, from 0");
});

describe("links", () => {
	test("parses both directions, forward and backward", () => {
		expect(parse("cut balancer web-3")).toEqual({ kind: "cut", link: 3, direction: "both" });
		expect(parse("clog balancer -> web-3")).toEqual({ kind: "hold", link: 3, direction: "forward" });
		expect(parse("heal web-3->balancer")).toEqual({ kind: "heal", link: 3, direction: "backward" });
		expect(parse("cut east web-1")).toEqual({ kind: "cut", link: 6, direction: "both" });
		expect(parse("heal all")).toEqual({ kind: "healAll" });
	});

	test("unlinked names are rejected with a list of existing links", () => {
		expect(parseError("cut client-1 web-3").message).toBe(
			"there is no link between client-1 and web-3; client-1 has links to balancer (at character 14)",
		);
		expect(parseError("cut balancr web-3").message).toContain("did you mean balancer?");
		expect(parseError("cut client-1 web-*").message).toContain("there is no link between client-1 and web-*");
	});

	test("link properties are checked for unit and range", () => {
		const set = { kind: "setLink", link: 1, direction: "both" };
		expect(parse("set link balancer web-1 floorUs 5ms")).toEqual({ ...set, property: "floorUs", value: 5_000 });
		expect(parse("set link balancer web-1 loss 10%")).toEqual({ ...set, property: "lossRatio", value: 0.1 });
		expect(parse("set link balancer web-1 lossRatio 1")).toEqual({ ...set, property: "lossRatio", value: 1 });
		expect(parse("set link balancer web-1 bandwidth 100Mbit/s")).toEqual({
			...set,
			property: "bitsPerSecond",
			value: 100_000_000,
		});
		expect(parseError("set link balancer web-1 floorUs 0ms").message).toContain("at least 1us");
		expect(parseError("set link balancer web-1 floorUs 5").message).toContain("expected a duration such as 5ms");
		expect(parseError("set link balancer web-1 lossRatio 1.5").message).toContain("expected a ratio from 0 to 1");
		expect(parseError("set link balancer web-1 losRatio 1").message).toContain("did you mean lossRatio?");
		expect(parseError("set link balancer web-1 constructor 1").message).toContain("expected a property of the link");
	});
});

test("* in a partition stands for the nodes that no other group names", () => {
	const others = plan.nodes.flatMap(({ name }, node) => (name === "web-1" ? [] : [node]));
	const web1 = plan.nodes.findIndex(({ name }) => name === "web-1");
	expect(parse("partition {web-1} {*}")).toEqual({ kind: "partition", groups: [[web1], others] });
	expect(parse("partition {*} {web-1}")).toEqual({ kind: "partition", groups: [others, [web1]] });
	const named = formatCommand(parse("partition {web-1} {*}"), plan);
	expect(named).not.toContain("*");
	expect(canonicalLine(`${named} {*}`, plan)).toBe(named);
	expect(parseError("partition {web-1} {*} {*}").message).toContain("only one group");
	expect(parseError(`${named.replace("} {", " ")} {*}`).message).toContain("no node is left");
});

test("a partition of all nodes is written for a lab with its largest group as the rest", () => {
	const written = (line: string): string => withRestGroup({ atUs: 0, line: canonicalLine(line, plan) }, plan).line;
	expect(written("at 2s partition {*} {web-1} for 1s")).toBe("at 2s partition {*} {web-1} for 1s");
	expect(written("partition {web-1} {web-2}")).toBe("partition {web-1} {web-2}");
});

test("a partition needs at least two disjoint groups", () => {
	expect(parse("partition {client-1 balancer} {web-1, web-2}")).toEqual({
		kind: "partition",
		groups: [
			[0, 1],
			[2, 3],
		],
	});
	expect(parseError("partition {client-1}").message).toContain("a second group");
	expect(parseError("partition {web-3} {web-*}").message).toContain("web-3 is in two groups");
	expect(parseError("partition {web-3").message).toContain("another node or }");
	expect(parseError("partition {} {web-1}").message).toContain("expected a node");
});

test("parses factors, clock steps and drifts with signs and bounds", () => {
	expect(parse("slow web-1 web-2 1.5x")).toEqual({ kind: "slow", nodes: [2, 3], factorMilli: 1_500 });
	expect(parse("clock web-3 +2s")).toEqual({ kind: "clockStep", nodes: [4], deltaUs: 2_000_000 });
	expect(parse("clock web-3 -1.5ms")).toEqual({ kind: "clockStep", nodes: [4], deltaUs: -1_500 });
	expect(parse("drift web-3 -999999ppm")).toEqual({ kind: "clockDrift", nodes: [4], driftPpm: -999_999 });
	expect(parse("drift web-3 -12.5%")).toEqual(parse("drift web-3 -125000ppm"));
	expect(parse("drift web-3 +0.02%")).toEqual(parse("drift web-3 200ppm"));
	expect(parseError("drift web-3 -100%").message).toContain("at which a clock stops");
	expect(parseError("drift web-3 -1000000ppm").message).toContain("more than -1000000ppm");
	expect(parseError("slow web-3 0x").message).toContain("out of range");
	expect(parseError("slow web-3").message).toContain("a factor such as 4x");
	expect(parseError("clock web-3 2").message).toContain("a clock change");
});

test("ask takes quoted text or the rest of the line", () => {
	expect(parse('ask client-1 "save budget.pdf"')).toEqual({ kind: "ask", node: 0, line: "save budget.pdf" });
	expect(parse("ask client-1 save budget.pdf, now!")).toEqual({ kind: "ask", node: 0, line: "save budget.pdf, now!" });
	expect(parseError('ask client-1 "save').message).toContain("not closed");
	expect(parseError("ask client-1").message).toContain("what to ask");
});

test("messages in flight are named by sender and number", () => {
	expect(parse("drop client-1#42")).toEqual({ kind: "drop", from: 0, sequence: 42 });
	expect(parse("delay client-1#42 5ms")).toEqual({ kind: "delay", from: 0, sequence: 42, byUs: 5_000 });
	expect(parseError("drop client#42").message).toContain("did you mean client-1?");
	expect(parseError("drop client-1#0").message).toContain("its sender and number");
	expect(parseError("delay client-1#42 0ms").message).toContain("at least 1us");
});

test("an unknown verb gets a suggestion, and trailing words are rejected", () => {
	expect(parseError("crahs web-3").message).toContain("did you mean crash?");
	expect(parseError("").message).toContain("expected a command");
	expect(parseError("hasOwnProperty web-3").message).toContain("expected a command");
	expect(parseError("heal all web-3").message).toContain("expected the end of the line");
	expect(parseError("drop client-1#42 now").message).toContain("expected the end of the line");
});

test("a scheduled command starts with a time and is canonicalised", () => {
	expect(parseScheduled("6s  crash web-3 ,web-2", plan)).toEqual({ atUs: 6_000_000, line: "crash web-2 web-3" });
	expect(parseError("crash web-3", (line) => parseScheduled(line, plan)).message).toContain("a time such as 6s");
	expect(parseError("-1s crash web-3", (line) => parseScheduled(line, plan)).message).toContain(
		"a time of at least 0s",
	);
	expect(parseError("1s halt web-3 incarnation 1 step 2 hung", (line) => parseScheduled(line, plan)).message).toContain(
		"expected a command",
	);
});

test("every verb has a usage line that mentions it", () => {
	for (const verb of commandVerbs) expect(commandUsage(verb)).toContain(verb);
	expect(commandUsage("constructor")).toBeUndefined();
});

const node = fc.integer({ min: 0, max: plan.nodes.length - 1 });
const nodes = fc.uniqueArray(node, { minLength: 1 }).map((list) => list.sort((a, b) => a - b));
const direction = fc.constantFrom("both" as const, "forward" as const, "backward" as const);
const link = fc.integer({ min: 0, max: plan.links.length - 1 });
const sequence = fc.integer({ min: 1, max: 2_147_483_647 });
const ratio = fc.double({ min: 0, max: 1, noNaN: true }).map((value) => value + 0);
const setLink = fc.constantFrom(...linkProperties).chain((property) => {
	const us = fc.integer({ min: 1, max: 86_400_000_000 });
	const value = property.endsWith("Us")
		? us
		: property === "bitsPerSecond" || property === "filter"
			? fc.integer({ min: 0, max: 1_000_000_000_000 })
			: ratio;
	return fc.record({
		kind: fc.constant("setLink" as const),
		link,
		direction,
		property: fc.constant(property),
		value: fc.option(value),
	});
});
const groups = fc
	.uniqueArray(node, { minLength: 2 })
	.chain((all) => fc.integer({ min: 1, max: all.length - 1 }).map((cut) => [all.slice(0, cut), all.slice(cut)]))
	.map((both) => both.map((group) => group.sort((a, b) => a - b)));
const fiftyYearsUs = 18_250 * 86_400_000_000;

const anyCommand: fc.Arbitrary<Command> = fc.oneof(
	fc.record({
		kind: fc.constantFrom("crash" as const, "restart" as const, "pause" as const, "resume" as const, "wipe" as const),
		nodes,
	}),
	fc.record({ kind: fc.constant("failDrive" as const), nodes, drive: fc.constant(0) }),
	fc.record({ kind: fc.constant("slow" as const), nodes, factorMilli: fc.integer({ min: 1, max: 1_000_000_000 }) }),
	fc.record({ kind: fc.constantFrom("cut" as const, "hold" as const, "heal" as const), link, direction }),
	fc.constantFrom({ kind: "healAll" as const }, { kind: "healPartition" as const }),
	fc.record({ kind: fc.constantFrom("fillDisk" as const, "freeDisk" as const), nodes }),
	fc.record({ kind: fc.constant("slowDisk" as const), nodes, factor: fc.integer({ min: 1, max: 100_000 }) }),
	fc.record({ kind: fc.constant("failRequests" as const), nodes, errorPpm: fc.integer({ min: 0, max: 1_000_000 }) }),
	groups.map((all) => ({ kind: "partition" as const, groups: all })),
	setLink,
	fc.record({
		kind: fc.constant("clockStep" as const),
		nodes,
		deltaUs: fc.integer({ min: -fiftyYearsUs, max: fiftyYearsUs }).map((us) => us + 0),
	}),
	fc.record({
		kind: fc.constant("clockDrift" as const),
		nodes,
		driftPpm: fc.integer({ min: -999_999, max: 1_000_000 }),
	}),
	fc.record({ kind: fc.constant("ask" as const), node, line: fc.string({ unit: anyCharacter }) }),
	fc.record({ kind: fc.constant("drop" as const), from: node, sequence }),
	fc.record({
		kind: fc.constant("delay" as const),
		from: node,
		sequence,
		byUs: fc.integer({ min: 1, max: 86_400_000_000 }),
	}),
	fc.record({
		kind: fc.constant("halt" as const),
		node,
		incarnation: fc.integer({ min: 0, max: 2_147_483_647 }),
		step: fc.integer({ min: 0, max: 2_147_483_647 }),
		reason: fc.constantFrom("hung" as const, "outOfMemory" as const),
	}),
);

test("every command round-trips through its canonical line", async () => {
	await fc.assert(
		fc.property(anyCommand, (command) => {
			const line = formatCommand(command, plan);
			const reparsed = parse(line);
			expect(reparsed).toEqual(command);
			expect(formatCommand(reparsed, plan)).toBe(line);
		}),
		{ seed: 20_260_101, numRuns: 2_000 },
	);
});

test("any input yields a command or an error positioned within the line", async () => {
	const ruleWords = [
		"every",
		"from",
		"to",
		"3",
		"times",
		"when",
		"crashes",
		">=",
		"then",
		"wait",
		"for",
		"leader",
		"of",
		"role:web",
		"disk",
	];
	const word = fc.oneof(
		fc.constantFrom(
			...commandVerbs,
			...ruleWords,
			"web-3",
			"web-*",
			"@east",
			"->",
			"{",
			"}",
			"link",
			'"a"',
			"4x",
			"2s",
			"all",
			"#",
		),
		fc.string(),
	);
	await fc.assert(
		fc.property(fc.array(word, { maxLength: 8 }), (words) => {
			const line = words.join(" ");
			try {
				expect(canonicalLine(canonicalLine(line, plan), plan)).toBe(canonicalLine(line, plan));
			} catch (error) {
				if (!(error instanceof GrammarError)) throw error;
				expect(error.position).toBeGreaterThanOrEqual(0);
				expect(error.position).toBeLessThanOrEqual(line.length);
			}
		}),
		{ seed: 20_260_102, numRuns: 2_000 },
	);
});

describe("completion", () => {
	test("suggests verbs, targets, neighbours and values by position", () => {
		expect(completeCommand("cr", plan)).toEqual(["crash"]);
		expect(completeCommand("crash w", plan)).toEqual([
			"crash web-*",
			"crash web-1",
			"crash web-2",
			"crash web-3",
			"crash web-4",
			"crash web-5",
		]);
		expect(completeCommand("6s crash @", plan)).toEqual(["6s crash @east"]);
		expect(completeCommand("cut client-1 ", plan)).toEqual(["cut client-1 balancer", "cut client-1 ->"]);
		expect(completeCommand("cut client-1 -> ", plan)).toEqual(["cut client-1 -> balancer"]);
		expect(completeCommand("heal a", plan)).toEqual(["heal all"]);
		expect(completeCommand("set link client-1 balancer lo", plan)).toEqual(["set link client-1 balancer lossRatio"]);
		expect(completeCommand("partition {cl", plan)).toEqual(["partition {client-1"]);
		expect(completeCommand("partition {client-1 b", plan)).toEqual(["partition {client-1 balancer"]);
		expect(completeCommand("nonsense ", plan)).toEqual([]);
	});

	test("repeatedly accepting the first suggestion yields a valid command", () => {
		for (const verb of ["crash", "slow", "cut", "heal", "clock", "drift", "set"]) {
			let line = verb;
			for (let step = 0; step < 6; step++) {
				const next = completeCommand(`${line} `, plan).find((option) => !/(->| for)$/.test(option));
				if (next === undefined || (verb === "crash" && step > 1)) break;
				line = next;
				if (verb !== "set" && step === 1) break;
			}
			expect(() => parse(line), line).not.toThrow();
		}
	});
});
