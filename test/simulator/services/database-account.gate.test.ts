/** The turning points of the database with a primary, and its reasons for not serving. */
import { expect, test } from "vitest";
import { parseDurationUs } from "../../../src/shared/units.ts";
import { accountOf } from "../../support/runs/account.ts";
import { labPlan, labText } from "../../support/runs/lab-run.ts";
import { observeCase } from "../health/observed-case.ts";

const accountIn = (lab: string, variant: string, until: string): readonly string[] =>
	accountOf(labPlan(lab, { variant }), parseDurationUs(until));

test("the account reports each step of a failover, until the former primary rejoins", () => {
	expect(accountIn("primary-replicas", "not-in-sync", "10s")).toEqual(
		expect.arrayContaining([
			"db-2 and db-3 left the in-sync set",
			"the monitor gave up on db-1 as the primary, and began epoch 2",
			"the monitor promoted db-2 to primary of epoch 2, although it was not in sync",
			expect.stringMatching(/^db-1 dropped entries that the primary db-2 did not have: the last \d+ entries/),
			"db-1 rejoined the in-sync set",
		]),
	);
});

test("the account reports only once that a primary refuses writes", () => {
	const refusals = accountIn("primary-replicas", "replica-needed", "8s").filter((line) => line.includes("refuse"));
	expect(refusals).toEqual(["db-1 began to refuse writes, because too few replicas were answering"]);
});

test("the account reports a full copy", () => {
	const text = labText("primary-replicas").replace("config: { acknowledge:", "config: { logKept: 5, acknowledge:");
	const account = accountOf(labPlan("custom", { variant: "asynchronous" }, text), parseDurationUs("11s"));
	expect(account).toContainEqual(expect.stringMatching(/^db-2 finished sending a full copy to db-1, with \d+ keys$/));
});

test("the account reports a new shard with the number of keys that moved", () => {
	expect(accountIn("shards", "modulo", "3s")).toContain("the database finished adding shard E: 16 keys had moved");
});

function healthAfter(lab: string, line: string, parameters = {}) {
	const plan = labPlan(lab, { variant: "no-faults", parameters });
	const fault = { line, atUs: parseDurationUs("1s"), repairUs: null };
	return observeCase(plan, { seed: 1, fault, untilUs: parseDurationUs("4s") }).finalClaim.health;
}

test.each([
	["crash monitor db-1", "the database has no primary, and no monitor to promote one"],
	["crash monitor db-2", "db-1 has to wait for a replica that only the monitor can remove from the in-sync set"],
	// The monitor has replaced db-1, but the shop reaches no other server.
	["partition {db-1 shop} {*}", "db-1 has to wait for a replica that only the monitor can remove from the in-sync set"],
	["partition {db-1} {*}", undefined],
	["crash monitor", undefined],
])("after “%s”, the lasting reason is: %s", (line, text) => {
	expect(healthAfter("primary-replicas", line).reasons.find(({ endUs }) => endUs === null)?.text).toBe(text);
});

test("a crashed shard is a partial outage, and a crashed spare is none", () => {
	const { outages, reasons } = healthAfter("shards", "crash b-1 e-1", { copies: "1" });
	expect(outages).toMatchObject([{ state: "partlyWorking", counts: expect.stringContaining("reads for shard B") }]);
	expect(reasons.map(({ text }) => text)).toEqual(["shard B has no running server"]);
});

test("a replaced primary that no client reaches is no reason, even if no other primary is left", () => {
	const typed = ["1s partition {db-1} {*}", "3s crash monitor db-2"];
	const plan = labPlan("primary-replicas", { variant: "no-faults", story: typed });
	const fault = { line: "crash db-3", atUs: parseDurationUs("3s"), repairUs: null };
	const { reasons } = observeCase(plan, { seed: 1, fault, untilUs: parseDurationUs("6s") }).finalClaim.health;
	expect(reasons.filter(({ text, endUs }) => endUs === null && text.includes("db-1"))).toEqual([]);
});
