import { expect, test } from "vitest";
import { labPlan } from "../../../test/support/runs/lab-run.ts";
import { readStoredFinding } from "../check/result.ts";
import { findingText } from "./finding-text.ts";

const lab = labPlan("front-door");
const plan = { ...lab, names: [...lab.names, "pair.role", "player.stalledMs", "raft.term", "raft.safety"] };

test.each([
	["errors of visit == 0", "1483", "1,483 errors, expected 0"],
	["noClientErrors", "1", "1 error, expected 0"],
	["requests to web-3 > 0", "0", "0 requests sent, expected more than 0"],
	["dropped to web-3 < 2", "3", "3 messages lost, expected less than 2"],
	["crashes of web-* <= 1", "2", "2 crashes, expected at most 1"],
	["p100 of visit <= 3s", "2.451539 s (2252 spans)", "the slowest of 2,252 requests took 2.45 s, expected at most 3 s"],
	["p99.9 of visit <= 3s", "3.001 s (9 spans)", "99.9% of 9 requests took up to 3.001 s, expected at most 3 s"],
	["p50 of visit <= 1ms", "20 µs (2 spans)", "50% of 2 requests took up to 20 µs, expected at most 1 ms"],
	["mean of visit <= 40ms", "41.234 ms (1200 spans)", "1,200 requests took 41.2 ms on average, expected at most 40 ms"],
	["mean raft.term <= 2", "2.01 (300 values)", "the mean “raft.term” was 2.01, expected at most 2"],
	["throughput of visit >= 300", "299.99 per second", "299.99 successful requests per second, expected at least 300"],
	["highest raft.term <= 15", "4", "the highest “raft.term” was 4, expected at most 15"],
	["lowest player.stalledMs == 0", "1500", "the lowest “player.stalledMs” was 1.5 s, expected 0"],
	["facts pair.role with was == 0", "1", "1 fact “pair.role” with was, expected 0"],
	[
		"nodes pair.role with role=active <= 1",
		"2 at 5 s",
		"2 nodes had the fact “pair.role” with role=active at 5 s, expected at most 1",
	],
	["latest pair.role step >= 1", "3", "step was 3 in the latest fact “pair.role”, expected at least 1"],
	["holds raft.safety", "no violation", "no violation"],
	["p99 of visit <= 3s", "no visit was finished", "no visit was finished"],
	["holds raft.safety", "3 at 5 s", "3 at 5 s"],
	["holds raft.safety", "5 s", "5 s"],
	["not a check", "7", "7"],
])("%s with the value %s reads: %s", (expression, observed, text) => {
	const finding = readStoredFinding({ ok: false, observed });
	expect(findingText({ expression, observed, finding }, plan)).toBe(text);
});

test("the wording follows the finding, not the observed text", () => {
	const result = { expression: "errors of visit == 0", observed: "7" };
	expect(findingText({ ...result, finding: { code: "number", value: 2 } }, plan)).toBe("2 errors, expected 0");
	expect(findingText({ ...result, finding: { code: "number", value: 1e21 } }, plan)).toBe("7");
	expect(findingText(result, plan)).toBe("7");
});
