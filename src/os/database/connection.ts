/**
 * A client's connection to the database. It sends each request to the shard of its key, and learns of a new shard map
 * from the server that refuses the old one.
 *
 * @source Terry and others, Session Guarantees for Weakly Consistent Replicated Data (PDIS 1994)
 */
import type { NodeContext, Task } from "../../core/node-api.ts";
import { required } from "../../shared/errors.ts";
import { KeyPlacement } from "../../shared/hashing/key-placement.ts";
import {
	backOff,
	type Connection,
	failed,
	LeaderSearch,
	type Ran,
	Sequences,
	type StoreResult,
	type TryOptions,
	timedOut,
} from "../store/connection.ts";
import type { ReadOperation, StoreReply, Transaction } from "../store/contract.ts";
import { Layout } from "./config.ts";
import { comparePositions, origin, type Position, type ShardMap, writeAcknowledged } from "./fact-names.ts";
import {
	mapMessage,
	type ReadReply,
	type ReadRequest,
	readMessage,
	type WriteReply,
	type WriteRequest,
	writeMessage,
} from "./protocol.ts";
import { keysOf } from "./shard-state.ts";
import { SilentReplicas } from "./silent-replicas.ts";

export interface DatabaseReads {
	readonly readFrom: "primary" | "replica";
	/** The replica to prefer, for the keys of its shard. */
	readonly replica?: string | undefined;
	readonly readOwnWrites: boolean;
	readonly monotonicReads: boolean;
}

export const primaryReads: DatabaseReads = { readFrom: "primary", readOwnWrites: false, monotonicReads: false };

interface Route {
	readonly shard: string;
	readonly search: LeaderSearch;
	/** Reads must see the shard's log at least up to here. */
	seen: Position;
}

/** Tells the connections of one node apart. */
const connectionIdsMax = 0x7fff_ffff;
/** A client with few tries looks for a newer map when no shard has answered it for this long. */
const mapDoubtUs = 3_000_000;

export class DatabaseConnection implements Connection {
	readonly #ctx: NodeContext;
	readonly #layout: Layout;
	readonly #reads: DatabaseReads;
	readonly #tryTimeoutUs: number;
	readonly #remembersFailures: boolean;
	readonly #silentReplicas: SilentReplicas;
	readonly #client: string;
	readonly #sequences = new Sequences();
	readonly #routes: ReadonlyMap<string, Route>;
	#map: ShardMap;
	#placement: KeyPlacement;
	/** When a request first ran out of time, since a shard last answered one. */
	#unservedSinceUs: number | null = null;

	constructor(ctx: NodeContext, tries: TryOptions, reads = primaryReads) {
		const layout = new Layout(ctx);
		this.#ctx = ctx;
		this.#layout = layout;
		this.#reads = reads;
		this.#tryTimeoutUs = tries.tryTimeoutUs;
		this.#remembersFailures = tries.remembersFailures === true;
		this.#silentReplicas = new SilentReplicas(ctx, tries.tryTimeoutUs);
		this.#client = `${ctx.self.name}.${ctx.incarnation}.${ctx.random.below(connectionIdsMax)}`;
		this.#map = layout.firstMap;
		this.#placement = new KeyPlacement(this.#map.shards, layout.rule);
		const routes = layout.shards.map((shard): Route => {
			const servers = { servers: layout.serversOf(shard), first: layout.firstPrimaryOf(shard) };
			return { shard, search: new LeaderSearch(ctx, { ...servers, ...tries, forwards: false }), seen: origin };
		});
		this.#routes = new Map(routes.map((route) => [route.shard, route]));
	}

	#routeOf(transaction: Transaction): Route {
		return required(this.#routes.get(this.#placement.shardOf(keysOf(transaction)[0] ?? "")), "the route of a shard");
	}

