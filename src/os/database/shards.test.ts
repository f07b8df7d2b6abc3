/** Several shards: moving keys, and what a crash or a wipe costs. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { seedCount } from "../../../test/support/depth.ts";
import { DatabaseRun, type DatabaseSetup, safeSettings } from "../../../test/support/services/database-run.ts";
import { KeyPlacement } from "../../shared/hashing/key-placement.ts";
import { entryAppended, keyArrived, keyMissing, keysHeld, layoutDefaults, mapStored } from "./fact-names.ts";

const keys = Array.from({ length: 50 }, (_, index) => `writer-${index + 1}`);

/** The client writes `keys` in the first half second. */
function runShards(setup: Partial<DatabaseSetup>): DatabaseRun {
	const clients = { writer: { period: "10ms", readRatio: 0, lasts: "505ms", timeout: "600ms" } };
	return new DatabaseRun({ shards: { A: 1, B: 1, C: 1 }, clients, seconds: 6, ...setup });
}

function keysOf(shard: string, shards: readonly string[]): readonly string[] {
	const placement = new KeyPlacement(shards, layoutDefaults);
	return keys.filter((key) => placement.shardOf(key) === shard).sort();
}

const heldKeys = (run: DatabaseRun, node: string) => run.events.facts(keysHeld, node).at(-1)?.body.keys;
const keysOfB = keysOf("B", ["A", "B", "C"]);

test("a removed shard hands over all its keys, and no other key moves", () => {
	const run = runShards({ scenario: ["1s ask monitor remove B", "2s crash b1", "3s ask writer audit"] });
	expect(
		run.events
			.facts(keyArrived)
			.map(({ body }) => body.key)
			.sort(),
	).toEqual(keysOfB);
	expect(["a1", "b1", "c1"].map((node) => heldKeys(run, node))).toEqual([
		keysOf("A", ["A", "C"]),
		[],
		keysOf("C", ["A", "C"]),
	]);
	expect(run.audit).toEqual({ written: 50, missing: 0, unreadable: 0 });
});

test("the keys of a crashed shard are unavailable until it restarts", () => {
	const run = runShards({ scenario: ["1s crash b1 for 3s", "1500ms ask writer audit", "5s ask writer audit"] });
	expect(run.answers).toEqual([
		`Keys written: 50. Missing: 0. Without an answer: ${keysOfB.length}.`,
		"Keys written: 50. Missing: 0. Without an answer: 0.",
	]);
	expect(run.violated).toEqual([]);
});

test("removing a crashed shard does not bring its keys back", () => {
	const run = runShards({ scenario: ["1s crash b1", "1500ms ask monitor remove B", "3s ask writer audit"] });
	expect(run.audit).toEqual({ written: 50, missing: 0, unreadable: keysOfB.length });
});

test.each([
	[1, keysOfB],
	[2, []],
])("a wipe in a shard of %i servers loses %j", (servers, lost) => {
	const scenario = ["1s crash b1", "1100ms wipe b1", "1200ms restart b1", "4s ask writer audit"];
	const run = runShards({ shards: { A: 1, B: servers, C: 1 }, scenario });
	expect(
		run.events
			.facts(keyMissing)
			.map(({ body }) => body.about)
			.sort(),
	).toEqual(lost);
	expect(run.lostCount).toBe(lost.length);
});

test.each([
	[[], []],
	[["2s crash b1 for 100ms"], keysOfB],
])("a running server keeps its keys in memory after a wipe: with %j it loses %j", (later, lost) => {
	const run = runShards({ scenario: ["1s wipe b1", ...later, "4s ask writer audit"] });
	expect([run.audit.missing, run.lostCount]).toEqual([lost.length, lost.length]);
});

test("a write whose reply was lost is not repeated on the shard to which its key has moved", () => {
	const [key] = keysOfB;
	const run = runShards({
		clients: { ann: { period: "0us" } },
		scenario: ["1s cut b1 -> ann for 100ms", `1010ms ask ann write ${key} 1`, "1100ms ask monitor remove B"],
	});
	expect(run.answers.at(-1)).toBe(`The value “1” was written to ${key}.`);
	expect(run.events.facts(entryAppended).filter(({ body }) => body.kind === "write")).toHaveLength(1);
});

test("the monitor says why it refuses a change", () => {
	const lines = ["add", "add Z", "add A", "grow", "remove B", "remove A"];
	const scenario = [
		...lines.map((line) => `1s ask monitor "${line}"`),
		"2s ask monitor remove B",
		"3s ask monitor remove",
	];
	expect(runShards({ shards: { A: 1, B: 1 }, scenario }).answers).toEqual([
		"There is no spare shard to add.",
		"There is no shard Z. The shards are A, B.",
		"Shard A is already in use.",
		"unknown command; use add [SHARD] or remove [SHARD]",
		"Shard B is being removed.",
		"Keys are still moving after the last change. Try again when they have arrived.",
		"Shard B is not in use.",
		"The last shard cannot be removed.",
	]);
});

test("the check counts exactly the writes that clients cannot read back, through moves, failovers and wipes", async () => {
	const server = fc.constantFrom("a1", "a2", "b1", "b2", "c1");
	const atMs = fc.integer({ min: 200, max: 2_500 });
	const fault = fc.oneof(
		fc.tuple(atMs, server).map(([ms, node]) => [`${ms}ms crash ${node} for 600ms`]),
		fc.tuple(atMs, server).map(([ms, node]) => [`${ms}ms crash ${node} for 50ms`, `${ms + 10}ms wipe ${node}`]),
		fc.tuple(atMs, server).map(([ms, node]) => [`${ms}ms partition {${node} writer} {*} for 600ms`]),
		fc
			.tuple(atMs, fc.constantFrom("add", "remove"), fc.constantFrom("A", "B", "C"))
			.map(([ms, change, shard]) => [`${ms}ms ask monitor ${change} ${shard}`]),
	);
	let lossyRuns = 0;
	const property = fc.property(fc.array(fault, { minLength: 3, maxLength: 7 }), fc.boolean(), (faults, isSafe) => {
		const scenario = [
			...faults.flat().sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10)),
			"5s ask writer audit",
		];
		const run = runShards({
			shards: { A: 2, B: 2, C: 1 },
			server: { replicaTimeout: "300ms", logKept: 8, ...(isSafe && safeSettings.server) },
			monitor: { period: "100ms", timeout: "300ms", ...(isSafe && safeSettings.monitor) },
			clients: { writer: { period: "40ms", readRatio: 0, lasts: "3s" } },
			scenario: ["0s set link a* b* latency 40ms", "0s set link a1 a2 latency 60ms", ...scenario],
		});
		expect(run.audit).toMatchObject({ missing: run.lostCount, unreadable: 0 });
		if (run.lostCount > 0) lossyRuns++;
	});
	await fc.assert(property, { seed: 1, numRuns: seedCount(20, 200) });
	expect(lossyRuns).toBeGreaterThan(3);
});

test("keys move although the replaced primary of their shard never hears of the change", () => {
	const ran = new DatabaseRun({
		shards: { A: 2, B: 1 },
		monitor: { spare: "B" },
		clients: { c1: { readRatio: 0, lasts: "1s" } },
		scenario: ["1s partition {a1} {a2 monitor}", "3s ask monitor add B"],
		seconds: 8,
	});
	expect(ran.events.facts(mapStored).at(-1)?.body).toMatchObject({ version: 2, isMoving: false });
});
