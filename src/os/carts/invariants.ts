/** What a shop promises: an item that a server confirmed stays in the cart. Pure. */
import type { Fact, Invariant, InvariantFold } from "../../core/node-api.ts";
import { isFact } from "../../shared/fact.ts";
import { pluraliseUngrouped } from "../../shared/plural.ts";
import { formatDurationUs } from "../../shared/units.ts";
import { cartAnswered } from "./fact-names.ts";

/**
 * Answers and confirmations are in the order in which the shopper received them. The first `after` items were confirmed
 * before the request, so the answer must contain them. With two tabs it can contain others.
 *
 * Shoppers on a restarted node use the same carts again, but count from 0. A loss that only the full count reveals is
 * reported at the end, so that a violation keeps the time that earlier releases gave it.
 */
function nothingLost(): InvariantFold {
	const confirmed = new Map<string, string[]>();
	/** By cart: the number of items that were confirmed before its node last crashed. */
	const inherited = new Map<string, number>();
	let isAnySeenAgain = false;
	let lossAfterRestart: string | null = null;
	return {
		end: () => lossAfterRestart,
		onNodeEvent({ node, kind }) {
			if (kind !== "crashed") return null;
			for (const [cartKey, items] of confirmed)
				if (cartKey.startsWith(`${node} `)) inherited.set(cartKey, items.length);
			return null;
		},
		undecided: () => (isAnySeenAgain ? null : "no shopper opened a cart a second time"),
		onFact(fact: Fact): string | null {
			if (!isFact(fact, cartAnswered)) return null;
			const { node, atUs } = fact;
			const cartKey = `${node} ${fact.value.key}`;
			if ("gone" in fact.value) {
				confirmed.delete(cartKey);
				inherited.delete(cartKey);
				return null;
			}
			const { key, item, items, after, by } = fact.value;
			const confirmedItems = confirmed.get(cartKey) ?? [];
			isAnySeenAgain ||= after > 0;
			if (item !== null) confirmed.set(cartKey, [...confirmedItems, item]);
			const lossAmongFirst = (count: number): string | null => {
				const lost = confirmedItems.slice(0, count).filter((thing) => !items.includes(thing));
				if (lost.length === 0) return null;
				return `cart ${key} lost ${lost.join(", ")}: ${by} showed ${pluraliseUngrouped(items.length, "item")} at ${formatDurationUs(atUs)}`;
			};
			const inheritedCount = inherited.get(cartKey);
			if (inheritedCount !== undefined) lossAfterRestart ??= lossAmongFirst(inheritedCount + after);
			return lossAmongFirst(after);
		},
	};
}

export const cartInvariants: readonly Invariant[] = [
	{
		name: "carts.nothingLost",
		shows: "Every item that a server confirmed is still in the cart later, whichever server answers.",
		version: 2,
		facts: [cartAnswered],
		start: nothingLost,
	},
];
