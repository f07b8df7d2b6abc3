/** Checks must judge what is on the disks, even if no fact has shown it. */
import { expect, test } from "vitest";
import { writeAcknowledged } from "../../../src/os/database/fact-names.ts";
import { type OrderAnswer, orderMessage } from "../../../src/os/pair/contract.ts";
import { registry } from "../../../src/os/registry.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { tinyPlan } from "../../support/kernel/tiny-plan.ts";
import type { Scenario } from "../../support/runs/cluster-run.ts";
import { databasePlan } from "../../support/services/database-run.ts";
import { DriveRun, dayUs } from "../../support/services/drive-run.ts";
import { pairCluster, pairRegistry } from "../../support/services/pair-run.ts";
import { AuditedRun } from "./audit.ts";

const seeds = [1, 2, 3, 4, 5, 6, 7, 8];

function runWithEvents(...parameters: ConstructorParameters<typeof AuditedRun>) {
	const run = new AuditedRun(...parameters);
	const events = new EventList(run.kernel.plan);
	run.kernel.log.observe(events);
	return { run: run.finish(), events };
}

function runWipedServer(crashes: readonly string[], seed = 1) {
	const clients = { c1: { period: "10ms", readRatio: 0, keys: { x: 1 } } };
	const scenario = ["200ms wipe a1", ...crashes];
	const plan = databasePlan({ shards: { A: 1 }, server: { logKept: 2 }, clients, scenario, seconds: 2 });
	const { run, events } = runWithEvents(plan, registry, seed);
	const hasSnapshot = run
		.files("a1", "db/")
		.some(({ records: [first] }) => typeof first === "object" && first !== null && "snapshot" in first);
	return { run, events, hasSnapshot, result: run.result("db.noLostWrite") };
}

test.each(["1500ms crash a1", "1500ms crash a1 for 100ms"])("a compaction restores a wiped disk before %s", (crash) => {
	const { events, hasSnapshot, result } = runWipedServer([crash]);
	expect(hasSnapshot).toBe(true);
	expect(events.facts(writeAcknowledged)[0]?.atUs).toBeLessThan(200_000);
	expect(result).toMatchObject({ violation: null, undecided: "" });
});

test.each([[["300ms crash a1"]], [["1500ms wipe a1", "1500ms crash a1"]], [["1500ms crash a1", "1600ms wipe a1"]]])(
	"the writes are lost without a compaction after the latest wipe: %j",
	(crashes) => {
		const { hasSnapshot, result } = runWipedServer(crashes);
		expect(hasSnapshot).toBe(false);
		expect(result.violation).not.toBeNull();
	},
);

test("a crash during the compaction loses the writes only if it undoes the compaction", () => {
	const results = seeds.map((seed) => {
		const writes = runWipedServer([], seed).events.of("diskWritten", "a1");
		const compaction = writes.find(({ body }) => String((body as string[])[0]).endsWith("-00000002"));
		const { hasSnapshot, result } = runWipedServer([`${compaction!.atUs + 1}us crash a1`], seed);
		if (result.undecided !== "") return "undecided";
		expect(result.violation === null, `seed ${seed}`).toBe(hasSnapshot);
		return hasSnapshot ? "kept" : "lost";
	});
	expect(new Set(results)).toEqual(new Set(["kept", "lost", "undecided"]));
});

test("pair.noLostOrder sees an overwrite that the database saved just before it crashed", () => {
	const lab = { pair: { guard: "none" }, database: { tokens: "ignored" }, untilUs: 2_000_000 };
	const runWith = (seed: number, ...story: Scenario) => {
		const plan = tinyPlan(pairCluster({ ...lab, story: [[500_000, "cut s1 s2"], ...story] }), pairRegistry);
		return runWithEvents(plan, pairRegistry, seed);
	};
	const results = seeds.map((seed) => {
		const whole = runWith(seed);
		const reportedUs = whole.run.result("pair.noLostOrder").violation!.atUs;
		const write = whole.events.of("diskWritten", "db").findLast(({ atUs }) => atUs < reportedUs);
		const { run } = runWith(seed, [write!.atUs + 1, "crash db"]);
		const journal = run.files("db", "pair/database/").flatMap(({ records }) => records as [number, number?, string?][]);
		const stored = new Map(journal.map(([, number, order]) => [number, order]));
		const isLost = run
			.exchanges<string, OrderAnswer>(orderMessage)
			.some(({ request, reply }) => reply?.kind === "accepted" && stored.get(reply.number) !== request);
		expect(run.result("pair.noLostOrder").violation !== null, `seed ${seed}`).toBe(isLost);
		return isLost;
	});
	expect(new Set(results)).toEqual(new Set([true, false]));
});

test("commit.atomic sees a decision that the coordinator saved just before it crashed", () => {
	const member = {
		services: [{ service: "commit", config: { protocol: "three-phase", transactions: 1, yesRatio: 1 } }],
	};
	const runWith = (seed: number, ...story: Scenario) => {
		// The participants get no precommit, and abort.
		const partition = [1, "when facts commit.voted >= 2 wait 7ms then partition {n1} {n2 n3}"] as const;
		const tiny = { nodes: { n1: member, n2: member, n3: member }, physics: { floorUs: 5_000 }, untilUs: 5_000_000 };
		return runWithEvents(tinyPlan({ ...tiny, story: [partition, ...story] }, registry), registry, seed);
	};
	const results = seeds.map((seed) => {
		const decision = runWith(seed).events.of("diskWritten", "n1").at(-1);
		const { run } = runWith(seed, [decision!.atUs + 1, "crash n1 for 100ms"]);
		const statesOf = (node: string) =>
			run.files(node, "commit/log/").flatMap(({ records }) => records.map((record) => (record as string[])[1]));
		expect(statesOf("n2")).toContain("abort");
		const isSplit = statesOf("n1").includes("commit");
		expect(run.result("commit.atomic").violation !== null, `seed ${seed}`).toBe(isSplit);
		return isSplit;
	});
	expect(new Set(results)).toEqual(new Set([true, false]));
});

test.each(["partition {m1 m2 m3} {*}", "pause m1 m2 m3"])("drives.noDataLost does not take %s for a loss", (fault) => {
	const runWith = (...story: Scenario) => new DriveRun({ story, drives: 2, copies: "2", untilUs: 12 * dayUs });
	const hidden = runWith([6 * dayUs, fault]);
	expect(hidden.actualCounts().lost).toBe(0);
	expect(hidden.verdicts[0]).toMatchObject({ violation: null, undecided: expect.stringContaining("m1") });
	const lost = runWith([dayUs, "wipe m3 m4 m5"], [dayUs, "restart m3 m4 m5"], [6 * dayUs, fault]);
	expect(lost.actualCounts().lost).toBeGreaterThan(0);
	expect(lost.verdicts[0]?.violation).not.toBeNull();
});
