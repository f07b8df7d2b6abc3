/**
 * View model for shopping carts: what shoppers see and what servers store. In-memory carts are lost on restart. Pure.
 */

import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { selectFacts, type TypedEntry } from "../../../shared/view/members.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { cartAnswered, cartKept, cartShelf } from "../fact-names.ts";

export const cartFacts = [cartAnswered, cartKept, cartShelf];

export interface CartRow {
	/** The node of its shopper. */
	readonly node: number;
	readonly cart: string;
	readonly items: readonly string[];
	/** Items confirmed to the shopper that later disappeared. */
	readonly lost: readonly string[];
	/** The server that answered last. */
	readonly servedBy: string;
	readonly eventIndex: number;
}

export interface StoredCart {
	readonly cart: string;
	readonly items: readonly string[];
	/** Index of the source event. */
	readonly eventIndex: number;
}

/** The carts that one server stores. */
export interface ServerStorage {
	readonly node: number;
	readonly name: string;
	readonly status: ReturnType<ViewProps["statusOf"]>;
	readonly location: "memory" | "database";
	readonly carts: readonly StoredCart[];
	/** Carts lost in a crash or restart. */
	readonly lostCarts: readonly StoredCart[];
}

export interface CartsModel {
	readonly rows: readonly CartRow[];
	readonly servers: readonly ServerStorage[];
	/** Carts in the shared database; null if no server uses it. */
	readonly database: readonly StoredCart[] | null;
}

type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf">;
type StoredEntry = TypedEntry<typeof cartKept>;

export function readCarts(props: ModelInput): CartsModel {
	const { plan, statusOf } = props;
	const storageFacts = selectFacts(props, cartShelf);
	const rows = selectFacts(props, cartAnswered).map(toCartRow).sort(byCart);
	// Only the server that checks a cart out withdraws its fact, so in free play the shoppers' carts decide.
	const openCarts = new Set(rows.map(({ cart }) => cart));
	const isShoppersCart = (cart: string): boolean => plan.nodes.some(({ name }) => cart.startsWith(`${name}-`));
	const stored = selectFacts(props, cartKept).filter(
		({ key }) => plan.freePlay === undefined || openCarts.has(key) || !isShoppersCart(key),
	);
	const servers = storageFacts
		.map((storageFact) =>
			readServerStorage(storageFact, stored, {
				name: plan.nodes[storageFact.node]?.name ?? "",
				status: statusOf(storageFact.node),
			}),
		)
		.sort((a, b) => a.node - b.node);
	return {
		rows,
		servers,
		database: servers.some(({ location }) => location === "database") ? latestCarts(stored) : null,
	};
}

function readServerStorage(
	storageFact: TypedEntry<typeof cartShelf>,
	stored: readonly StoredEntry[],
	{ name, status }: { readonly name: string; readonly status: ServerStorage["status"] },
): ServerStorage {
	const location = storageFact.value.where;
	const storedHere = location === "memory" ? stored.filter(({ node }) => node === storageFact.node) : [];
	const isInMemory = ({ index }: FactEntry): boolean =>
		index > storageFact.index && (status === "up" || status === "paused");
	return {
		node: storageFact.node,
		name,
		status,
		location,
		carts: storedHere.filter(isInMemory).map(toStoredCart).sort(byCart),
		lostCarts: storedHere
			.filter((entry) => !isInMemory(entry))
			.map(toStoredCart)
			.sort(byCart),
	};
}

function toCartRow({ node, key, value, index: eventIndex }: TypedEntry<typeof cartAnswered>): CartRow {
	return { node, cart: key, items: value.items, lost: value.lost, servedBy: value.by, eventIndex };
}

/** The last write of each cart. Relies on entries being oldest first. */
function latestCarts(stored: readonly StoredEntry[]): readonly StoredCart[] {
	return [...new Map(stored.map((entry) => [entry.key, toStoredCart(entry)])).values()].sort(byCart);
}

function toStoredCart({ key, value, index: eventIndex }: StoredEntry): StoredCart {
	return { cart: key, items: value.items, eventIndex };
}

/** Sorts `shoppers-2` before `shoppers-10`. */
function byCart({ cart: a }: { readonly cart: string }, { cart: b }: { readonly cart: string }): number {
	return a.length - b.length || (a < b ? -1 : a > b ? 1 : 0);
}
