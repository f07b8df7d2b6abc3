import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/fact-table.ts";
import type { Captions } from "../view.ts";
import { quorumStoreCaptions } from "./captions.ts";

const textsOf = ({ byNode }: Captions): readonly string[] =>
	[...byNode.values()].map(({ text, tone }) => `${text} ${tone}`);

test("each replica of a cart shows its item count and missing items", () => {
	const propsFor = factTableBuilder({ a: ["quorum-store"], b: ["quorum-store"] });
	const holds = (node: string, ...items: readonly string[]) =>
		[
			node,
			"quorum.holds",
			{ key: "cart-1", versions: [{ by: "ann", stampUs: 0, items: [...items], vector: { ann: items.length } }] },
		] as const;
	expect(textsOf(quorumStoreCaptions.read(propsFor([holds("a", "book", "pen"), holds("b", "book")])))).toEqual([
		"2 items good",
		"1 item, 1 missing bad",
	]);
});
