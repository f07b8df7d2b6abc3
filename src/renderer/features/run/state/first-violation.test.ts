import { expect, it } from "vitest";
import type { CheckResultView } from "../../../state/contract-types.ts";
import { findViolation, seekFirstViolation } from "./first-violation.ts";
import type { RunController } from "./run-controller.ts";

const check = (result: string, ...times: number[]) => ({
	id: times.join(),
	result,
	evidence: times.map((atUs) => ({ atUs, index: atUs / 100 })),
});

const calls = [
	{ calledUs: 100, answeredUs: null, isConflicting: true },
	{ calledUs: 200, answeredUs: 250, isConflicting: true },
	{ calledUs: 240, answeredUs: 300, isConflicting: false },
];

it.each([
	["the last conflicting answer of a history", [{ ...check("failed", 5_000), history: { calls } }], 250],
	["the last answer of an anomaly", [{ ...check("failed"), anomaly: { transactions: calls } }], 300],
	["the first cited request of a check without events", [{ ...check("failed"), requests: calls.slice(1) }], 200],
	["its earliest violation", [check("passed", 100), check("failed", 900), check("failed", 400, 600)], 400],
	["its end if the failed check has no evidence", [check("failed")], 5_000],
	["its end if no check failed", [check("passed", 100)], 5_000],
])("a finished run is shown at %s", async (_, checks, expectedUs) => {
	const times: number[] = [];
	const controller = {
		state: { run: { virtualUs: 5_000 } },
		queryLog: async () => ({ checks }),
		seek: (atUs: number) => times.push(atUs),
	};
	await seekFirstViolation(controller as unknown as RunController);
	expect(times).toEqual([expectedUs]);
});

it.each([
	["the named event of the named check", { check: "700,900", eventIndex: 9 }, 900],
	["the named check's first event if other code has moved the events", { check: "700,900", eventIndex: 8 }, 700],
	["the earliest failure if the named check passes now", { check: "100", eventIndex: 1 }, 400],
])("a reported failure opens at %s", (_, named, atUs) => {
	const checks = [check("passed", 100), check("failed", 400), check("failed", 700, 900)];
	expect(findViolation(checks as unknown as CheckResultView[], 5_000, named)).toMatchObject({ atUs });
});
