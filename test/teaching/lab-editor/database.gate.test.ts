/** Building with the database that has a primary: its shards, its leaders, and the services that can use it. */
import { describe, expect, test } from "vitest";
import { checkLab } from "../../../src/lab-editor/advice/check-lab.ts";
import { findNextSteps } from "../../../src/lab-editor/advice/next-steps.ts";
import { sharedClusters } from "../../../src/lab-editor/forms/part-facts.ts";
import type { LabEdit } from "../../../src/lab-editor/model.ts";
import { offeredMeasures } from "../../../src/lab-editor/offered-measures.ts";
import { rawAt } from "../../../src/lab-editor/raw-data.ts";
import { readServerConfig } from "../../../src/os/database/config.ts";
import { registry } from "../../../src/os/registry.ts";
import { formatCheckForm } from "../../../src/shared/check/check-form.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";
import { catalogue, edit, linksOf, outlineOf, templateText } from "./editing.ts";
import { trackOf } from "./track-truth.ts";

const empty = templateText("empty");
const add = (part: string): LabEdit => ({ kind: "addReadyPart", part });
const addNode = (service: string): LabEdit => ({ kind: "addServiceNode", service });
const faults = (...lines: string[]): LabEdit => ({ kind: "addScenario", lines });
const [primary, sharded, raft] = [add("primary-replicas"), add("sharded-database"), add("raft-cluster")];
const server = addNode("db-server");

const entryOf = (text: string, label: string) => outlineOf(text).entries.find((entry) => entry.label === label)!;
const warningsOf = (text: string): readonly string[] =>
	checkLab({ text, services: registry.values() }).problems.map(({ message }) => message);

const configure = (text: string, label: string, key: string, value: string): string =>
	edit(text, { kind: "set", path: [...entryOf(text, label).path, "services", 0, "config", key], value });

const serversOf = (text: string) =>
	labPlan("built", {}, text).nodes.flatMap(({ name, services }) =>
		services
			.filter(({ service }) => service === "db-server")
			.map(({ config }) => ({ name, ...readServerConfig(config) })),
	);

/** Such as `main: db-1 db-2`. */
const shardsOf = (text: string): readonly string[] =>
	[...Map.groupBy(serversOf(text), ({ shard }) => shard)].map(
		([shard, servers]) => `${shard}: ${servers.map(({ name }) => name).join(" ")}`,
	);

const main = "main: db-1 db-2 db-3";
const three = ["a: a-1 a-2", "b: b-1 b-2", "c: c-1 c-2"];

test.each([
	["a server joins the only shard", [primary, server], [`${main} db2`]],
	["a server begins a shard beside several", [sharded, server], [...three, "db: db"]],
	["a second primary with replicas is a shard", [primary, primary], [main, "db2: db2-1 db2-2 db2-3"]],
	["a primary with replicas beside shards is one", [sharded, primary], [...three, main]],
	["shards stay apart beside a primary", [primary, sharded], [main, ...three]],
	["a second set of shards is new", [sharded, sharded], [...three, "a2: a2-1 a2-2", "b2: b2-1 b2-2", "c2: c2-1 c2-2"]],
])("%s", (_, edits, shards) => {
	const text = edit(empty, ...edits);
	expect(shardsOf(text)).toEqual(shards);
	expect(warningsOf(text)).toEqual([]);
});

test("a second server is a replica of the first, and needs a monitor", () => {
	const text = edit(empty, server, server);
	expect(shardsOf(text)).toEqual(["main: db db2"]);
	expect(warningsOf(text)).toEqual([expect.stringContaining("no node runs db-monitor")]);
});

test("a new shard has the settings of the others, and a name that none of them has", () => {
	const before = configure(
		configure(edit(empty, sharded), "a-{n}", "acknowledge", "one-replica"),
		"b-{n}",
		"shard",
		"db",
	);
	expect(serversOf(edit(before, server)).at(-1)).toMatchObject({ shard: "db-2", acknowledge: "one-replica" });
});

test("new servers and clients use the switch of a sharded database", () => {
	const links = linksOf(edit(empty, sharded, server, primary, addNode("db-client")));
	expect(links.filter((link) => !link.includes("network"))).toEqual([]);
});

test("a second monitor is refused, or reported if it shares a node", () => {
	const text = edit(empty, primary);
	expect(() => edit(text, addNode("db-monitor"))).toThrow(/^exists/);
	expect(warningsOf(edit(text, { kind: "addService", path: ["nodes", 0], service: "db-monitor" }))).toEqual([
		expect.stringContaining("nothing in this lab sends requests to the service db-monitor on monitor"),
		expect.stringContaining("a database has one monitor"),
	]);
});

test("only the entries of one shard are called one cluster", () => {
	const text = configure(edit(empty, sharded, server), "db", "shard", "b");
	const clustersAt = (label: string) => {
		const outline = outlineOf(text);
		return sharedClusters(outline, outline.entries.find((entry) => entry.label === label)!, catalogue);
	};
	expect(clustersAt("a-{n}")).toEqual([]);
	expect(clustersAt("b-{n}")).toMatchObject([{ nodeCount: 3, others: [{ label: "db" }] }]);
});

