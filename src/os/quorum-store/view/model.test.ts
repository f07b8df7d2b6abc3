/** Tests the quorum store view model. */
import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/drawing/fact-table.ts";
import { readQuorum } from "./model.ts";

const propsFor = factTableBuilder({ a: ["quorum-store"], b: ["quorum-store"], c: ["quorum-store"] });
const version = (by: string, items: readonly string[], vector: { readonly [writer: string]: number }) => ({
	by,
	items,
	vector,
	stampUs: 0,
});
const milk = version("ann", ["milk"], { ann: 1 });
const bread = version("bob", ["bread"], { bob: 1 });
const facts = [
	["c", "quorum.holds", { key: "cart", versions: [milk] }],
	["a", "quorum.holds", { key: "cart", versions: [milk, bread] }],
	["b", "quorum.holds", { key: "cart", versions: [milk, bread] }],
	["b", "quorum.hint", { key: "c cart", owner: "c", of: "cart", items: ["bread"] }],
	["a", "quorum.dropped", { key: "cart eve", of: "cart", items: ["eggs", "milk"], winner: "bob" }],
	["a", "quorum.added", { key: "eggs", to: "cart" }],
] as const;

test("compares each replica with the others", () => {
	const [cart] = readQuorum(propsFor(facts)).keys;
	expect(cart?.replicas.map(({ name, missingCount }) => [name, missingCount])).toEqual([
		["a", 0],
		["b", 0],
		["c", 1],
	]);
});

test("an item is lost if it was dropped and no replica has it", () => {
	const { losses, hints } = readQuorum(propsFor(facts));
	expect(losses).toMatchObject([{ item: "eggs", key: "cart", winner: "bob", wasAcknowledged: true }]);
	expect(hints).toMatchObject([{ node: "b", key: "cart", owner: "c", itemCount: 1 }]);
});

test("a majority of replicas that lack an item is behind", () => {
	const stale = ["b", "quorum.holds", { key: "cart", versions: [milk] }] as const;
	const [cart] = readQuorum(propsFor([...facts, stale])).keys;
	expect(cart?.replicas.map(({ missingCount }) => missingCount)).toEqual([0, 1, 1]);
});

test("a replica does not lack an item that a later version took out of the cart", () => {
	const holds = (node: string, held: typeof milk) => [node, "quorum.holds", { key: "cart", versions: [held] }] as const;
	const tea = version("ann", ["tea"], { ann: 2 });
	const [cart] = readQuorum(propsFor([holds("a", tea), holds("b", tea), holds("c", milk)])).keys;
	expect(cart?.replicas.map(({ missingCount }) => missingCount)).toEqual([0, 0, 1]);
});
