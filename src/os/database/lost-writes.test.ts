import { expect, test } from "vitest";
import { snapshotSeed, snapshotsOf } from "../../../test/support/drawing/flow-picture.ts";
import { labPlan, runPlan } from "../../../test/support/runs/lab-run.ts";
import { DatabaseRun, type DatabaseSetup, safeSettings } from "../../../test/support/services/database-run.ts";
import { CheckSet } from "../../core/checks/check-set.ts";
import { registry } from "../registry.ts";

const violationOf = (scenario: readonly string[], setup: Partial<DatabaseSetup> = safeSettings): string | undefined =>
	new DatabaseRun({ ...setup, clients: { c1: { readRatio: 0 } }, scenario, seconds: 4 }).resultOf("db.noLostWrite")
		.violation?.description;

test("writes are lost once all servers are down and wiped, even if none restarts", () => {
	expect(violationOf(["1s crash a1 a2 a3", "2s wipe a1 a2 a3"])).toBe(
		"the acknowledged write of c1 to c1-1 is lost, because the disks of all 3 servers that had a copy were wiped",
	);
});

test("a failed drive is no copy either", () => {
	const scenario = ["1s crash a1 a2 a3", "2s wipe a1 a2", "2s fail drive a3 0"];
	expect(violationOf(scenario)).toContain("every disk with a copy has failed or was wiped");
});

test("one disk or one memory keeps them", () => {
	expect(violationOf(["1s crash a1 a2 a3", "2s wipe a1 a2"])).toBeUndefined();
	expect(violationOf(["1s crash a1 a2", "1s pause a3", "2s wipe a1 a2 a3"])).toBeUndefined();
});

test("a write that only a wiped primary had is lost, even if no replica is promoted", () => {
	const scenario = ["1s partition {a1 c1} {*}", "2s crash a1", "2s wipe a1"];
	expect(violationOf(scenario, { monitor: null })).toContain("no replica had received it");
});

test("writes are lost when their primary restarts with a failed drive and goes on without them", () => {
	expect(violationOf(["900ms pause c1", "1s crash a1 for 100ms", "1s fail drive a1 0"])).toContain(
		"a1 restarted as the primary without it",
	);
});

test("a running server that is wiped keeps its log only if the disk gets the log's start", () => {
	const alone = { shards: { A: 1 } };
	expect(violationOf(["50ms wipe a1", "2s crash a1 for 100ms"], alone)).toBeUndefined();
	expect(violationOf(["1s wipe a1", "2s crash a1 for 100ms"], alone)).toContain("which was wiped");
});

test("a full copy makes the disk of a wiped replica whole again", () => {
	const scenario = [
		"500ms partition {a2} {*} for 1s",
		"1s wipe a2",
		"2550ms pause c1",
		"3s crash a1 a2",
		"3500ms wipe a1",
	];
	expect(violationOf(scenario, { shards: { A: 2 }, server: { logKept: 2 } })).toBeUndefined();
});

test("a rewound check counts the writes that were lost by then", () => {
	const plan = labPlan("github-2018");
	const checks = new CheckSet(plan, registry);
	const rewound = checks.clone();
	const { kindIds } = checks;
	const untilUs = 10_800_000;
	runPlan(plan, 1, { untilUs, observers: [checks, { kindIds, onEvent: rewound.onEvent.bind(rewound) }] });
	expect(rewound.verdicts(untilUs)[0]?.finding).toEqual({ code: "number", value: 41 });
});

test.each([[[]], [["10s partition {db-2 shop} {*} for 3s", "10s crash db-1 for 2s"]]])(
	"the drawing counts as many lost writes as the check, with the further faults %j",
	(story) => {
		const plan = labPlan("primary-replicas", { variant: "asynchronous", story });
		const untilUs = 14_000_000;
		const checks = new CheckSet(plan, registry);
		runPlan(plan, snapshotSeed, { untilUs, observers: [checks] });
		const drawn = JSON.stringify(snapshotsOf(plan, [], [untilUs])[0]?.scene);
		const value = Number(/(\d+) acknowledged writes are lost/.exec(drawn)?.[1]);
		expect(checks.verdicts(untilUs)[0]?.finding).toEqual({ code: "number", value });
	},
);
