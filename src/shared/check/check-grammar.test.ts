import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { frontPlan } from "../../../test/support/kernel/plans.ts";
import { GrammarError } from "../text/scanner.ts";
import type { Check } from "./check.ts";
import { checkSubjects, parseCheck } from "./check-grammar.ts";

const plan = frontPlan();
const parse = (expression: string): Check => parseCheck(expression, plan);

function parseError(expression: string): GrammarError {
	try {
		parse(expression);
	} catch (error) {
		if (error instanceof GrammarError) return error;
		throw error;
	}
	throw new Error(`"${expression}" was accepted`);
}

const wholeRun = { from: { kind: "at", us: 0 }, to: { kind: "end" } };

describe("subjects", () => {
	test("utilisation of nodes over a window", () => {
		expect(parse("maxUtilisation of web-* <= 80% over 250ms")).toEqual({
			subject: { kind: "utilisation", nodes: [2, 3, 4, 5, 6], overUs: 250_000 },
			operator: "<=",
			value: 0.8,
			unit: "ratio",
			when: wholeRun,
		});
		expect(parse("maxUtilisation <= 0.8").subject).toEqual({ kind: "utilisation", nodes: null, overUs: 1_000_000 });
	});

	test("requests by name, receiver and sender", () => {
		const subject = parse("requests http.request to web-3 @east from role:balancer == 0").subject;
		expect(subject).toEqual({ kind: "requests", name: 2, to: [2, 3, 4], from: [1] });
		expect(parse("requests == 0").subject).toEqual({ kind: "requests", name: -1, to: null, from: null });
		expect(parse("requestsTo web-3 == 0").subject).toEqual({ kind: "requests", name: -1, to: [4], from: null });
		expect(parse("dropped to web-1 because nodeDown >= 1").subject).toEqual({
			kind: "dropped",
			name: -1,
			to: [2],
			from: null,
			reason: "nodeDown",
		});
	});

	test("spans: errors, percentiles, rates", () => {
		expect(parse("noClientErrors")).toMatchObject({
			subject: { kind: "errors", name: -1, nodes: [0] },
			operator: "==",
			value: 0,
		});
		expect(parse("errors of visit at client-1 == 0").subject).toEqual({ kind: "errors", name: 3, nodes: [0] });
		expect(parse("p99.9 of visit <= 250ms")).toMatchObject({
			subject: { kind: "percentile", rankMilli: 99_900, name: 3 },
			value: 250_000,
			unit: "us",
		});
		expect(parse("throughput of visit >= 12.5")).toMatchObject({ subject: { kind: "throughput" }, value: 12.5 });
		expect(parse("lowest visit of client-1 >= -5")).toMatchObject({
			subject: { kind: "measured", extreme: "lowest", nodes: [0] },
			value: -5,
		});
		expect(parse("count nodeCrashed of web-* <= 1").subject).toEqual({
			kind: "count",
			event: "nodeCrashed",
			nodes: [2, 3, 4, 5, 6],
		});
	});
});

describe("times", () => {
	const parseInterval = (text: string) => parse(`crashes == 0 ${text}`).when;

	test("parses fixed, open-ended and event-relative intervals", () => {
		expect(parseInterval("after 2s")).toEqual({ from: { kind: "at", us: 2_000_000 }, to: { kind: "end" } });
		expect(parseInterval("before 1min")).toEqual({ from: { kind: "at", us: 0 }, to: { kind: "at", us: 60_000_000 } });
		expect(parseInterval("between 6s and end")).toEqual({ from: { kind: "at", us: 6_000_000 }, to: { kind: "end" } });
		expect(parseInterval("between crash web-3 + 600ms and restart of web-3 web-4")).toEqual({
			from: { kind: "event", word: "crash", nodes: [4], offsetUs: 600_000 },
			to: { kind: "event", word: "restart", nodes: [4, 5], offsetUs: 0 },
		});
		expect(parseInterval("after heal +1s")).toEqual({
			from: { kind: "event", word: "heal", nodes: null, offsetUs: 1_000_000 },
			to: { kind: "end" },
		});
	});

	test("rejects negative offsets and reversed intervals", () => {
		expect(parseError("crashes == 0 after crash web-3 -1s").message).toContain(
			"a time before an event is not possible",
		);
		expect(parseError("crashes == 0 after crash web-3 + x").message).toContain("a duration such as + 600ms");
		expect(parseError("crashes == 0 between 6s and 5s").message).toContain("later than the second");
		expect(parseError("crashes == 0 between end and 5s").message).toContain("later than the second");
		expect(parseError("crashes == 0 between boot web-1 + 2s and boot web-1 + 1s").message).toContain(
			"later than the second",
		);
	});
});

