/** UI strings for the carts lesson drawing. */
import { plural } from "../../strings/words.ts";

export const lessonCartsStrings = {
	label: "The servers of the shop and the carts of its customers",
	carts: "Carts",
	cart: (number: string) => `Cart ${number}`,
	itemSummary: (items: number, lost: number) => `${plural(items, "item")}${lost === 0 ? "" : `, ${lost} lost`}`,
	lostInCrash: "lost in the crash",
	noCarts: "no carts",
	database: "Database",
	lost: (items: number, customers: number) => `${plural(customers, "customer")} lost ${plural(items, "item")}`,
	nothingLost: "No item is lost",
	item: "item",
	lostItem: "lost item",
} as const;