test("the palette's client becomes a client of the database to which the next step links it", () => {
	const servers = edit(edit(empty, primary), { kind: "removeVertex", name: "client" });
	const follow = (text: string): string => edit(text, findNextSteps(outlineOf(text), catalogue)[0]!.edit);
	const text = follow(follow(servers));
	expect(entryOf(text, "crowd").services).toMatchObject([{ service: "db-client" }]);
	expect(warningsOf(text)).toEqual([]);
});

test("a client's replica must be a server", () => {
	const text = configure(edit(empty, primary), "client", "readFrom", "replica");
	expect(warningsOf(configure(text, "client", "replica", "db-2"))).toEqual([]);
	expect(warningsOf(configure(text, "client", "replica", "monitor"))).toContain(
		"monitor does not run db-server, so reads go to a random replica",
	);
});

describe("leaders", () => {
	test("the scenario offers the leader of each shard, apart from Raft's", () => {
		const { leaderTargets } = trackOf(edit(empty, raft, sharded)).scenario;
		const patterns = leaderTargets.filter(({ standing }) => standing === "leader").map(({ pattern }) => pattern);
		expect(patterns.toSorted()).toEqual(["a-*", "b-*", "c-*", "raft-*"]);
	});

	test.each([
		["a replica", server, "3s crash leader of role:database"],
		["a shard", primary, "3s crash leader of db-*"],
		["a Raft cluster", raft, "3s crash leader of db-*"],
	])("a command for the primary still means it after %s is added", (_, addition, line) => {
		const text = edit(empty, primary, faults("3s crash leader of db-*"), addition);
		expect(rawAt(outlineOf(text).data, ["scenario", 0])).toBe(line);
		expect(warningsOf(text)).toEqual([]);
	});

	test.each([
		[[sharded], 3],
		[[raft, primary], 2],
	])("a pattern with several leaders gets a warning: %#", (parts, count) => {
		expect(warningsOf(edit(empty, ...parts, faults("3s crash leader of role:database")))).toEqual([
			expect.stringContaining(`role:database have ${count} leaders`),
		]);
	});

	test("the offered time of a Raft election does not count from the crash of a primary", () => {
		const [measure] = offeredMeasures(labPlan("built", {}, edit(empty, raft, primary)), catalogue, ["3s crash db-1"]);
		expect(formatCheckForm(measure!.form)).toContain("after crash leader of raft-1 raft-2 raft-3");
	});
});

describe("services that use a store", () => {
	/** Applies the editor's next steps, which add the links. */
	function linked(text: string): string {
		const [step] = findNextSteps(outlineOf(text), catalogue);
		if (step === undefined) return text;
		expect(step.kind).toBe("link");
		return linked(edit(text, step.edit));
	}

	const shopWith = (...parts: readonly LabEdit[]): string =>
		linked(configure(edit(empty, addNode("shoppers"), ...parts), "shop", "carts", "database"));
	const failuresOf = (text: string, seed: number, ...edits: readonly LabEdit[]): readonly string[] =>
		runPlan(labPlan("built", {}, edit(text, ...edits)), seed).failures;
	const keepsServing: LabEdit = { kind: "addCheck", expression: "facts db.acknowledged of shop >= 3 after 1s" };

	test.each([
		["a primary", primary, "500ms crash leader of db-*"],
		["shards", sharded, "500ms crash a-1 b-1 c-1"],
	])("carts on %s survive a failover with the safe settings", (_, part, crash) => {
		const text = shopWith(part);
		expect(warningsOf(text)).toEqual([]);
		for (const seed of [1, 2]) expect(failuresOf(text, seed, faults(crash), keepsServing)).toEqual([]);
	});

	test("carts lose a confirmed item only if the primary that is cut off acknowledges alone", () => {
		const cut = faults("500ms partition {db-1 shop shoppers} {*} for 2s");
		const text = shopWith(primary);
		expect(failuresOf(text, 1, cut)).toEqual([]);
		expect(failuresOf(configure(text, "db-{n}", "acknowledge", "primary"), 1, cut)).toContain("no-item-lost");
	});

	test("carts need a path only to the Raft store if the lab has both", () => {
		const links = linksOf(shopWith(primary, raft));
		expect(links).toContain("raft-1 shop");
		expect(links).not.toContain("db-1 shop");
	});

	test.each([
		["store-load", false],
		["register-client", false],
		["jobs", true],
		["files-steward", true],
		["files-user", true],
	])("%s is warned exactly if it cannot start without Raft: %s", (service, needsRaft) => {
		const text = edit(empty, primary, { kind: "addService", path: ["nodes", 0], service });
		const isWarned = warningsOf(text).some((message) => message.includes("needs a node with the service store"));
		const { failed } = runPlan(labPlan("built", { untilUs: 300_000 }, text), 1);
		expect({ isWarned, hasFailed: failed.includes("program errors") }).toEqual({
			isWarned: needsRaft,
			hasFailed: needsRaft,
		});
		if (!needsRaft) expect(findNextSteps(outlineOf(text), catalogue)).toEqual([]);
	});
});
