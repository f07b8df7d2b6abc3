import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/drawing/fact-table.ts";
import { labPlan, runPlan } from "../../../../test/support/runs/lab-run.ts";
import { type FactEntry, LatestFacts } from "../../../shared/projection/latest-facts.ts";
import { captionCart, cartFacts } from "./lesson-captions.ts";

test("each replica of a cart shows how many of all items it has", () => {
	const propsFor = factTableBuilder({ a: ["quorum-store"], b: ["quorum-store"] });
	const holds = (node: string, ...items: readonly string[]) =>
		[
			node,
			"quorum.holds",
			{ key: "cart-1", versions: [{ by: "ann", stampUs: 0, items: [...items], vector: { ann: items.length } }] },
		] as const;
	expect([...captionCart(propsFor([holds("a", "book", "pen"), holds("b", "book")])).byNode.values()]).toEqual([
		{ text: "has 2 items", tone: "good" },
		{ text: "has 1 of 2 items", tone: "bad" },
	]);
});

/** Ann's caption after a run without faults, if these nodes then go down. */
function captionOfAnn(read: string, untilUs: number, down: readonly string[]): string | undefined {
	const plan = labPlan("leaderless", { variant: "one-cart", parameters: { read, write: "2" } });
	const latestFacts = new LatestFacts();
	runPlan(plan, 1, { untilUs, observers: [latestFacts] });
	const { byNode } = captionCart({
		plan,
		atUs: untilUs,
		facts: latestFacts.entries(new Set(cartFacts.map((name) => plan.names.indexOf(name))), 4_000),
		statusOf: (node) => (down.includes(plan.nodes[node]?.name ?? "") ? "down" : "up"),
		nameOf: ({ name }: FactEntry) => plan.names[name] ?? "",
	});
	return byNode.get(plan.nodes.findIndex(({ name }) => name === "ann"))?.text;
}

test("a shopper's caption follows the lab's quorums and the replicas that are left", () => {
	expect(captionOfAnn("2", 3_000_000, ["store-2"])).toMatch(/^last saw \d+ items?$/);
	expect(captionOfAnn("2", 3_000_000, ["store-2", "store-4"])).toBe("reaches 1 replica");
	expect(captionOfAnn("1", 3_000_000, ["store-2", "store-4"])).toMatch(/cannot add$/);
});

test("a shopper is captioned as finished once the lab's shopping time is over", () => {
	expect(captionOfAnn("2", 35_000_000, [])).toBe("finished shopping");
});