	*read(operations: readonly ReadOperation[], deadlineUs: number): Task<StoreReply | null> {
		const transaction = { when: [], run: operations, otherwise: [] };
		while (this.#ctx.monoUs() < deadlineUs) {
			const route = this.#routeOf(transaction);
			const request: ReadRequest = {
				operations,
				mapVersion: this.#map.version,
				isForReplica: false,
				after: route.seen,
			};
			const reply =
				(yield* this.#readReplica(route, request, deadlineUs)) ??
				(yield* this.#ask<ReadReply>(route, readMessage, request, deadlineUs));
			if (reply?.kind === "read" && this.#reads.monotonicReads) this.#note(route, reply.at);
			if (reply?.kind === "read" || reply?.kind === "refused") return reply;
		}
		return null;
	}

	/** @returns null if the primary must be asked instead */
	*#readReplica({ shard, search }: Route, request: ReadRequest, deadlineUs: number): Task<ReadReply | null> {
		const { readFrom, replica: preferred } = this.#reads;
		const servers = this.#layout.serversOf(shard);
		if (readFrom === "primary" || servers.length === 1) return null;
		const candidates = servers.filter((name) => name !== search.server && !this.#silentReplicas.has(name));
		if (candidates.length === 0) return null;
		const replica = servers.find((name) => name === preferred) ?? this.#ctx.random.pick(candidates);
		const timeoutUs = Math.min(this.#tryTimeoutUs, deadlineUs - this.#ctx.monoUs());
		const result = yield* this.#ctx.call<ReadReply>(
			replica,
			readMessage,
			{ ...request, isForReplica: true },
			{ timeoutUs },
		);
		if (!result.ok && this.#remembersFailures) this.#silentReplicas.add(replica, request.mapVersion);
		return result.ok && result.body.kind === "read" ? result.body : null;
	}

	*transact(transaction: Transaction, deadlineUs: number): Task<StoreResult<Ran>> {
		const { sequence, answered } = this.#sequences.begin();
		let result: StoreResult<Ran> | null = null;
		while (result === null && this.#ctx.monoUs() < deadlineUs) {
			const route = this.#routeOf(transaction);
			const request: WriteRequest = {
				client: this.#client,
				sequence,
				answered,
				transaction,
				mapVersion: this.#map.version,
			};
			const reply = yield* this.#ask<WriteReply>(route, writeMessage, request, deadlineUs);
			if (reply?.kind === "written") result = this.#accept(route, reply, transaction);
			else if (reply?.kind === "refused") result = failed("refused", reply.why);
		}
		this.#sequences.end(sequence);
		return result ?? timedOut;
	}

	#accept(route: Route, { answer, at }: Extract<WriteReply, { kind: "written" }>, sent: Transaction): StoreResult<Ran> {
		const { result, shard, entry } = answer;
		if (result.kind === "full") return failed("full", "the database is full");
		if (this.#reads.readOwnWrites) this.#note(route, at);
		const operations = result.held ? sent.run : sent.otherwise;
		const change = operations.find((operation) => operation.do === "put" || operation.do === "delete");
		if (change !== undefined)
			this.#ctx.fact(writeAcknowledged, { ...entry, key: `${shard} ${entry.epoch}`, shard, about: change.key });
		return { ok: true, value: result };
	}

	#note(route: Route, at: Position): void {
		if (comparePositions(at, route.seen) > 0) route.seen = at;
	}

	/** Asks the shard's primary. If the shard does not serve the key, it takes over a newer map or waits for the key. */
	*#ask<Reply extends ReadReply | WriteReply>(
		route: Route,
		name: string,
		request: ReadRequest | WriteRequest,
		deadlineUs: number,
	): Task<Reply | null> {
		const hasNewMap = (): Task<boolean> => this.#lookForMap(route, request.mapVersion, deadlineUs);
		const { reply } = yield* route.search.ask<Reply>(name, request, deadlineUs, hasNewMap);
		if (reply !== null) this.#unservedSinceUs = null;
		else if (this.#remembersFailures) this.#rememberFailure(route);
		if (reply?.kind !== "moved") return reply;
		this.#adopt(reply.map);
		if (this.#map.version === request.mapVersion) yield* backOff(this.#ctx);
		return null;
	}

	#rememberFailure(route: Route): void {
		const { failedLeader } = route.search;
		if (failedLeader !== null && this.#reads.readFrom === "replica")
			this.#silentReplicas.add(failedLeader, this.#map.version);
		this.#doubtMap(route);
	}

	/** A request with few tries has no time to look for a map, so this happens beside the requests. */
	#doubtMap(silent: Route): void {
		const nowUs = this.#ctx.monoUs();
		this.#unservedSinceUs ??= nowUs;
		if (!this.#layout.isSharded || nowUs - this.#unservedSinceUs < mapDoubtUs) return;
		this.#unservedSinceUs = nowUs;
		this.#ctx.spawn(this.#askAllForMap(silent));
	}

	*#askAllForMap(silent: Route): Task {
		const others = this.#layout.shards.filter((shard) => shard !== silent.shard);
		for (const server of others.flatMap((shard) => this.#layout.serversOf(shard))) {
			const answer = yield* this.#ctx.call<ShardMap>(server, mapMessage, null, { timeoutUs: this.#tryTimeoutUs });
			if (answer.ok) return this.#adopt(answer.body);
		}
	}

	/** A silent shard may have been removed and switched off. @returns whether there is a newer map than `version` */
	*#lookForMap(silent: Route, version: number, deadlineUs: number): Task<boolean> {
		const others = [...this.#routes.values()].filter((route) => route !== silent);
		const timeoutUs = Math.min(this.#tryTimeoutUs, deadlineUs - this.#ctx.monoUs());
		if (this.#map.version === version && others.length > 0 && timeoutUs > 0) {
			const { server } = this.#ctx.random.pick(others).search;
			const answer = yield* this.#ctx.call<ShardMap>(server, mapMessage, null, { timeoutUs });
			if (answer.ok) this.#adopt(answer.body);
		}
		return this.#map.version > version;
	}

	#adopt(map: ShardMap): void {
		if (map.version <= this.#map.version) return;
		this.#map = map;
		this.#placement = new KeyPlacement(map.shards, this.#layout.rule);
	}
}
