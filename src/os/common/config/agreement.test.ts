/** Settings that contradict each other are refused when the lab is read, and the error contains both. */
import { expect, test } from "vitest";
import type { PlainValue } from "../../../shared/codec.ts";
import { compileLab } from "../../../shared/lab/compile.ts";
import { SettingError } from "../../../shared/lab/lab-context.ts";
import { registry } from "../../registry.ts";
import { settingsOfOthers } from "./agreement.ts";

type Config = { readonly [key: string]: string | number };
type Nodes = readonly (readonly [service: string, config: Config])[];

function refusalOf(nodes: Nodes): string {
	const text = [
		"format: 1",
		"id: agreement",
		"title: Agreement",
		"shows: Settings that agree or do not.",
		"duration: 1s",
		"nodes:",
		...nodes.map(
			([service, config], index) =>
				`  - { name: n${index + 1}, services: [{ service: ${service}, config: ${JSON.stringify(config)} }] }`,
		),
		...(nodes.length > 1 ? ['links: [{ between: ["*", "*"], latency: 1ms }]'] : []),
	].join("\n");
	try {
		compileLab({ text, fileName: "lab.yaml", services: registry.values() });
		return "";
	} catch (error) {
		return (error as Error).message;
	}
}

const pair = (first: Config, witness: Config = {}, second: Config = first): Nodes => [
	["pair", first],
	["pair", second],
	["pair-database", {}],
	["pair-witness", witness],
];
const carts = (...configs: readonly Config[]): Nodes => configs.map((config) => ["quorum-store", config] as const);
const members = (count: number, config: Config): Nodes =>
	Array.from({ length: count }, () => ["commit", config] as const);

test.each<[string, Nodes, readonly string[]]>([
	[
		"patience of the witness",
		pair({ guard: "quorum", timeout: "2s" }),
		["timeout of pair is 2s", "leader of pair-witness on n4 is 700ms"],
	],
	[
		"patience of the other server",
		pair({ guard: "quorum", timeout: "600ms" }, {}, { guard: "quorum", timeout: "200ms" }),
		["timeout of pair is 600ms", "on n2 is 200ms"],
	],
	[
		"lease and margin",
		pair({ guard: "lease", margin: "1s" }),
		["margin of pair is 1s", "lease of pair-witness on n4 is 1s"],
	],
	["heartbeats", pair({ period: "1s" }), ["period of pair is 1s", "timeout of pair is 600ms"]],
	[
		"guards",
		pair({ guard: "quorum" }, {}, { guard: "none" }),
		["guard of pair is quorum", "guard of pair on n2 is none"],
	],
	["votes", pair({ guard: "quorum", votes: 4 }), ["votes of pair is 4", "there are 3 voters"]],
	["a guard without its helper", pair({ guard: "stonith" }), ["guard: stonith", "needs a node that runs power-switch"]],
	[
		"Raft heartbeats",
		[["store", { heartbeat: "200ms" }]],
		["heartbeat of store is 200ms", "electionTimeout of store is 150ms"],
	],
	["a quorum of too many", [["store", { quorum: 2 }]], ["quorum of store is 2", "voters of store is 1"]],
	[
		"leases and elections",
		[
			["store", { reads: "lease", electionTimeout: "500ms" }],
			["store", { reads: "lease", electionTimeout: "100ms" }],
		],
		["electionTimeout of store is 500ms", "electionTimeout of store on n2 is 100ms"],
	],
	[
		"commit protocols",
		[...members(2, { protocol: "two-phase" }), ...members(1, { protocol: "paxos" })],
		["protocol of commit is two-phase", "on n3 is paxos"],
	],
	[
		"rings of different places",
		carts({ places: 16 }, {}, {}),
		["places of quorum-store is 16", "places of quorum-store on n2 is 32"],
	],
	["a quorum that is larger than the group", carts({}), ["read is 2, but the number of nodes with the service is 1"]],
	["acceptors", members(3, { protocol: "paxos" }), ["faults: 1 needs 3 participants; there are 2"]],
])("%s", (_, nodes, expected) => {
	const refusal = refusalOf(nodes);
	for (const part of expected) expect(refusal).toContain(part);
});

test("settings without a contradiction are accepted", () => {
	for (const guard of ["none", "quorum", "lease"]) expect(refusalOf(pair({ guard }))).toBe("");
	expect(refusalOf(members(4, { protocol: "paxos" }))).toBe("");
	expect(refusalOf([["store", {}]])).toBe("");
	expect(refusalOf(carts({}, {}, { sync: "off" }))).toBe("");
});

test("equal settings of other nodes are read once, and invalid ones are left out", () => {
	const nodes = [1, 1, 2, 0, 0, 1].map((size, index) => ({
		name: `n${index}`,
		role: "node",
		services: [{ service: "sized", config: size }],
	}));
	const reads: PlainValue[] = [];
	const others = settingsOfOthers({ self: "n0", nodes, untilUs: 1, remark: () => {} }, "sized", (size) => {
		reads.push(size);
		if (size === 0) throw new SettingError({ service: "sized", path: [], reason: "too small" });
		return size;
	});
	expect(others).toEqual([
		{ node: "n1", config: 1 },
		{ node: "n2", config: 2 },
		{ node: "n5", config: 1 },
	]);
	expect(reads).toEqual([1, 2, 0]);
});
