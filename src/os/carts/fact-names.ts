/**
 * What shoppers and the web servers of a shop publish. The invariant, the view and lessons read it. `key` is the cart.
 */
import { is } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/** The cart was checked out, and its name is not in use any more. */
const checkedOut = { key: is.string, gone: is.literal(true) };

const answer = {
	key: is.string,
	/** The added item, or null if the cart was only read. */
	item: is.nullable(is.string),
	/** The items in the answer. */
	items: is.list(is.string),
	/** Number of items that were confirmed to this shopper before the request: the answer must contain all of them. */
	after: is.number,
	/** Confirmed items that are missing in the answer. */
	lost: is.list(is.string),
	/** The server that answered. */
	by: is.string,
};

/** A shopper has received an answer. */
export const cartAnswered = factName("carts.answered", is.union(answer, checkedOut));

/** A web server has changed a cart. */
export const cartKept = factName("carts.kept", is.union({ key: is.string, items: is.list(is.string) }, checkedOut));

/** Where a web server stores carts. It publishes this at each start. */
export const cartShelf = factName("carts.shelf", { where: is.literal("memory", "database") });

/** The default of the setting `shoppers`, for which the drawing reserves room. */
export const shoppersDefault = 12;
