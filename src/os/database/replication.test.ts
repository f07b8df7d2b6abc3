/** One shard: acknowledgements, failover, catching up, and what reads see. */

import { describe, expect, test } from "vitest";
import {
	type Config,
	DatabaseRun,
	type DatabaseSetup,
	safeSettings,
} from "../../../test/support/services/database-run.ts";
import type { NodeContext, ServiceDefinition, Task } from "../../core/node-api.ts";
import { storeClientNames } from "../store/client-names.ts";
import { entriesDropped, fullCopy, logChanged, viewStored, writeAcknowledged } from "./fact-names.ts";
import { StoreClient } from "./store-client.ts";

const writer = { writer: { period: "100ms", readRatio: 0 } };
const asked = { ann: { period: "0us" } };

/** The durations of the successful spans of this name, in milliseconds. */
function durationsMs(run: DatabaseRun, name: string): readonly number[] {
	const spans = run.events.of("spanFinished").filter(({ fields }) => fields.name === name && fields.status === "ok");
	return spans.map(({ atUs, fields }) => (atUs - Number(fields.startedUs)) / 1_000);
}

const finalLog = (run: DatabaseRun, node: string) => run.events.facts(logChanged, node).at(-1)?.body;

test.each([
	["primary", 0],
	["one-replica", 2 * 20],
	["in-sync", 2 * 50],
])("with acknowledge: %s, a write waits %i ms for replicas", (acknowledge, roundTripMs) => {
	const scenario = ["0s set link a1 a2 latency 20ms", "0s set link a1 a3 latency 50ms", "1s ask ann write"];
	const run = new DatabaseRun({ server: { acknowledge }, clients: asked, scenario, seconds: 2 });
	const [durationMs] = durationsMs(run, "db-client.write");
	// The client's round trip takes 4 ms, and each of up to two syncs a little over 2 ms.
	expect(durationMs).toBeGreaterThan(roundTripMs + 6);
	expect(durationMs).toBeLessThan(roundTripMs + 10);
});

describe("a failover", () => {
	const lagging = ["1s cut a1 a2", "1500ms crash a1"];

	test.each([
		["most-advanced", "a3", 0],
		["first", "a2", 5],
	])("with promote: %s chooses %s", (promote, chosen, lostCount) => {
		const run = new DatabaseRun({ monitor: { promote }, clients: writer, scenario: lagging, seconds: 4 });
		expect(run.primaries).toEqual(["a1", chosen]);
		expect(run.lostCount).toBe(lostCount);
	});

	test("follows `crash leader of`, each time", () => {
		const scenario = ["1s crash leader of a*", "4s crash leader of a*"];
		expect(new DatabaseRun({ clients: writer, scenario, seconds: 7 }).primaries).toEqual(["a1", "a2", "a3"]);
	});

	test.each<[string, Partial<DatabaseSetup>]>([
		["without a monitor", { monitor: null, scenario: ["1s crash a1"] }],
		["while the monitor is down", { scenario: ["500ms crash monitor", "1s crash a1"] }],
		["when the monitor resumes after a pause", { scenario: ["1s pause monitor for 2s"] }],
		["when the monitor is cut off from all servers", { scenario: ["1s partition {monitor} {*} for 2s"] }],
	])("does not happen %s", (_, setup) => {
		const run = new DatabaseRun({ clients: writer, seconds: 5, ...setup });
		expect(run.primaries).toEqual(["a1"]);
		expect(run.events.facts(viewStored).every(({ body }) => body.epoch === 1)).toBe(true);
	});

	test("reaches a client to which a replica still recommends the old primary", () => {
		const scenario = ["1s cut a1 a3", "1s cut a2 a3", "1s cut a1 monitor", "1s cut a2 monitor"];
		const run = new DatabaseRun({ ...safeSettings, clients: writer, scenario, seconds: 5 });
		const lastSecond = run.events.facts(writeAcknowledged).filter(({ atUs }) => atUs > 4_000_000);
		expect(run.primaries).toEqual(["a1", "a3"]);
		expect(lastSecond).toHaveLength(10);
	});

	test("replaces a primary that returns with a wiped disk, instead of emptying its replicas", () => {
		const scenario = ["1s crash a1", "1010ms wipe a1", "1020ms restart a1", "4s ask writer audit"];
		const run = new DatabaseRun({ ...safeSettings, clients: writer, scenario, seconds: 5 });
		expect(run.primaries).toEqual(["a1", "a2"]);
		expect(run.audit).toMatchObject({ missing: 0, unreadable: 0 });
		expect(run.events.facts(viewStored).at(-1)?.body.inSync).toContain("a1");
	});
});