test("errors give the position, the expected token and a suggestion", () => {
	const error = parseError("requests http.reqest to web-3 == 0");
	expect(error.code).toBe("check-invalid");
	expect(error.position).toBe(9);
	expect(error.complaint).toBe(
		'expected the name of a message, to or from, but "http.reqest" is written; did you mean http.request?',
	);
	expect(parseError("maxUtilization <= 0.8").message).toContain("did you mean maxUtilisation?");
	expect(parseError("maxUtilisation of wbe-3 <= 0.8").message).toContain("did you mean web-3?");
	expect(parseError("maxUtilisation of role:wbe <= 0.8").message).toContain("did you mean role:web?");
	expect(parseError("maxUtilisation <= 1.2").message).toContain("a ratio from 0 to 1");
	expect(parseError("maxUtilisation <= 0.8 over 150us").message).toContain("whole steps of 100us");
	for (const share of ["0%", "101%", "99", "of"])
		expect(parseError(`answered ${share} of visit within 1s`).message).toContain("a percentage such as 99%");
	expect(parseError("answered 99% of visit <= 1s").message).toContain("within and a duration");
	expect(parseError("answered 99% of visit within 1s after last crash web-3").message).toContain("needs a count");
	expect(parseError("p101 of visit <= 1s").message).toContain("expected the value to check");
	expect(parseError("p99 of visit <= 250").message).toContain("a duration such as 250ms");
	expect(parseError("count nodeCrash == 0").message).toContain("did you mean nodeCrashed?");
	expect(parseError("dropped because lost == 0").message).toContain("did you mean loss?");
	expect(parseError("crashes = 0").message).toContain("a comparison");
	expect(parseError("crashes == 0 afetr 2s").message).toContain("did you mean after?");
	expect(parseError("crashes == 0 after crsh web-3").message).toContain("did you mean crash?");
	expect(parseError("noClientErrors == 0").message).toContain("end of the line");
	expect(parseError("__proto__ == 0").message).toContain("expected the value to check");
	expect(() => parseCheck("noClientErrors", frontPlan({ nodes: plan.nodes.slice(1), links: [] }))).toThrow(
		"this lab has none",
	);
});

test("any input yields a check or an error positioned within the line", async () => {
	const words = [
		...checkSubjects,
		"of",
		"to",
		"visit",
		"web-3",
		"web-*",
		"==",
		"<=",
		"0",
		"0.5",
		"1s",
		"after",
		"between",
		"and",
		"end",
		"crash",
		"+",
		"over",
		"{",
		'"x"',
	];
	await fc.assert(
		fc.property(fc.array(fc.oneof(fc.constantFrom(...words), fc.string()), { maxLength: 10 }), (parts) => {
			const line = parts.join(" ");
			try {
				parse(line);
			} catch (error) {
				if (!(error instanceof GrammarError)) throw error;
				expect(error.position).toBeGreaterThanOrEqual(0);
				expect(error.position).toBeLessThanOrEqual(line.length);
			}
		}),
		{ seed: 20_260_103, numRuns: 2_000 },
	);
});
