import { describe, expect, test } from "vitest";
import { labPlan } from "../../../../../../test/support/runs/lab-run.ts";
import { canonicalJson } from "../../../../../shared/encoding/canonical-json.ts";
import type { CheckResultView } from "../../../../state/contract-types.ts";
import { comparisonHeadline, describeEvents, nameRuns } from "./comparison-text.ts";
import { type ComparedRun, compareChecks, findDifferences, mayDivergeAtHiddenFault } from "./run-differences.ts";

const second = 1_000_000;
const plan = labPlan("ping");
const finished = { seed: 42, virtualUs: 10 * second, untilUs: 10 * second, finished: true };
const stopped = { ...finished, virtualUs: 4 * second, finished: false };

function compare(left: Partial<ComparedRun>, right: Partial<ComparedRun>) {
	const base: ComparedRun = { run: finished, plan, lab: null, commands: [], checks: [] };
	const differences = findDifferences([
		{ ...base, ...left },
		{ ...base, ...right },
	]);
	const shownChecks = { checks: differences.latestChecks, isFinal: differences.runs.every(({ run }) => run.finished) };
	return { ...differences, headline: comparisonHeadline({ differences, shownChecks, names: ["A", "B"] }, null) };
}

function check(id: string, result: CheckResultView["result"], expression = id): CheckResultView {
	return { id, expression, result, ok: result === "passed", final: false, reason: "", observed: "", evidence: [] };
}

describe("the set-up", () => {
	test("of equal runs has no differences", () => {
		expect(compare({}, {}).headline).toBe("The set-up and the commands are the same.");
	});

	test("lists the variant, the seed and only the parameters that differ", () => {
		const { settings, headline } = compare(
			{},
			{ plan: labPlan("ping", { variant: "far-away" }), run: { ...finished, seed: 7 } },
		);
		expect(settings.map(({ title, values }) => [title, ...values])).toEqual([
			["Variant", "none", "far-away"],
			["Seed", "42", "7"],
			["latency", String(plan.parameters.latency), "80ms"],
		]);
		expect(headline).toBe(
			`The set-up differs: variant (none vs. far-away), seed (42 vs. 7) and “latency” (${plan.parameters.latency} vs. 80ms).`,
		);
	});

	test("of a saved run equals that of the live run", () => {
		expect(compare({}, { plan: JSON.parse(canonicalJson(plan)) }).settings).toEqual([]);
	});

	test("shows that the lab was edited", () => {
		expect(compare({}, { plan: { ...plan, links: [] } }).settings.map(({ kind }) => kind)).toEqual(["cluster"]);
	});

	test("counts hidden faults without their times or targets", () => {
		const differences = compare({}, { plan: labPlan("ping", { story: ["6s to 8s crash one of server-*"] }) });
		expect(differences.settings).toEqual([
			{ kind: "hiddenFaults", title: "Hidden faults", values: ["none", "1, not shown"] },
		]);
		expect(differences.commands).toEqual([]);
		expect(mayDivergeAtHiddenFault(differences)).toBe(true);
	});
});

describe("the commands", () => {
	const crash = { atUs: 2 * second, line: "crash server-1" };

	test("that only one run has are listed by time, from the user and from the scenario", () => {
		const restart = { atUs: 4 * second, line: "restart server-1" };
		const { commands, headline } = compare(
			{ commands: [crash, restart] },
			{ commands: [crash], plan: { ...plan, story: [{ atUs: 3 * second, line: "pause client-1" }] } },
		);
		expect(commands).toEqual([
			{ atUs: 3 * second, texts: [[], ["client-1 pauses"]] },
			{ atUs: 4 * second, texts: [["server-1 restarts"], []] },
		]);
		expect(headline).toBe("At 3.0 s, client-1 pauses, but only in the run “B”. 1 more command differs.");
	});

	test("do not claim that a node stays down, because a later command may restart it", () => {
		expect(compare({ commands: [crash] }, {}).headline).toBe("At 2.0 s, server-1 crashes, but only in the run “A”.");
	});

	test("differ if one run has a command twice, or at another time", () => {
		expect(compare({ commands: [crash, crash] }, { commands: [crash] }).commandCount).toBe(1);
		expect(compare({ commands: [crash] }, { commands: [{ ...crash, atUs: 1 }] }).commandCount).toBe(2);
	});

	test("are bounded, and a line that does not parse stays text", () => {
		const many = Array.from({ length: 1_000 }, (_, atUs) => ({ atUs, line: "<b>explode</b>" }));
		const { commands, commandTimesOmitted } = compare({ commands: many }, {});
		expect([commands.length, commandTimesOmitted, commands[0]?.texts[0]]).toEqual([50, 950, ["<b>explode</b>"]]);
	});
});