describe("the in-sync set", () => {
	test("loses a crashed replica after the timeout, for which writes wait, and takes it back", () => {
		const run = new DatabaseRun({ ...safeSettings, clients: writer, scenario: ["1s crash a3 for 3s"], seconds: 6 });
		const sets = run.events.facts(viewStored).map(({ body }) => body.inSync.join());
		expect(sets).toEqual(["a1,a2,a3", "a1,a2", "a1,a2,a3"]);
		expect(Math.max(...durationsMs(run, "db-client.write"))).toBeGreaterThan(900);
		expect(Math.max(...durationsMs(run, "db-client.write"))).toBeLessThan(1_200);
	});

	test("cannot shrink without the monitor, so writes stop", () => {
		const scenario = ["500ms crash monitor", "1s crash a3"];
		const run = new DatabaseRun({ ...safeSettings, clients: writer, scenario, seconds: 5 });
		expect(run.events.facts(writeAcknowledged).at(-1)?.atUs).toBeLessThan(1_010_000);
	});
});

describe("a former primary", () => {
	const setup = {
		clients: { writer: { period: "50ms", readRatio: 0, lasts: "5s" } },
		scenario: ["1s partition {a1 writer} {*} for 3s"],
		seconds: 7,
	};

	test.each([
		["from the log", 1_000, []],
		["by a full copy, if its log is too short", 10, ["started", "finished"]],
	])("drops what only it had, and catches up %s", (_, logKept, copyStates) => {
		const run = new DatabaseRun({ ...setup, server: { logKept } });
		expect(run.events.facts(entriesDropped).map(({ node, body }) => [node, body.count])).toEqual([
			["a1", run.lostCount],
		]);
		expect(run.events.facts(fullCopy).map(({ body }) => body.state)).toEqual(copyStates);
		expect(finalLog(run, "a1")?.history).toEqual(finalLog(run, "a2")?.history);
		expect(finalLog(run, "a1")?.applied).toBe(finalLog(run, "a2")?.applied);
	});
});

test("a full copy takes time in proportion to the keys, and slows the primary's requests", () => {
	const copyWith = (copyWork: string) => {
		const run = new DatabaseRun({
			server: { logKept: 10, copyWork },
			clients: { writer: { period: "10ms", readRatio: 0 } },
			scenario: ["100ms crash a3 for 2s"],
			seconds: 5,
		});
		const [started, finished] = run.events.facts(fullCopy);
		const copyUs = (finished?.atUs as number) - (started?.atUs as number);
		return {
			usPerKey: copyUs / (started?.body.keys as number),
			slowestMs: Math.max(...durationsMs(run, "db-client.write")),
		};
	};
	const [cheap, dear] = [copyWith("100us"), copyWith("3ms")];
	// The sender and the receiver take turns.
	expect(dear.usPerKey - cheap.usPerKey).toBeGreaterThan(2 * 2_800);
	expect(dear.usPerKey - cheap.usPerKey).toBeLessThan(2 * 3_200);
	expect(dear.slowestMs).toBeGreaterThan(cheap.slowestMs + 40);
});

test("all acknowledged writes survive a power cut, also after the journals were compacted", () => {
	const run = new DatabaseRun({
		...safeSettings,
		server: { ...safeSettings.server, logKept: 5 },
		clients: { writer: { period: "5ms", readRatio: 0.5, keys: { x: 1, y: 1 } } },
		scenario: ["2s crash a* for 100ms", "2s crash monitor for 100ms"],
		seconds: 3,
	});
	expect(run.violated).toEqual([]);
	expect(run.events.facts(writeAcknowledged).at(-1)?.atUs).toBeGreaterThan(2_900_000);
});

describe("reads from replicas that lag", () => {
	const violationsWith = (reads: Config): readonly string[] =>
		new DatabaseRun({
			clients: {
				ann: { period: "30ms", keys: { x: 1 }, readRatio: 0.8, readFrom: "replica", ...reads },
				bob: { period: "50ms", keys: { x: 1 }, readRatio: 0 },
			},
			scenario: ["0s set link a1 a2 latency 10ms", "0s set link a1 a3 latency 200ms"],
			seconds: 3,
		}).violated;

	test.each<[Config, readonly string[]]>([
		[{}, ["db.linearizable", "db.monotonicReads", "db.readOwnWrites"]],
		[{ readOwnWrites: "on" }, ["db.linearizable", "db.monotonicReads"]],
		[{ monotonicReads: "on" }, ["db.linearizable", "db.readOwnWrites"]],
		[{ readOwnWrites: "on", monotonicReads: "on" }, ["db.linearizable"]],
		[{ readFrom: "primary" }, []],
	])("with %j violate %j", (reads, violated) => {
		expect(violationsWith(reads)).toEqual(violated);
	});
});

