/** The free play of the labs that store data: their buttons, their suggested experiments, and their recovery. */
import { describe, expect, test } from "vitest";
import { RunAccount } from "../../../src/main/run/run-account.ts";
import { registry } from "../../../src/os/registry.ts";
import type { Health } from "../../../src/shared/health/health.ts";
import type { LabOverrides } from "../../../src/shared/lab/compile.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import { accountOf } from "../../support/runs/account.ts";
import { observeRun } from "../../support/runs/lab-outcome.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";

function freePlan(lab: string, seconds: number, overrides: LabOverrides = {}): ReturnType<typeof labPlan> {
	return labPlan(lab, { ...overrides, freePlay: true, untilUs: seconds * usPerSecond });
}

describe("the first button has a new effect each time", () => {
	test.each([
		["leader-election", 3, 10, /^The value \S+ was written to key-0\.$/],
		["split-brain", 2, 5, /^server-1 confirmed order \S+ and stored it in record-\d+\.$/],
		["quorum-of-three", 2, 5, /^server-1 confirmed order/],
		["budget-pdf", 3, 8, /^budget.pdf is saved/],
		["three-copies", 7, 18, /^photo.jpg is saved \(48.0 KB, 3 of 3 copies/],
		["shopping-cart", 3, 8, /^A new shopper has taken the cart shoppers-[45]/],
		["movie-night", 2, 5, /^5 more viewers have arrived, and (6|11) are watching now\.$/],
	])("%s", (lab, clickSeconds, seconds, answer) => {
		const plan = freePlan(lab, seconds);
		const [action] = plan.freePlay?.actions ?? [];
		const line = `ask ${plan.nodes[action?.nodes[0] ?? -1]?.name} "${action?.request}"`;
		const clicks = [1, 2].map((count) => [count * clickSeconds * usPerSecond, line] as const);
		const { answers } = observeRun(plan, clicks);
		expect(answers).toEqual([expect.stringMatching(answer), expect.stringMatching(answer)]);
		expect(answers[0]).not.toBe(answers[1]);
	});

	test("server-on-fire runs the submitted job beside its own", () => {
		const plan = freePlan("server-on-fire", 22, { story: ['5s ask laptop "run primes 100000"', "20s ask laptop ps"] });
		expect(observeRun(plan).answers).toEqual([
			"there are 9592 primes up to 100000",
			expect.stringMatching(/1 {2}primes 590000 {2}done.*\n.*2 {2}primes 100000 {2}done/),
		]);
	});

	test("ten-thousand-drives misses the erased units, and restores them", () => {
		const story = ["10min ask chile-a-1 erase", "11min ask coordinator status", "40min ask coordinator status"];
		const parameters = { machinesEach: "1", annualFailures: "0" };
		const { answers } = observeRun(freePlan("ten-thousand-drives", 2_500, { story, parameters }));
		const unitCount = /^10 drives were erased, with (\d+) units/.exec(answers[0] ?? "")?.[1];
		expect(answers[1]).toContain(`; ${unitCount} of 666 stripes miss units`);
		expect(answers[2]).toContain("; 0 of 666 stripes miss units, 0 are lost");
	});
});

test.each([
	["leader-election", 8, ["4s crash leader of server-*"], /became the leader of term 2 .* was down/],
	["split-brain", 8, ["3s cut server-1 server-2"], /^split brain/],
	["quorum-of-three", 9, ["3s cut server-1 server-2", "6s cut server-1 witness"], /^server-2 took over/],
	["budget-pdf", 12, ["4s crash leader of *-1"], /became the leader .* was down/],
	["three-copies", 22, ["8s crash @texas"], /counted all replicas of photo.jpg again/],
	["server-on-fire", 14, ["8s crash machine-1"], /took over job 1 from machine-1, with the checkpoint/],
	["shopping-cart", 15, ["6s crash web-1"], /stopped using web-1/],
	["movie-night", 20, ["10s crash chicago-door"], /^laptop switched from chicago-door to ohio-door/],
	["ten-thousand-drives", 6_000, ["10min crash texas-a-1"], /^every stripe had all its units again/],
])("the suggested experiment of %s shows its effect and fails no check", (lab, seconds, story, sentence) => {
	const plan = freePlan(lab, seconds, { story });
	expect(accountOf(plan)).toContainEqual(expect.stringMatching(sentence));
	expect(runPlan(plan, 1).failed).toEqual([]);
});

test.each([
	["leader-election", "server-*"],
	["split-brain", "server-*"],
	["quorum-of-three", "server-1 witness"],
	["budget-pdf", "*-1"],
	["three-copies", "names-*"],
	["server-on-fire", "db-*"],
	["shopping-cart", "db-*"],
	["movie-night", "*-door"],
])("%s works again after %s were down", (lab, nodes) => {
	const plan = freePlan(lab, 36, { story: [`7s crash ${nodes}`, `18s restart ${nodes}`] });
	const account = new RunAccount(plan, registry);
	runPlan(plan, 1, { observers: [account] });
	const healthAt = (seconds: number): Omit<Health, "eventCount"> =>
		account.healthAt({ atUs: seconds * usPerSecond, reachedUs: plan.untilUs });
	const successesAt = (seconds: number): number =>
		healthAt(seconds).work.rows.reduce((sum, { servedCount }) => sum + servedCount, 0);
	const { outages } = healthAt(36);
	expect(outages).not.toEqual([]);
	expect(outages.filter(({ endUs }) => endUs === null)).toEqual([]);
	expect(successesAt(36)).toBeGreaterThan(successesAt(26));
});

test.each([
	["leader-election", "no-quorum", ["5s partition {server-1 server-2 clients-1} {*}"], "no-write-lost"],
	["split-brain", "naive-pair", ["3s cut server-1 server-2"], "no-order-lost"],
	["quorum-of-three", "no-third-vote", ["3s cut server-1 server-2"], "no-order-lost"],
	["budget-pdf", "one-machine", ["4s crash texas-1"], "opens"],
	["three-copies", "one-region", ["7s crash texas-*", "7s wipe texas-*"], "opens"],
	["shopping-cart", "in-memory", ["8s crash web-1"], "nothing-lost"],
	["movie-night", "no-failover", ["8s crash chicago-door"], "never-stops"],
])("%s with the variant %s fails under a user's fault", (lab, variant, story, check) => {
	expect(runPlan(freePlan(lab, 25, { variant, story }), 1).failed).toContain(check);
});

test("seven Raft servers outlast three crashes, and three servers do not outlast two", () => {
	const failedWith = (servers: string, nodes: string): readonly string[] =>
		runPlan(freePlan("leader-election", 20, { parameters: { servers }, story: [`4s crash ${nodes}`] }), 1).failed;
	expect(failedWith("7", "server-1 server-2 server-3")).toEqual([]);
	expect(failedWith("3", "server-1 server-2")).toEqual(["answered"]);
});
