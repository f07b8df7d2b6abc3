/** The figures of docs/reference/os/database.md. Losses are counted by reading every acknowledged key back. */
import { describe, expect, test } from "vitest";
import { type Config, DatabaseRun, safeSettings } from "../../../test/support/services/database-run.ts";
import { hashCount, KeyPlacement } from "../../shared/hashing/key-placement.ts";
import { keyArrived, keysHeld, writeAcknowledged } from "./fact-names.ts";

interface Outage {
	readonly server?: Config;
	readonly monitor?: Config;
	readonly period?: string;
	readonly faults: readonly string[];
}

/** One client writes a new key 10 times a second, for 12 seconds. */
function runWriter({ server = {}, monitor = {}, period = "100ms", faults }: Outage): DatabaseRun {
	const clients = { writer: { period, readRatio: 0, lasts: "12050ms" } };
	return new DatabaseRun({ server, monitor, clients, scenario: [...faults, "13s ask writer audit"], seconds: 15 });
}

const cutOff = (nodes: string, seconds = 6): readonly string[] => [
	`3s partition {${nodes} writer} {*} for ${seconds}s`,
];

describe("with the primary cut off", () => {
	test.each([
		["100ms", 10, 2],
		["100ms", 10, 6],
		["20ms", 50, 4],
	])(
		"a write every %s loses the rate %i times the %i s for which the primary still accepts it",
		(period, rate, seconds) => {
			const run = runWriter({ period, faults: cutOff("a1", seconds) });
			const accepted = run.events.facts(writeAcknowledged).filter(({ atUs, body }) => body.epoch === 1 && atUs > 3e6);
			expect(run.audit.missing).toBe(accepted.length);
			// The primary learns of its successor within a heartbeat after the partition.
			expect(run.audit.missing).toBeGreaterThanOrEqual(rate * seconds);
			expect(run.audit.missing).toBeLessThanOrEqual(rate * (seconds + 0.1));
			expect(run.lostCount).toBe(run.audit.missing);
		},
	);

	test.each<[string, Outage, { written: number; missing: number }]>([
		["the primary acknowledges alone", { faults: cutOff("a1") }, { written: 120, missing: 60 }],
		[
			"it needs a replica's answer within 1 s",
			{ server: { replicasMin: 1 }, faults: cutOff("a1") },
			{ written: 95, missing: 10 },
		],
		[
			"one replica confirms",
			{ server: { acknowledge: "one-replica" }, faults: cutOff("a1") },
			{ written: 85, missing: 0 },
		],
		[
			"the confirming replica is cut off with it",
			{ server: { acknowledge: "one-replica" }, faults: cutOff("a1 a2") },
			{ written: 120, missing: 60 },
		],
		["the settings are safe", { ...safeSettings, faults: cutOff("a1 a2") }, { written: 86, missing: 0 }],
	])("if %s", (_, outage, expected) => {
		const run = runWriter(outage);
		expect(run.audit).toEqual({ ...expected, unreadable: 0 });
		expect(run.lostCount).toBe(expected.missing);
	});
});

describe("after the in-sync set has shrunk to the primary, which then crashes", () => {
	const faults = ["3s cut a1 a2", "3s cut a1 a3", "9s crash a1 for 2s", "9s heal all"];

	test("the promotion of another replica loses all writes since the cut", () => {
		const run = runWriter({ server: safeSettings.server, faults });
		expect(run.primaries).toEqual(["a1", "a2"]);
		expect(run.audit).toEqual({ written: 120, missing: 60, unreadable: 0 });
	});

	test("a monitor that promotes only members waits for the primary, and loses nothing", () => {
		const run = runWriter({ ...safeSettings, faults });
		expect(run.primaries).toEqual(["a1"]);
		expect(run.audit).toEqual({ written: 120, missing: 0, unreadable: 0 });
	});
});

test.each([
	["consistent", 0.2, 160],
	["modulo", 0.8, 783],
])(
	"a fifth shard with %s placement gets its keys over the network, and %d of all keys move",
	(placement, share, count) => {
		const run = new DatabaseRun({
			shards: { A: 1, B: 1, C: 1, D: 1, E: 1 },
			monitor: { placement, spare: "E", ...(placement === "consistent" && { points: 128 }) },
			clients: { writer: { period: "1ms", readRatio: 0, lasts: "1000500us" } },
			scenario: ["2s ask monitor add E", "4s ask writer audit"],
			seconds: 5,
		});
		const moved = run.events.facts(keyArrived).length;
		const counts = new Map(run.events.facts(keysHeld).map(({ node, body }) => [node, body.count]));
		expect(run.audit).toEqual({ written: 1_000, missing: 0, unreadable: 0 });
		expect([...counts.values()].reduce((sum, keys) => sum + keys)).toBe(1_000);
		expect(Math.abs(moved / 1_000 - share)).toBeLessThan(0.05);
		expect(Math.abs((counts.get("e1") as number) - 200)).toBeLessThan(50);
		expect(moved).toBe(count);
	},
);

test("over many names of shards, a fifth one takes a fifth of the hashes, or moves four fifths with modulo", () => {
	const movedShare = (prefix: number, placement: "consistent" | "modulo"): number => {
		const shards = ["A", "B", "C", "D", "E"].map((name) => `${prefix}${name}`);
		const [four, five] = [shards.slice(0, 4), shards].map(
			(names) => new KeyPlacement(names, { placement, points: 128 }),
		);
		const hashes = Array.from({ length: hashCount }, (_, hash) => hash);
		return hashes.filter((hash) => four?.shardAt(hash) !== five?.shardAt(hash)).length / hashCount;
	};
	const shares = Array.from({ length: 100 }, (_, prefix) => movedShare(prefix, "consistent"));
	const mean = shares.reduce((sum, share) => sum + share) / shares.length;
	expect([Math.min(...shares), mean, Math.max(...shares)].map((share) => Math.round(100 * share))).toEqual([
		15, 20, 25,
	]);
	expect(movedShare(0, "modulo")).toBe(0.8);
});
