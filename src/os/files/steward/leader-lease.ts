/**
 * Decides which steward is active: the one in the store's record. It renews the record each round. If it does not,
 * another steward takes over after some time on its own clock. Clocks can be wrong, and the old steward may not notice.
 * So every write of the active steward requires that the record has not changed, and its orders contain its term.
 *
 * @source Gray and Cheriton, Leases (1989), for the idea; Kleppmann (2016) for the condition that makes wrong clocks
 * harmless
 */
import type { NodeContext, Task } from "../../../core/node-api.ts";
import { formatLogEntry } from "../../../shared/events/recorded-texts.ts";
import type { StoreClient } from "../../database/store-client.ts";
import type { Condition } from "../../store/contract.ts";
import { keys, type LeaderRecord, plain } from "../records.ts";

export class LeaderLease {
	readonly #ctx: NodeContext;
	readonly #store: StoreClient;
	readonly #timeoutUs: number;
	readonly #name: string;
	#lease: { readonly term: number; readonly version: number } | null = null;
	#beats = 0;
	/** Version of the active steward's record, and since when it has not changed. */
	#seenVersion = -1;
	#seenUs = 0;

	constructor(ctx: NodeContext, store: StoreClient, timeoutUs: number) {
		this.#ctx = ctx;
		this.#store = store;
		this.#timeoutUs = timeoutUs;
		this.#name = `${ctx.self.name}#${ctx.incarnation}`;
	}

	/** 0: another steward is active. */
	get term(): number {
		return this.#lease?.term ?? 0;
	}

	/**
	 * True while this steward is active. Without this condition, a steward that was paused and replaced could add a copy
	 * to a record after its successor has had that copy removed.
	 */
	get fence(): Condition {
		return { key: keys.leader, is: "version", version: this.#lease?.version ?? -1 };
	}

	/** Another steward was found in the record. */
	lose(): void {
		if (this.#lease !== null) this.#ctx.log("another steward is now active");
		this.#lease = null;
	}

	/** Renews the record, or takes over if necessary. @returns whether this steward is active */
	*renew(): Task<boolean> {
		if (this.#lease === null) return yield* this.#watch();
		const renewal = yield* this.#store.transact({ when: [this.fence], run: [this.#heartbeatWrite()], otherwise: [] });
		if (renewal.ok && !renewal.value.held) this.lose();
		return renewal.ok && renewal.value.held;
	}

	#heartbeatWrite(): { readonly do: "put"; readonly key: string; readonly value: number } {
		return { do: "put", key: keys.leaderHeartbeat, value: ++this.#beats };
	}

	*#watch(): Task<boolean> {
		const read = yield* this.#store.read([
			{ do: "get", key: keys.leader },
			{ do: "get", key: keys.leaderHeartbeat },
		]);
		if (!read.ok) return false;
		const [[leader], [beat]] = read.value;
		const nowUs = this.#ctx.monoUs();
		if (leader !== undefined && !this.#isOurs(leader.value as LeaderRecord)) {
			if (beat?.version !== this.#seenVersion) {
				this.#seenVersion = beat?.version ?? -1;
				this.#seenUs = nowUs;
			}
			if (nowUs - this.#seenUs < this.#timeoutUs) return false;
		}
		return yield* this.#acquire(leader);
	}

	/** From before a restart of this node: no other node will renew it. */
	#isOurs({ holder }: LeaderRecord): boolean {
		return holder.startsWith(`${this.#ctx.self.name}#`);
	}

	*#acquire(leader: { readonly value: unknown; readonly version: number } | undefined): Task<boolean> {
		const term = leader === undefined ? 1 : (leader.value as LeaderRecord).term + 1;
		const record: LeaderRecord = { holder: this.#name, term };
		// Conditional on the record that it has read. Otherwise two stewards could take over with the same term, and block
		// servers could not tell which orders are valid.
		const taken = yield* this.#store.transact({
			when: [
				leader === undefined
					? { key: keys.leader, is: "absent" }
					: { key: keys.leader, is: "version", version: leader.version },
			],
			run: [{ do: "put", key: keys.leader, value: plain(record) }, this.#heartbeatWrite()],
			otherwise: [],
		});
		if (!taken.ok || !taken.value.held) return false;
		this.#lease = { term, version: taken.value.version };
		this.#ctx.log(formatLogEntry({ code: "stewardActive", term }));
		return true;
	}
}
