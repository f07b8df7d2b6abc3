/** Tests the carts view model. */
import { expect, test } from "vitest";
import { tinyPlan } from "../../../../test/support/kernel/tiny-plan.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { cartAnswered, cartKept, cartShelf } from "../fact-names.ts";
import { cartFacts, readCarts } from "./model.ts";

const cartServer = { services: ["cart-server"] };
const plan = {
	...tinyPlan(
		{ nodes: { "web-1": cartServer, "web-2": cartServer, shoppers: cartServer }, links: [] },
		new Map([["cart-server", {} as never]]),
	),
	names: [...cartFacts],
};
let index = 0;
const fact = (
	node: number,
	name: (typeof cartFacts)[number],
	value: { readonly [field: string]: FactEntry["value"] },
): FactEntry => ({
	node,
	name: cartFacts.indexOf(name),
	key: String(value.key ?? ""),
	index: index++,
	atUs: 0,
	value,
});
const read = (facts: readonly FactEntry[], down = -1) =>
	readCarts({
		plan,
		facts,
		statusOf: (node) => (node === down ? "down" : "up"),
		nameOf: ({ name }) => plan.names[name] ?? "",
	});

test("a server's memory holds the carts stored since its last start, and none while it is down", () => {
	const early = fact(0, cartKept, { key: "s-1", items: ["lamp"] });
	const started = fact(0, cartShelf, { where: "memory" });
	const late = fact(0, cartKept, { key: "s-2", items: ["lamp", "kite"] });
	expect(read([early, started, late]).servers).toMatchObject([
		{ name: "web-1", carts: [{ cart: "s-2", items: ["lamp", "kite"] }], lostCarts: [{ cart: "s-1", items: ["lamp"] }] },
	]);
	expect(read([early, started, late], 0).servers).toMatchObject([
		{ carts: [], lostCarts: [{ cart: "s-1" }, { cart: "s-2" }] },
	]);
	expect(read([started]).database).toBeNull();
});

test("in database mode the last write wins and servers hold no carts", () => {
	const storageFacts = [fact(0, cartShelf, { where: "database" }), fact(1, cartShelf, { where: "database" })];
	const latest = [
		fact(0, cartKept, { key: "s-10", items: ["a"] }),
		fact(1, cartKept, { key: "s-10", items: ["a", "b"] }),
		fact(1, cartKept, { key: "s-2", items: [] }),
	] as const;
	const { servers, database } = read([...storageFacts, ...latest]);
	expect(database).toEqual([
		{ cart: "s-2", items: [], eventIndex: latest[2].index },
		{ cart: "s-10", items: ["a", "b"], eventIndex: latest[1].index },
	]);
	expect(servers.map(({ carts, lostCarts }) => [...carts, ...lostCarts])).toEqual([[], []]);
});

test("reads a shopper's items and losses", () => {
	const answer = { key: "s-1", item: "kite", after: 1, items: ["kite"], lost: ["lamp"], by: "web-2" };
	expect(read([fact(2, cartAnswered, answer)]).rows).toMatchObject([
		{ cart: "s-1", items: ["kite"], lost: ["lamp"], servedBy: "web-2" },
	]);
});
