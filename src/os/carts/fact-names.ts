/**
 * What shoppers and the web servers of a shop publish. The invariant, the view and lessons read it. `key` is the cart.
 */
import { factName } from "../../shared/fact.ts";

/** A shopper has received an answer. */
export const cartAnswered = factName<{
	readonly key: string;
	/** The added item, or null if the cart was only read. */
	readonly item: string | null;
	/** The items in the answer. */
	readonly items: readonly string[];
	/** Number of items that were confirmed to this shopper before the request: the answer must contain all of them. */
	readonly after: number;
	/** Confirmed items that are missing in the answer. */
	readonly lost: readonly string[];
	/** The server that answered. */
	readonly by: string;
}>("carts.answered");

/** A web server has changed a cart. */
export const cartKept = factName<{ readonly key: string; readonly items: readonly string[] }>("carts.kept");

/** Where a web server stores carts. It publishes this at each start. */
export const cartShelf = factName<{ readonly where: "memory" | "database" }>("carts.shelf");
