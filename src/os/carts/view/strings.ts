/** UI strings for the shopping cart view. */
import { pluralise } from "../../../shared/plural.ts";
import type { CartRow } from "./model.ts";

/** The labels of nodes on the run screen, and the conclusion for the status sentence. */
export const cartsCaptionStrings = {
	inMemory: (count: number) => `${pluralise(count, "cart")} in memory`,
	stateless: "keeps no carts",
} as const;

type Items = readonly string[];

const listItems = (items: Items): string => (items.length === 0 ? "nothing" : items.join(", "));
const listLacking = (items: Items): string => (items.length === 0 ? "" : `; it lacks ${listItems(items)}`);
/** A shopper goes on adding items, so the count alone would not show a loss. */
const countItems = (items: Items, lacking: Items): string =>
	lacking.length === 0 ? pluralise(items.length, "item") : `${items.length} of ${items.length + lacking.length}`;
const stops = {
	noMajority: "no majority",
	noLeader: "no leader",
	blocked: "cannot commit",
	noPrimary: "no primary",
} as const;

export const cartsShelfStrings = {
	carts: { sample: "cart 99: 8 items", noun: ["cart", "carts"] },
	items: { title: "Lost from carts", sample: "telescope", noun: ["lost item", "lost items"] },
	/** A failover may since have lost these writes. */
	written: "As last written",
	cart: (number: string, { items, lacking }: { readonly items: Items; readonly lacking: Items }) => ({
		text: `cart ${number}: ${countItems(items, lacking)}`,
		legend: lacking.length === 0 ? "shopping cart" : "incomplete cart",
		description: `cart ${number} with ${listItems(items)}${listLacking(lacking)}`,
	}),
	lostCart: (number: string, items: Items) => ({
		text: `cart ${number}: ${items.length} lost`,
		legend: "lost items",
		description: `cart ${number} with ${listItems(items)}, lost in the crash`,
	}),
	revealedBy: (number: string) => `The event below is about cart ${number}, which this server also lost.`,
	missed: (item: string, number: string) => ({
		text: item,
		legend: "lost items",
		description: `${item}, confirmed and then missing from cart ${number}`,
	}),
	outOfReach: "out of reach",
	stopped: (reason: keyof typeof stops) => [`stopped: ${stops[reason]}`, stops[reason]],
	cutOff: (count: number) => [`${pluralise(count, "server")} cannot reach it`, `${count} cut off`],
	answer: (number: string, { items, lost, servedBy }: CartRow) => ({
		label: `Cart ${number}`,
		text: `${servedBy} showed ${listItems(items)}${listLacking(lost)}`,
	}),
} as const;
