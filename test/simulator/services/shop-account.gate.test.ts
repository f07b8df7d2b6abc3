/** The turning points of calls, a cache and a queue. */
import { expect, test } from "vitest";
import { RunAccount } from "../../../src/main/run/run-account.ts";
import { registry } from "../../../src/os/registry.ts";
import { accountOf } from "../../support/runs/account.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";

const linesOf = (story: readonly string[], seconds: number, pattern: RegExp, parameters = {}): readonly string[] => {
	const plan = labPlan("web-shop", { variant: "no-faults", story, parameters: { ratePerSecond: "10", ...parameters } });
	return accountOf(plan, seconds * 1_000_000).filter((line) => pattern.test(line));
};

test("a breaker opens and closes once, however many trials fail in between", () => {
	expect(linesOf(["0s fail requests reviews 100% for 5s"], 9, /breaker/)).toEqual([
		expect.stringMatching(/^shop-\d and shop-\d opened the circuit breaker for reviews/),
		expect.stringMatching(/^shop-\d and shop-\d closed the circuit breaker for reviews/),
	]);
});

test("a warm cache starts empty only after a crash", () => {
	expect(linesOf(["100ms crash cache for 100ms"], 1, /empty/)).toEqual([
		"cache started empty; before the crash it held 20 items",
	]);
});

test("a poison message goes to the dead-letter queue", () => {
	expect(linesOf(["100ms ask orders poison"], 11, /^a message of/)).toEqual([
		"a message of orders went to the dead-letter queue: number 1, after 5 deliveries",
	]);
});

test.each([
	["before", ["a message of orders was lost: number 1"]],
	["after", []],
])("a crash during the work, with the acknowledgement %s it", (acknowledge, expected) => {
	const story = ["100ms ask orders append", "170ms crash worker-* for 100ms"];
	expect(linesOf(story, 3, /^a message of/, { acknowledge })).toEqual(expected);
});

test("a dead letter whose slow worker still saves its effect has taken effect, and a returned one counts once", () => {
	const text = `id: slow
title: Slow workers
shows: The work outlasts the visibility timeout.
duration: 6s
regions: [{ name: dc, latency: 1ms }]
nodes:
  - { name: jobs, region: dc, services: [{ service: queue, config: { visibility: 200ms, deliveriesMax: 1 } }] }
  - { name: "worker-{n}", count: 2, region: dc, services: [{ service: queue-worker, config: { queue: jobs, work: 1s } }] }
  - { name: db, region: dc, services: [{ service: db-server }] }
scenario: [1s ask jobs append, 2500ms ask jobs poison, 4s ask jobs redrive]
`;
	const plan = labPlan("slow", {}, text);
	const account = new RunAccount(plan, registry);
	runPlan(plan, 1, { observers: [account] });
	const [total] = account.healthAt({ atUs: plan.untilUs, reachedUs: plan.untilUs }).work.rows;
	expect(total).toMatchObject({ text: "1 of 2 messages took effect (1 failed)", failedCount: 1 });
});