describe.each([
	["on", []],
	["off", ["db.linearizable"]],
])("with the setting %s", (value, violated) => {
	const clients = { ann: { period: "0us" }, bob: { period: "0us" } };

	test("confirmReads decides whether a replaced primary answers from its old copy", () => {
		const scenario = [
			"500ms ask ann write x 1",
			"1s partition {a1 ann} {*}",
			"3s ask bob write x 2",
			"5s ask ann read x",
		];
		const server = { ...safeSettings.server, confirmReads: value };
		expect(new DatabaseRun({ ...safeSettings, server, clients, scenario, seconds: 9 }).violated).toEqual(violated);
	});

	test("deduplicate decides whether a retry overwrites a later write", () => {
		const scenario = [
			"1s cut a1 -> ann for 100ms",
			"1010ms ask ann write x 1",
			"1100ms ask bob read x",
			"1200ms ask bob write x 2",
			"2s ask bob read x",
		];
		const server = { ...safeSettings.server, deduplicate: value };
		expect(new DatabaseRun({ ...safeSettings, server, clients, scenario, seconds: 3 }).violated).toEqual(violated);
	});
});

/** What a service gets from `StoreClient`. */
function useStore(shards: DatabaseSetup["shards"], use: (store: StoreClient) => Task<unknown>): unknown {
	let result: unknown;
	const start = (ctx: NodeContext) => ({
		*boot(): Task {
			result = yield* use(new StoreClient(ctx));
		},
	});
	const extra: ServiceDefinition = { name: "user", version: 1, names: storeClientNames, configure: () => null, start };
	new DatabaseRun({ ...safeSettings, ...(shards && { shards }), extra, seconds: 2 });
	return result;
}

test.each([{ A: 3 }, { A: 2, B: 1 }])("StoreClient gets, puts, compares and deletes with the shards %j", (shards) => {
	const results = useStore(shards, function* (store) {
		return [
			yield* store.get("k"),
			yield* store.put("k", { items: [1] }),
			yield* store.compareAndSet({ key: "k", is: "absent" }, "no"),
			yield* store.compareAndSet({ key: "k", is: "version", version: 1 }, "yes"),
			yield* store.get("k"),
			yield* store.delete("k"),
			yield* store.delete("k"),
		];
	});
	const values = [null, 1, false, true, { key: "k", value: "yes", version: 2 }, true, false];
	expect(results).toEqual(values.map((value) => ({ ok: true, value })));
});

test("a range needs a single shard, and a write has a size limit", () => {
	expect(useStore({ A: 1 }, (store) => store.range("a", "z"))).toEqual({ ok: true, value: [] });
	expect(useStore({ A: 1, B: 1 }, (store) => store.range("a", "z"))).toMatchObject({ ok: false, error: "refused" });
	expect(useStore({ A: 2 }, (store) => store.put("k", new Uint8Array(300_000)))).toMatchObject({ error: "refused" });
	expect(useStore({ A: 2 }, (store) => store.put("k", new Uint8Array(250_000)))).toEqual({ ok: true, value: 1 });
});

test("the register client uses the database in a lab without another store", () => {
	const otherNodes = { ann: { services: ["register-client"] } };
	const run = new DatabaseRun({ otherNodes, scenario: ["1s ask ann write 7", "2s ask ann read"], seconds: 3 });
	expect(run.answers).toEqual(["wrote 7", "read 7"]);
	expect(run.resultOf("db.linearizable")).toMatchObject({ violation: null, undecided: "" });
});

test("beside a Raft store, each check judges only the clients of its own store", () => {
	const run = new DatabaseRun({
		otherNodes: { raft: { services: ["store"] }, load: { services: ["store-load"] } },
		clients: { ann: { keys: { "key-0": 1 }, readFrom: "replica", readBack: "on" } },
		scenario: ["0s set link a1 a2 latency 50ms", "0s set link a1 a3 latency 50ms"],
		seconds: 2,
	});
	expect(run.violated).toContain("db.linearizable");
	expect(run.violated).not.toContain("store.linearizable");
});

test("a client that gets no answers stops at 1,000 requests in flight", () => {
	const run = new DatabaseRun({
		clients: { ann: { period: "100us" } },
		scenario: ["0s crash a1"],
		seconds: 0.2,
		shards: { A: 1 },
	});
	expect(run.events.of("spanStarted", "ann").filter(({ fields }) => fields.name === "db-client.write")).toHaveLength(
		1_000,
	);
});

test("a stale read violates linearizability when it is answered, even on a key with many writes", () => {
	const run = new DatabaseRun({
		clients: {
			bob: { period: "20ms", readRatio: 0, keys: { x: 1 } },
			ann: { period: "0us", readFrom: "replica", replica: "a2" },
		},
		scenario: ["1s cut a1 a2", "1510ms ask ann read x"],
		seconds: 2,
	});
	expect(run.resultOf("db.linearizable").violation?.atUs).toBe(run.events.of("answered")[0]?.atUs);
});
