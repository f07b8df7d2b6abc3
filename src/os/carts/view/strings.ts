/** UI strings for the shopping cart view. */
import { pluralise } from "../../../shared/plural.ts";
import type { CartRow } from "./model.ts";

export const cartsStrings = {
	title: "Carts",
	description: "Shows where the shop stores each cart, and what each shopper sees in it.",
	noCarts: "No carts yet",
	nothingLost: (carts: number) => `${pluralise(carts, "cart")}, no items lost`,
	lossSummary: (items: number, carts: number) => `${pluralise(items, "item")} lost from ${pluralise(carts, "cart")}`,
	storageTitle: "Where carts are stored",
	storageHint: "cart number, number of items",
	shoppersTitle: "What shoppers see",
	inMemory: "in its memory",
	noCartsOnServer: "no carts",
	stateless: "stores no carts itself",
	database: "Shared database",
	/** A failover may since have lost these writes. */
	written: "Last written to the database",
	primaries: (names: readonly string[]) => `${names.length === 1 ? "primary" : "primaries"}: ${names.join(", ")}`,
	databaseStopped: "The database cannot answer",
	unusable: {
		noLeader: "no leader: no server can use it",
		blocked: "its leader cannot commit",
		noPrimary: "no primary is running",
	},
	usable: (users: number, running: number) => `${users} of ${pluralise(running, "running server")} can use it`,
	cartsLost: (carts: number) => `${pluralise(carts, "cart")} lost`,
	cartChip: (cart: string, items: number) => `${cart}: ${pluralise(items, "item")}`,
	cart: (number: string) => `cart ${number}`,
	itemsServedBy: (server: string) => `in the cart, shown by ${server}`,
	servedBy: (server: string) => `shown by ${server}`,
	lostItems: (items: string) => `lost: ${items}`,
	cellPresent: (item: string) => `${item}, in the cart`,
	cellLost: (item: string) => `${item}, confirmed and then lost`,
	itemListLabel: (cart: string) => `Items in ${cart}`,
	legend: { present: "in the cart", lost: "confirmed and then lost" },
} as const;

/** The labels of nodes on the run screen, and the conclusion for the status sentence. */
export const cartsCaptionStrings = {
	inMemory: (count: number) => `${pluralise(count, "cart")} in memory`,
	stateless: "keeps no carts",
} as const;

type Items = readonly string[];

const listItems = (items: Items): string => (items.length === 0 ? "nothing" : items.join(", "));
const listLacking = (items: Items): string => (items.length === 0 ? "" : `; it lacks ${listItems(items)}`);
const stops = { noLeader: "no leader", blocked: "cannot commit", noPrimary: "no primary" } as const;

export const cartsShelfStrings = {
	carts: { sample: "cart 99: 8 items", noun: ["cart", "carts"] },
	items: { sample: "telescope", noun: ["lost item", "lost items"] },
	/** A failover may since have lost these writes. */
	written: "As last written",
	cart: (number: string, { items, lacking }: { readonly items: Items; readonly lacking: Items }) => ({
		text: `cart ${number}: ${pluralise(items.length, "item")}`,
		legend: lacking.length === 0 ? "shopping cart" : "cart without its old items",
		description: `cart ${number} with ${listItems(items)}${listLacking(lacking)}`,
	}),
	lostCart: (number: string, items: Items) => ({
		text: `cart ${number}: ${items.length} lost`,
		legend: "lost items",
		description: `cart ${number} with ${listItems(items)}, lost in the crash`,
	}),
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
