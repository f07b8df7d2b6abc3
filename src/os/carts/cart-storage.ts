/**
 * Stores carts, in the memory of one web server or in the shared database. Carts in memory are visible to this server
 * only and are lost in a crash. Carts in the database are visible to all servers.
 *
 * With the database, a server reads a cart, changes it and writes it back. Another server can do the same at the same
 * time: `compare-and-set` detects this and starts again, `last-writer-wins` overwrites the other change.
 */
import type { NodeContext, PlainValue, Task } from "../../core/node-api.ts";
import { StoreClient, type StoreResult } from "../database/store-client.ts";
import type { Condition, Versioned } from "../store/contract.ts";
import { isTexts, itemsMax } from "./contract.ts";

export type Change = (items: readonly string[]) => readonly string[];

export type CartResult =
	| { readonly ok: true; readonly items: readonly string[] }
	/** `unavailable`: it may or may not have been done. `full`: nothing was changed. */
	| { readonly ok: false; readonly error: "unavailable" | "full" };

export interface CartStorage {
	readonly where: "memory" | "database";
	/** Changes a cart, or only reads it when the change gives back what it got. */
	change(cart: string, change: Change): Task<CartResult>;
	delete(cart: string): Task<CartResult>;
}

const unavailable: CartResult = { ok: false, error: "unavailable" };
const full: CartResult = { ok: false, error: "full" };
const noItems: readonly string[] = [];

export class MemoryCarts implements CartStorage {
	readonly where = "memory";
	readonly #carts = new Map<string, readonly string[]>();
	readonly #cartsMax: number;

	constructor(cartsMax: number) {
		this.#cartsMax = cartsMax;
	}

	get size(): number {
		return this.#carts.size;
	}

	// biome-ignore lint/correctness/useYield: memory needs no waiting, unlike the database
	*change(cart: string, change: Change): Task<CartResult> {
		const before = this.#carts.get(cart) ?? noItems;
		const items = change(before);
		if (items !== before) {
			const isNew = !this.#carts.has(cart);
			if (items.length > itemsMax || (isNew && this.#carts.size >= this.#cartsMax)) return full;
			this.#carts.set(cart, items);
		}
		return { ok: true, items };
	}

	// biome-ignore lint/correctness/useYield: memory needs no waiting, unlike the database
	*delete(cart: string): Task<CartResult> {
		this.#carts.delete(cart);
		return { ok: true, items: noItems };
	}
}

export interface DatabaseCartsOptions {
	readonly write: "compare-and-set" | "last-writer-wins";
	/** How long to wait for the database, for each request. */
	readonly patienceUs: number;
}

export const cartKeyOf = (cart: string): string => `cart/${cart}`;
/** Maximum number of repetitions after conflicts. */
const roundsMax = 30;

export class DatabaseCarts implements CartStorage {
	readonly where = "database";
	readonly #store: StoreClient;
	readonly #write: DatabaseCartsOptions["write"];
	/** Changes that were repeated because of a conflict. */
	collisions = 0;

	constructor(ctx: NodeContext, { write, patienceUs }: DatabaseCartsOptions) {
		this.#store = new StoreClient(ctx, { patienceUs });
		this.#write = write;
	}

	*change(cart: string, change: Change): Task<CartResult> {
		const key = cartKeyOf(cart);
		for (let round = 0; round < roundsMax; round++) {
			const found = yield* this.#store.get(key);
			if (!found.ok) return refusal(found);
			const before = itemsOf(found.value);
			const items = change(before);
			if (items === before) return { ok: true, items };
			if (items.length > itemsMax) return full;
			const written = yield* this.#writeBack(key, found.value, { items });
			if (!written.ok) return refusal(written);
			if (written.value) return { ok: true, items };
			this.collisions++;
		}
		return unavailable;
	}

	*delete(cart: string): Task<CartResult> {
		const deleted = yield* this.#store.delete(cartKeyOf(cart));
		return deleted.ok ? { ok: true, items: noItems } : refusal(deleted);
	}

	/** @returns whether it was written; with last-writer-wins, always */
	*#writeBack(key: string, found: Versioned | null, value: PlainValue): Task<StoreResult<boolean>> {
		if (this.#write === "compare-and-set") {
			const unchanged: Condition =
				found === null ? { key, is: "absent" } : { key, is: "version", version: found.version };
			return yield* this.#store.compareAndSet(unchanged, value);
		}
		const put = yield* this.#store.put(key, value);
		return put.ok ? { ok: true, value: true } : put;
	}
}

function refusal({ error }: Extract<StoreResult<unknown>, { ok: false }>): CartResult {
	return error === "full" ? full : unavailable;
}

function itemsOf(found: Versioned | null): readonly string[] {
	const items = (found?.value as { readonly items?: PlainValue } | undefined)?.items;
	return isTexts(items) ? items : noItems;
}
