/** UI strings for the shopping cart view. */
import { plural } from "../../strings/words.ts";

export const cartsStrings = {
	title: "Carts",
	description: "Shows where the shop stores each cart, and what each shopper sees in it.",
	noCarts: "No carts yet",
	nothingLost: (carts: number) => `${plural(carts, "cart")}, no items lost`,
	lossSummary: (items: number, carts: number) => `${plural(items, "item")} lost from ${plural(carts, "cart")}`,
	storageTitle: "Where carts are stored",
	storageHint: "cart number, number of items",
	shoppersTitle: "What shoppers see",
	inMemory: "in its memory",
	noCartsOnServer: "no carts",
	stateless: "stores no carts itself",
	database: "Shared database",
	databaseNote: "every server can use it",
	cartsLost: (carts: number) => `${plural(carts, "cart")} lost`,
	cartChip: (cart: string, items: number) => `${cart}: ${plural(items, "item")}`,
	cart: (number: string) => `cart ${number}`,
	itemsServedBy: (server: string) => `in the cart, shown by ${server}`,
	servedBy: (server: string) => `shown by ${server}`,
	lostItems: (items: string) => `lost: ${items}`,
	cellPresent: (item: string) => `${item}, in the cart`,
	cellLost: (item: string) => `${item}, confirmed and then lost`,
	itemListLabel: (cart: string) => `Items in ${cart}`,
	legend: { present: "in the cart", lost: "confirmed and then lost" },
} as const;