describe("the checks", () => {
	const statusesOf = ({ latestChecks }: ReturnType<typeof compare>) =>
		latestChecks.map(({ outcomes }) => outcomes.map((outcome) => outcome?.status ?? null));

	test("that fail in only one run come first", () => {
		const differences = compare(
			{ checks: [check("a", "passed"), check("b", "failed")] },
			{ checks: [check("a", "passed"), check("b", "passed")] },
		);
		expect(statusesOf(differences)).toEqual([
			["failed", "passed"],
			["passed", "passed"],
		]);
		expect(differences.headline).toMatch(/\. 1 check fails only in “A”\.$/);
	});

	test("of a run that stopped early have not passed", () => {
		const differences = compare({ checks: [check("a", "failed")] }, { run: stopped, checks: [check("a", "passed")] });
		expect(statusesOf(differences)).toEqual([["failed", "soFar"]]);
		expect(differences.headline).toMatch(/So far, 1 check fails only in “A”\.$/);
	});

	test("of rewound runs are counted at the displayed time, and later failures are named as such", () => {
		const differences = compare(
			{ checks: [check("a", "failed"), check("b", "failed")] },
			{ checks: [check("a", "passed"), check("b", "passed")] },
		);
		const headlineWith = (result: CheckResultView["result"]): string => {
			const checks = compareChecks([
				{ plan, checks: [check("a", result), check("b", "passed")], isAtEnd: false },
				{ plan, checks: [check("a", "passed"), check("b", "passed")], isAtEnd: false },
			]);
			return comparisonHeadline({ differences, shownChecks: { checks, isFinal: false }, names: ["A", "B"] }, null);
		};
		expect(headlineWith("passed")).toMatch(/same\. Later, 2 checks will fail only in “A”\.$/);
		expect(headlineWith("failed")).toMatch(/same\. So far, 1 check fails only in “A”\.$/);
	});

	test("are not compared if only one run has them, or if they test different limits", () => {
		const differences = compare(
			{ checks: [check("a", "failed"), check("b", "failed", "errors <= 1")] },
			{ checks: [check("b", "passed", "errors <= 9")] },
		);
		expect(statusesOf(differences)).toEqual([
			["failed", null],
			["failed", null],
			[null, "passed"],
		]);
		expect(differences.headline).not.toContain("only in");
	});
});

test("a run that is merely longer has not diverged", () => {
	const event = { index: 9, atUs: 5 * second, text: "" };
	expect(describeEvents({ sameEvents: 9, event, otherEvent: null })).toMatch(/until the shorter one stops/);
	expect(describeEvents({ sameEvents: 9, event, otherEvent: { ...event, atUs: 3 * second } })).toMatch(/until 3\.0 s/);
});

test("runs are named by what tells them apart", () => {
	const run = { session: "one", branch: 0, variant: "", seed: 1 };
	expect(nameRuns([run, { ...run, branch: 2 }])).toEqual(["main branch", "branch 2"]);
	expect(nameRuns([run, { ...run, session: "two", variant: "lossy" }])).toEqual(["no variant", "lossy"]);
	expect(nameRuns([run, { ...run, session: "two", seed: 2 }])).toEqual(["seed 1", "seed 2"]);
	expect(nameRuns([run, { ...run, session: "two", branch: 1 }])).toEqual(["one", "two, branch 1"]);
});
