/** The time limits of the built-in labs, in runs whose requests fail or hang. */
import { expect, test } from "vitest";
import { CheckSet } from "../../../src/core/checks/check-set.ts";
import { RunAccount } from "../../../src/main/run/run-account.ts";
import { registry } from "../../../src/os/registry.ts";
import { parseCheck } from "../../../src/shared/check/check-grammar.ts";
import { required } from "../../../src/shared/errors.ts";
import { findingText } from "../../../src/shared/failure-text/finding-text.ts";
import { labIds, labPlan, runPlan } from "../../support/runs/lab-run.ts";

/** The check `soon` and the account of an unfinished run of the Raft lab. */
function runRaft(story: readonly string[], untilUs: number) {
	const plan = labPlan("leader-election", { story });
	const checks = new CheckSet(plan, registry);
	const account = new RunAccount(plan, registry);
	const { events } = runPlan(plan, 42, { untilUs, observers: [checks, account] });
	const head = { eventCount: events, untilUs, finished: false, verdicts: [] };
	const points = account.turningPointsAt(Number.MAX_SAFE_INTEGER, 0, head);
	const verdict = required(
		checks.verdicts(untilUs).find(({ id }) => id === "soon"),
		"the lab's time limit",
	);
	return { plan, verdict, points, failure: points.find(({ text }) => text.includes("within 3 seconds")) };
}

test("a time limit fails when it expires, before the request ends", () => {
	const { plan, verdict, points, failure } = runRaft(
		["15s cut server-1 server-2", "16800ms crash server-3"],
		19_900_000,
	);
	const failedUs = required(verdict.evidence[0], "evidence").atUs;
	expect(verdict).toMatchObject({ result: "failed", final: true });
	expect(failedUs / 1e6).toBeCloseTo(19.2, 1);
	expect(findingText(verdict, plan)).toMatch(/^6 of [\d,]+ requests failed or took too long, expected 0$/);
	expect(failure?.atUs).toBe(failedUs);
	expect(points).toEqual(points.toSorted((a, b) => a.atUs - b.atUs));
});

test("a time limit expires without any event, but only once the run has reached that time", () => {
	const story = ["500ms pause server-*", "800ms pause clients-*"];
	expect(runRaft(story, 2_900_000).failure).toBeUndefined();
	const { verdict, failure } = runRaft(story, 3_900_000);
	expect(verdict.result).toBe("failed");
	expect(failure?.atUs).toBe(verdict.evidence[0]?.atUs);
});

test("a photo that never opens does not open in time", () => {
	const plan = labPlan("three-copies", { story: ["13s crash names-sydney"], untilUs: 35_000_000 });
	expect(runPlan(plan, 42).failed).toContain("in-time");
});

test("a trigger cannot wait for a time limit", () => {
	const story = ["1s when answered 100% of ping within 1s then crash server-1"];
	expect(() => labPlan("ping", { story })).toThrow("a trigger cannot test answered");
});

test("no built-in lab limits only the durations of finished requests", () => {
	const limits = labIds.flatMap((lab) => {
		const plan = labPlan(lab);
		return plan.checks.filter(({ expression }) => {
			const { subject, operator } = parseCheck(expression, plan);
			return subject.kind === "percentile" && operator.startsWith("<");
		});
	});
	expect(limits).toEqual([]);
});
