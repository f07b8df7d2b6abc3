/** View model for shopping carts: what shoppers see and what servers store. In-memory carts are lost on restart. Pure. */
import { cartAnswered, cartKept, cartShelf } from "../../../os/carts/fact-names.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { entriesOf } from "../parts/members.ts";
import { type TypedEntry, textIn, textsIn } from "../parts/values.ts";
import type { ViewProps } from "../view.ts";

export const cartFacts = [cartAnswered, cartKept, cartShelf];

export interface CartRow {
	readonly cart: string;
	readonly items: readonly string[];
	/** Items confirmed to the shopper that later disappeared. */
	readonly lost: readonly string[];
	/** The server that answered last. */
	readonly by: string;
	readonly index: number;
}

export interface StoredCart {
	readonly cart: string;
	readonly itemCount: number;
	/** Index of the source event. */
	readonly index: number;
}

/** The carts that one server stores. */
export interface Shelf {
	readonly node: number;
	readonly name: string;
	readonly status: ReturnType<ViewProps["statusOf"]>;
	readonly where: "memory" | "database";
	/** Index of the event that published `location`. */
	readonly index: number;
	readonly carts: readonly StoredCart[];
	/** Carts lost in a crash or restart. */
	readonly gone: readonly StoredCart[];
}

export interface CartsModel {
	readonly rows: readonly CartRow[];
	readonly servers: readonly Shelf[];
	/** Carts in the shared database; null if no server uses it. */
	readonly database: readonly StoredCart[] | null;
}

type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf">;
type StoredEntry = TypedEntry<typeof cartKept>;

export function readCarts(props: ModelInput): CartsModel {
	const { plan, statusOf } = props;
	const storageFacts = entriesOf(props, cartShelf);
	const stored = entriesOf(props, cartKept);
	const servers = storageFacts
		.map((storageFact) => readServerStorage(storageFact, stored, { name: plan.nodes[storageFact.node]?.name ?? "", status: statusOf(storageFact.node) }))
		.sort((a, b) => a.node - b.node);
	return {
		rows: readCartRows(entriesOf(props, cartAnswered)),
		servers,
		database: servers.some(({ where }) => where === "database") ? latestCarts(stored) : null,
	};
}

function readServerStorage(
	storageFact: TypedEntry<typeof cartShelf>,
	stored: readonly StoredEntry[],
	{ name, status }: { readonly name: string; readonly status: Shelf["status"] },
): Shelf {
	const where = textIn(storageFact.value, "where") === "memory" ? "memory" : "database";
	const storedHere = where === "memory" ? stored.filter(({ node }) => node === storageFact.node) : [];
	const isInMemory = ({ index }: FactEntry): boolean => index > storageFact.index && (status === "up" || status === "paused");
	return {
		node: storageFact.node,
		name,
		status,
		where,
		index: storageFact.index,
		carts: storedHere.filter(isInMemory).map(toStoredCart).sort(byCart),
		gone: storedHere
			.filter((entry) => !isInMemory(entry))
			.map(toStoredCart)
			.sort(byCart),
	};
}

function readCartRows(answered: readonly TypedEntry<typeof cartAnswered>[]): readonly CartRow[] {
	return answered
		.map(({ key, value, index }): CartRow => ({ cart: key, items: textsIn(value, "items"), lost: textsIn(value, "lost"), by: textIn(value, "by"), index }))
		.sort(byCart);
}

/** The last write of each cart. Relies on entries being oldest first. */
function latestCarts(stored: readonly StoredEntry[]): readonly StoredCart[] {
	return [...new Map(stored.map((entry) => [entry.key, toStoredCart(entry)])).values()].sort(byCart);
}

function toStoredCart({ key, value, index }: StoredEntry): StoredCart {
	return { cart: key, itemCount: textsIn(value, "items").length, index };
}

/** Sorts `shoppers-2` before `shoppers-10`. */
function byCart({ cart: a }: { readonly cart: string }, { cart: b }: { readonly cart: string }): number {
	return a.length - b.length || (a < b ? -1 : a > b ? 1 : 0);
}
