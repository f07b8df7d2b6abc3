/**
 * A queue's messages in the database: each has a slot, which is one key. The queue remembers what it last saw in each
 * slot, and every change is a compare-and-set against that. So it learns of a write that timed out or that a failover
 * has lost, and never delivers a message that only its memory has.
 */
import type { NodeContext, Signal, Task } from "../../core/node-api.ts";
import { primaryReads } from "../database/connection.ts";
import { StoreClient } from "../database/store-client.ts";
import type { Versioned } from "../store/contract.ts";
import type { QueueConfig } from "./config.ts";
import type { Delivery } from "./contract.ts";

export type Stored = Omit<Delivery, "slot"> & { readonly isDead: boolean };

export interface Slot {
	readonly index: number;
	stored: Stored | null;
	/** Fires when the change in progress has ended. */
	change: Signal<null> | null;
}

/** `differs`: the database had another value, which the slot now shows. `unknown`: it did not answer. */
export type SwapResult = "done" | "differs" | "unknown";

const triesPerRequest = 3;

const isSame = (a: Stored | null, b: Stored): boolean =>
	a?.id === b.id && a.number === b.number && a.deliveries === b.deliveries && a.isDead === b.isDead;

export class Slots {
	/** Grows up to the capacity. */
	readonly all: Slot[] = [];
	readonly #ctx: NodeContext;
	readonly #capacity: number;
	readonly #store: StoreClient;
	readonly #prefix: string;

	constructor(ctx: NodeContext, { capacity, timeoutUs }: QueueConfig) {
		const tryTimeoutUs = Math.ceil(timeoutUs / triesPerRequest);
		this.#ctx = ctx;
		this.#capacity = capacity;
		this.#store = new StoreClient(ctx, { tryTimeoutUs, patienceUs: timeoutUs, database: primaryReads });
		this.#prefix = `${ctx.self.name} slot `;
	}

	#at(index: number): Slot {
		while (this.all.length <= index) this.all.push({ index: this.all.length, stored: null, change: null });
		return this.all[index] as Slot;
	}

	findFree(): Slot | undefined {
		const free = this.all.find(({ stored, change }) => stored === null && change === null);
		return free ?? (this.all.length < this.#capacity ? this.#at(this.all.length) : undefined);
	}

	/** Reads all slots, however long that takes. A database with several shards refuses ranges. */
	*load(): Task {
		for (;;) {
			const range = yield* this.#store.range(this.#prefix, `${this.#prefix}~`, this.#capacity);
			if (range.ok) return this.#adopt(range.value);
			if (range.error === "refused") break;
		}
		const loads = Array.from({ length: this.#capacity }, (_, index) => {
			const loaded = this.#ctx.signal<null>();
			this.#ctx.spawn(this.#loadSlot(index, loaded));
			return loaded;
		});
		for (const loaded of loads) yield* loaded.wait();
	}

	*#loadSlot(index: number, loaded: Signal<null>): Task {
		while (!loaded.fired) {
			const result = yield* this.#store.get(`${this.#prefix}${index}`);
			if (!result.ok) continue;
			this.#adopt(result.value === null ? [] : [result.value]);
			loaded.fire(null);
		}
	}

	#adopt(found: readonly Versioned[]): void {
		for (const { key, value } of found) this.#at(Number(key.slice(this.#prefix.length))).stored = value as Stored;
	}

	/** Replaces the slot's value, or deletes it. No other change of the slot may be in progress. */
	*swap(slot: Slot, next: Stored | null): Task<SwapResult> {
		const key = `${this.#prefix}${slot.index}`;
		const change = this.#ctx.signal<null>();
		slot.change = change;
		const result = yield* this.#store.transact({
			when: [slot.stored === null ? { key, is: "absent" } : { key, is: "value", value: slot.stored }],
			run: [next === null ? { do: "delete", key } : { do: "put", key, value: next }],
			otherwise: [{ do: "get", key }],
		});
		slot.change = null;
		change.fire(null);
		if (!result.ok) return "unknown";
		const { held, results } = result.value;
		slot.stored = held ? next : ((results[0]?.[0]?.value ?? null) as Stored | null);
		// An earlier attempt at the same change can have timed out.
		return held || (next !== null && isSame(slot.stored, next)) ? "done" : "differs";
	}
}
