import { describe, expect, test } from "vitest";
import { checkStatusOf, differingResults, readStoredFinding, readStoredResult } from "./result.ts";

describe("check results", () => {
	test("are derived from ok in older sessions", () => {
		expect(readStoredResult({ ok: true }, true)).toBe("passed");
		expect(readStoredResult({ ok: false }, true)).toBe("failed");
		expect(readStoredResult({ ok: false, final: false }, false)).toBe("undecided");
		expect(readStoredResult({ ok: false, result: "undecided" }, true)).toBe("undecided");
	});

	test("get their finding from the sentence if the stored one is malformed", () => {
		const stored = { ok: false, observed: "3", finding: { code: "number", value: "many" } };
		expect(readStoredFinding(stored)).toEqual({ code: "number", value: 3 });
	});

	test("are final at the end of the run, or when they can no longer change", () => {
		expect([false, true].map((hasRunEnded) => checkStatusOf({ result: "passed", final: false }, hasRunEnded))).toEqual([
			"soFar",
			"passed",
		]);
		expect(
			[false, true].map((hasRunEnded) => checkStatusOf({ result: "undecided", final: false }, hasRunEnded)),
		).toEqual(["open", "undecided"]);
		expect(checkStatusOf({ result: "failed", final: true }, false)).toBe("failed");
	});
});

describe("differingResults", () => {
	const rerunResults = [
		{ id: "a", result: "passed" },
		{ id: "b", result: "failed" },
		{ id: "c", result: "undecided" },
	] as const;
	const result = (id: string, ok: boolean, storedResult?: string) => ({
		id,
		ok,
		...(storedResult === undefined ? {} : { result: storedResult }),
	});

	test("reports nothing if the results are equal", () => {
		expect(
			differingResults(
				[result("a", true, "passed"), result("b", false, "failed"), result("c", false, "undecided")],
				rerunResults,
			),
		).toEqual([]);
	});

	test("tolerates older sessions without undecided results or the program errors check", () => {
		expect(
			differingResults(
				[result("a", true), result("b", false), result("c", true)],
				[...rerunResults, { id: "program errors", result: "failed" }],
			),
		).toEqual([]);
	});

	test("tolerates a decision only where the stored search for an order was stopped", () => {
		const undecided = (id: string, reason: string) => ({ ...result(id, false, "undecided"), reason });
		const stopped = "the search for an order of the requests to key-1 took too long";
		expect(
			differingResults(
				[undecided("a", "no client read key-1"), undecided("b", stopped), undecided("c", stopped)],
				rerunResults,
			),
		).toEqual(["a"]);
	});

	test("recognises a stopped search by its code, whatever the reason says", () => {
		const stored = { ...result("a", false, "undecided"), reason: "reworded", finding: { code: "searchStopped" } };
		expect(differingResults([stored], [{ id: "a", result: "passed" }])).toEqual([]);
	});

	test("lists checks that differ, are missing or are new", () => {
		expect(
			differingResults([result("a", false), result("c", true, "passed"), result("d", true)], rerunResults),
		).toEqual(["a", "c", "d", "b"]);
	});
});
