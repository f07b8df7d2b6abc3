/** Tests the view models of membership, the failover pair and the quorum store. */
import { describe, expect, test } from "vitest";
import { tinyPlan } from "../../../test/support/tiny-plan.ts";
import type { FactEntry } from "../../shared/projection/latest-facts.ts";
import { membershipFacts, readMembers, summariseMembership } from "./membership/model.ts";
import { isConflict, pairFacts, readPair } from "./pair/model.ts";
import { quorumFacts, readQuorum } from "./quorum-store/model.ts";

const names: readonly string[] = [...membershipFacts, ...pairFacts, ...quorumFacts];
const nodes = Object.fromEntries(
	["a", "b", "c"].map((name) => [name, { services: ["membership", "pair", "quorum-store"] }]),
);
const services = new Map(["membership", "pair", "quorum-store"].map((name) => [name, {} as never]));
const plan = { ...tinyPlan({ nodes, links: [] }, services), names };
let index = 0;
const fact = (node: number, name: string, value: FactEntry["value"]): FactEntry => {
	const key = typeof value === "object" && value !== null && "key" in value ? String(value.key) : "";
	return { node, name: names.indexOf(name), key, index: index++, atUs: 0, value };
};
const propsFor = (facts: readonly FactEntry[], down = -1) => ({
	plan,
	atUs: 0,
	facts,
	statusOf: (node: number) => (node === down ? ("down" as const) : ("up" as const)),
	nameOf: ({ name }: FactEntry) => names[name] ?? "",
});

describe("membership", () => {
	const stateFact = (node: number, key: string, state: string) =>
		fact(node, "membership.state", { key, state, life: 1, incarnation: 0 });
	const facts = [
		stateFact(0, "b", "suspected"),
		stateFact(0, "c", "dead"),
		stateFact(1, "c", "alive"),
		stateFact(2, "a", "dead"),
	];

	test("member states are indexed by observer and subject", () => {
		const [a, b] = readMembers(propsFor(facts));
		expect([
			a?.peerStates.get(1)?.state,
			a?.peerStates.get(2)?.state,
			b?.peerStates.get(2)?.state,
			b?.peerStates.get(0),
		]).toEqual(["suspected", "dead", "alive", undefined]);
	});

	test("ignores crashed observers and reports undetected crashes and false positives", () => {
		expect(summariseMembership(readMembers(propsFor(facts, 2)))).toEqual({
			suspicions: 1,
			falselyDead: [],
			undetected: [{ name: "c", observerCount: 1 }],
		});
		expect(summariseMembership(readMembers(propsFor(facts))).falselyDead).toEqual(["a", "c"]);
	});
});

describe("the pair", () => {
	const facts = [
		fact(0, "pair.role", { role: "active", token: 1, term: 0 }),
		fact(1, "pair.role", { role: "active", token: 2, term: 0 }),
		fact(2, "pair.record", { key: "record-1", order: "ann#1", by: "a", token: 1, was: null }),
		fact(2, "pair.record", {
			key: "record-10",
			order: "bob#2",
			by: "b",
			token: 2,
			was: { order: "ann#9", by: "a", token: 1 },
		}),
		fact(2, "pair.record", { key: "record-2", order: "bob#1", by: "b", token: 2, was: null }),
		fact(2, "pair.acknowledged", { key: "ann#1", record: "record-1", by: "a" }),
		fact(2, "pair.acknowledged", { key: "ann#7", record: "record-2", by: "a" }),
		fact(2, "pair.fenced", { by: "a", token: 1, newest: 2 }),
	];

	test("sorts records by number and flags conflicts", () => {
		const { records, fenced } = readPair(propsFor(facts));
		expect(records.map((record) => [record.name, isConflict(record)])).toEqual([
			["record-1", false],
			["record-2", true],
			["record-10", true],
		]);
		expect(records[1]?.lostOrders).toEqual(["ann#7"]);
		expect(fenced).toMatchObject({ by: "a", token: 1, newestToken: 2 });
	});

	test("a crashed server has no role, regardless of its last fact", () => {
		expect(readPair(propsFor(facts, 0)).servers.map(({ role }) => role)).toEqual(["", "active", ""]);
	});
});

describe("the quorum store", () => {
	const version = (by: string, items: readonly string[], vector: { readonly [writer: string]: number }) => ({
		by,
		items,
		vector,
		stampUs: 0,
	});
	const milk = version("ann", ["milk"], { ann: 1 });
	const bread = version("bob", ["bread"], { bob: 1 });
	const facts = [
		fact(2, "quorum.holds", { key: "cart", versions: [milk] }),
		fact(0, "quorum.holds", { key: "cart", versions: [milk, bread] }),
		fact(1, "quorum.holds", { key: "cart", versions: [milk, bread] }),
		fact(1, "quorum.hint", { key: "c cart", owner: "c", of: "cart", items: ["bread"] }),
		fact(0, "quorum.dropped", { key: "cart eve", of: "cart", items: ["eggs", "milk"], winner: "bob" }),
		fact(0, "quorum.added", { key: "eggs", to: "cart" }),
	];

	test("compares each replica with the most common version set", () => {
		const [cart] = readQuorum(propsFor(facts)).keys;
		expect(cart?.replicas.map(({ name, isInSync, missingCount }) => [name, isInSync, missingCount])).toEqual([
			["a", true, 0],
			["b", true, 0],
			["c", false, 1],
		]);
	});

	test("an item is lost if it was dropped and no replica has it", () => {
		const { losses, hints } = readQuorum(propsFor(facts));
		expect(losses).toMatchObject([{ item: "eggs", key: "cart", winner: "bob", wasAcknowledged: true }]);
		expect(hints).toMatchObject([{ node: "b", key: "cart", owner: "c", itemCount: 1 }]);
	});
});

test("malformed fact values are ignored without throwing", () => {
	const values: readonly FactEntry["value"][] = [
		null,
		"x",
		[1],
		{ key: "a", state: 3, versions: [1, null], was: "?", items: 4 },
	];
	const facts = names.flatMap((name) => values.map((value) => fact(0, name, value)));
	expect(readMembers(propsFor(facts))).toHaveLength(3);
	expect(readPair(propsFor(facts)).servers).toHaveLength(3);
	expect(readQuorum(propsFor(facts)).losses).toEqual([]);
});
