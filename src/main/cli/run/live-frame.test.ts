import { stripVTControlCharacters } from "node:util";
import { describe, expect, test } from "vitest";
import { frontPlan, nodePlan } from "../../../../test/support/kernel/plans.ts";
import { LogBuilder } from "../../../../test/support/kernel/records.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { pluralise } from "../../../shared/plural.ts";
import { Projection } from "../../../shared/projection/projection.ts";
import type { RunStatus } from "../../simulation/cluster-protocol.ts";
import { bar, formatCount, formatPercent, formatSpeed, padded } from "../format.ts";
import { frameLines, type Paint, truncateLine } from "./live-frame.ts";

const plain: Paint = (text) => text;

function buildStatus(plan: Plan, build: (log: LogBuilder) => void, overrides: Partial<RunStatus> = {}): RunStatus {
	const log = new LogBuilder();
	for (let node = 0; node < plan.nodes.length; node++) log.add("nodeBooted", { atUs: 0, node }, { incarnation: 1 });
	build(log);
	const projection = new Projection(plan);
	log.feed({ onEvent: (words, start) => projection.apply(words, start) });
	projection.advanceTo(2_000_000);
	const view = projection.snapshot();
	return {
		mode: "running",
		virtualUs: 2_000_000,
		untilUs: 20_000_000,
		wallMs: 1_000,
		paceRatio: 2,
		speed: 2,
		view,
		checks: [],
		committedEvents: 0,
		...overrides,
	};
}

const size = { columns: 100, rows: 40 };

describe("the live status table", () => {
	const plan = frontPlan();
	const web3 = 4;

	test("has one row per node with its state", () => {
		const lines = frameLines(
			"Test",
			buildStatus(plan, (log) => {
				log.add("computeFinished", { atUs: 1_500_000, node: 1 }, { askedUs: 900_000, startedUs: 1_000_000 });
				log.add("nodeCrashed", { atUs: 1_900_000, node: web3 }, { incarnation: 1 }, "");
				log.add("nodeSlowed", { atUs: 1_900_000, node: 5 }, { factorMilli: 4_000 });
				log.add("linkCut", { atUs: 1_900_000 }, { link: 0, direction: "forward" });
			}),
			size,
			plain,
		);
		expect(lines[0]).toBe("Test");
		expect(lines[1]).toMatch(/^ 2\.00s of 20s {2}████░+ {3}10% {2}2\.00x of 2x$/);
		const row = (name: string) => lines.find((line) => line.startsWith(` ${name} `));
		expect(row("balancer")).toMatch(/ up +█████░░░░░ {3}50% {4}100 ms +0 +0 +1/);
		expect(row("web-3")).toMatch(/ down .*1\.90s command$/);
		expect(row("web-4")).toMatch(/ slow 4x /);
		expect(lines.find((line) => line.startsWith(" network"))).toBe(" network   link-0-1 cut/up");
	});

	test("shows the status of every check", () => {
		const check = { ok: false, final: false, reason: "", expression: "", evidence: [] };
		const checks = [
			{ ...check, id: "one", ok: true, result: "passed", observed: "0" },
			{ ...check, id: "two", ok: true, result: "passed", final: true, observed: "5" },
			{ ...check, id: "three", result: "failed", final: true, observed: "81%" },
			{ ...check, id: "four", result: "undecided", reason: "no crash happened", observed: "0" },
		] as const;
		const renderCheckLines = (mode: "running" | "ended"): readonly string[] =>
			frameLines("Test", { ...buildStatus(plan, () => {}, { checks }), mode }, size, plain).slice(-4);
		expect(renderCheckLines("running")).toEqual([
			" checks    OK so far   one: 0",
			"           passed      two: 5",
			"           failed      three: 81%",
			"           open        four: 0",
		]);
		expect(renderCheckLines("ended")[0]).toBe(" checks    passed      one: 0");
		expect(renderCheckLines("ended")[3]).toBe("           not decided four: no crash happened");
	});

	test("fits the screen, and prefers faulty nodes when rows are omitted", () => {
		const largePlan: Plan = {
			...plan,
			nodes: Array.from({ length: 200 }, (_, index) => nodePlan(`node-${index}`)),
			links: [],
		};
		const status = buildStatus(largePlan, (log) =>
			log.add("nodeCrashed", { atUs: 5, node: 150 }, { incarnation: 1 }, "x".repeat(500)),
		);
		for (const rows of [8, 12, 30]) {
			for (const columns of [40, 80, 200]) {
				const lines = frameLines("A title that is rather long for a small terminal", status, { columns, rows }, plain);
				expect(lines.length).toBeLessThanOrEqual(rows);
				for (const line of lines) expect(stripVTControlCharacters(line).length).toBeLessThanOrEqual(columns);
				expect(lines.some((line) => line.includes("node-150"))).toBe(true);
			}
		}
	});
});

describe("truncating a styled line", () => {
	test("counts only visible characters and resets the style", () => {
		expect(truncateLine("\x1b[31mabcdef\x1b[39m", 4)).toBe("\x1b[31mabcd\x1b[39m");
		expect(truncateLine("\x1b[31mabcd\x1b[39m", 4)).toBe("\x1b[31mabcd\x1b[39m");
		expect(truncateLine("abc", 4)).toBe("abc");
	});
});

describe("number formatting", () => {
	test("groups, rounds and pads independently of the locale", () => {
		expect([0, 999, 1_000, 1_234_567].map(formatCount)).toEqual(["0", "999", "1,000", "1,234,567"]);
		expect([0, 0.314, 1].map(formatPercent)).toEqual(["0%", "31%", "100%"]);
		expect([0.981, 16.73, 1_240.2].map(formatSpeed)).toEqual(["0.98x", "16.7x", "1,240x"]);
		expect(bar(0.5, 4)).toBe("██░░");
		expect(bar(7, 4)).toBe("████");
		expect([padded("abc", 5), padded("abc", 5, "right"), padded("abcdef", 4)]).toEqual(["abc  ", "  abc", "abc…"]);
		expect([pluralise(1, "crash", "crashes"), pluralise(2, "crash", "crashes")]).toEqual(["1 crash", "2 crashes"]);
	});
});
