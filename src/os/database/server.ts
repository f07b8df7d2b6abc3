/**
 * A server of the database. Its view makes it the primary of its shard or a replica, and it answers clients and the
 * monitor accordingly. A primary applies a write at once, and its reply waits for the replicas that the settings demand.
 */
import type { Inspection, Message, NodeContext, PlainValue, Service, Task } from "../../core/node-api.ts";
import { encode } from "../../shared/codec.ts";
import { required } from "../../shared/errors.ts";
import type { Transaction } from "../store/contract.ts";
import { readRequestError, runRequestError } from "../store/validate.ts";
import { Layout, type ServerConfig } from "./config.ts";
import { comparePositions, keysHeld, listedKeysMax, logChanged, roleChanged, type View } from "./fact-names.ts";
import { KeyMoves } from "./key-moves.ts";
import { LocalCopy } from "./local-copy.ts";
import { type Host, Primary } from "./primary.ts";
import {
	type Ack,
	type Append,
	ackMessage,
	appendMessage,
	batchBytesMax,
	type CopyPart,
	copyMessage,
	isNewerView,
	mapMessage,
	type Probe,
	type Pull,
	type PullReply,
	probeMessage,
	pullMessage,
	type ReadReply,
	type ReadRequest,
	type Refusal,
	readMessage,
	type Status,
	type WriteReply,
	type WriteRequest,
	writeMessage,
} from "./protocol.ts";
import { Replica } from "./replica.ts";
import { keysOf } from "./shard-state.ts";

/** A client's request, on the server. */
export const serveSpan = "db.serve";

export class Server implements Host {
	readonly ctx: NodeContext;
	readonly config: ServerConfig;
	readonly layout: Layout;
	readonly copy: LocalCopy;
	readonly #replica: Replica;
	#leading: { readonly primary: Primary; readonly moves: KeyMoves } | null = null;
	#isLoaded = false;
	#loadedLength = 0;

	constructor(ctx: NodeContext, config: ServerConfig) {
		this.ctx = ctx;
		this.config = config;
		this.layout = new Layout(ctx);
		this.copy = new LocalCopy(ctx, config.shard, this.layout);
		this.#replica = new Replica(this);
	}

	service(): Service {
		const handlers = {
			[writeMessage]: (message: Message<WriteRequest>) => this.#serve(message, () => this.#write(message.body)),
			[readMessage]: (message: Message<ReadRequest>) => this.#serve(message, () => this.#read(message.body)),
			[mapMessage]: (message: Message) => this.ctx.reply(message, this.copy.log.state.map),
			[pullMessage]: (message: Message<Pull>) => this.#answer(message, this.#pull(message.body)),
			[copyMessage]: (message: Message<CopyPart>) => this.#answer(message, this.#replica.onCopyPart(message.body)),
			[appendMessage]: (message: Message<Append>) => this.#replica.onAppend(message),
			[ackMessage]: (message: Message<Ack>) => this.#onAck(message),
			[probeMessage]: (message: Message<Probe>) => this.ctx.reply(message, this.#probe(message.body)),
		};
		// Nothing is answered before the journal has been read.
		const guarded = Object.entries(handlers).map(([name, handle]) => [
			name,
			(message: Message<never>) => (this.#isLoaded ? handle(message) : undefined),
		]);
		return { boot: () => this.#boot(), on: Object.fromEntries(guarded), inspect: () => this.#inspect() };
	}

	/** Whether reads must not see entries that too few replicas have. */
	get #hidesUncommitted(): boolean {
		return this.config.confirmReads && this.config.acknowledge !== "primary";
	}

	*#boot(): Task {
		const { copy } = this;
		yield* copy.load();
		this.#isLoaded = true;
		this.#loadedLength = copy.log.last.index;
		if (copy.isBlank && this.layout.serversOf(this.config.shard).length === 1) copy.startOver();
		if (!this.#hidesUncommitted) copy.log.applyUpTo(copy.log.last.index);
		this.#takeRole();
	}

	adopt(view: View): void {
		const { copy } = this;
		const known = copy.view;
		if (!isNewerView(view, known)) return;
		copy.setView(view);
		// The monitor has seen this server's empty log in this epoch, and has chosen it nevertheless.
		if (copy.isBlank && view.primary === this.ctx.self.name && known.primary === null && known.epoch === view.epoch)
			copy.markWhole();
		if (view.epoch !== known.epoch || view.primary !== known.primary) this.#stepDown();
		this.#takeRole();
	}

	#stepDown(): void {
		if (this.#leading === null) return;
		const { primary } = this.#leading;
		this.#leading = null;
		primary.stop();
		if (this.#hidesUncommitted) this.copy.log.rewind(primary.committed);
	}

	/** A blank primary would make its replicas drop everything. */
	#takeRole(): void {
		if (this.#leading === null && this.copy.view.primary === this.ctx.self.name && !this.copy.isBlank) {
			const primary = new Primary(this);
			this.#leading = { primary, moves: new KeyMoves(this, primary) };
			primary.start();
			this.#leading.moves.resume();
		}
		this.#leading?.primary.advance();
		this.settle();
	}

	settle(): void {
		const { config, copy } = this;
		const { log, view, isBlank } = copy;
		const primary = this.#leading?.primary;
		log.trim(Math.min(log.last.index - config.logKept, primary?.trimLimit ?? log.applied));
		const role = primary === undefined ? "replica" : "primary";
		const { history, start, applied, state } = log;
		// The log comes first, so that a reader of the role knows with which log a primary begins.
		copy.publish(logChanged, { history, start, applied, committed: primary?.committed ?? 0 });
		copy.publish(roleChanged, {
			...view,
			shard: config.shard,
			role,
			isRefusing: primary?.isRefusing ?? false,
			isBlank,
		});
		// Until a restarted replica has applied its log again, its earlier fact tells better which keys its disk has.
		if (!this.layout.isSharded || applied < Math.min(this.#loadedLength, log.last.index)) return;
		copy.publish(keysHeld, {
			key: `${history[0]?.epoch ?? 0}`,
			keys: state.data.keys.slice(0, listedKeysMax),
			count: state.data.size,
			map: state.map,
			awaited: [...state.awaited.keys()],
		});
	}

	#onAck({ from, body }: Message<Ack>): void {
		this.adopt(body.view);
		this.#leading?.primary.onAck(from, body);
	}

	#probe({ view, map }: Probe): Status {
		this.adopt(view);
		this.#leading?.moves.adopt(map);
		const { log, isBlank } = this.copy;
		return {
			view: this.copy.view,
			map: log.state.map,
			isPrimary: this.#leading !== null,
			isBlank,
			isSettled: this.#leading?.moves.isSettled ?? false,
			last: log.last,
		};
	}

	*#answer(message: Message<unknown>, reply: Task<PlainValue>): Task {
		this.ctx.reply(message, yield* reply);
	}

	*#serve(message: Message<unknown>, answer: () => Task<WriteReply | ReadReply>): Task {
		const span = this.ctx.startSpan(serveSpan);
		yield* this.ctx.compute(this.config.workUs);
		const reply = yield* answer();
		this.settle();
		this.ctx.reply(message, reply);
		span.finish(reply.kind === "refused" || reply.kind === "unavailable" ? "error" : "ok", { kind: reply.kind });
	}

	#redirect(): Refusal {
		return { kind: "notLeader", leader: this.#replica.primary };
	}

	/**
	 * A request must have the server's own shard map. Otherwise a late duplicate could run here after its retry has run
	 * on another shard, and a replica could answer for a key that has left and come back.
	 */
	#checkShard(transaction: Transaction, mapVersion: number): Refusal | null {
		if (!this.layout.isSharded) return null;
		const { state } = this.copy.log;
		const keys = keysOf(transaction);
		if (keys.length > 1 || [...transaction.run, ...transaction.otherwise].some((operation) => operation.do === "range"))
			return { kind: "refused", why: "with several shards, a request can name only one key" };
		const isServed = mapVersion === state.map.version && keys.every((key) => state.serves(key));
		if (isServed) return null;
		return this.#leading?.moves.refuse(mapVersion) ?? { kind: "moved", map: state.map };
	}

	*#write({ mapVersion, ...write }: WriteRequest): Task<WriteReply> {
		const isTooLarge = encode(write).length > batchBytesMax;
		const why = isTooLarge
			? `a write is larger than ${batchBytesMax} bytes`
			: runRequestError({ ...write, session: 0 });
		if (why !== null) return { kind: "refused", why };
		if (this.#leading === null) return this.#redirect();
		const { primary } = this.#leading;
		const { log } = this.copy;
		const refusal = this.#checkShard(write.transaction, mapVersion);
		if (refusal !== null) return refusal;
		if (primary.isBusy) return { kind: "unavailable", why: "busy" };
		const known = log.state.findAnswer(write);
		if (known === "obsolete") return { kind: "unknown" };
		if (known === undefined && !primary.admitsWrite()) return { kind: "unavailable", why: "tooFewReplicas" };
		const answer = known ?? primary.append({ ...write, kind: "write", isRemembered: this.config.deduplicate });
		const reply: WriteReply = { kind: "written", answer: required(answer, "the answer to a write"), at: log.last };
		return (yield* primary.commit()) ? reply : { kind: "unknown" };
	}

	*#read(request: ReadRequest): Task<ReadReply> {
		const why = readRequestError(request);
		if (why !== null) return { kind: "refused", why };
		const { operations, mapVersion, isForReplica, after } = request;
		const primary = this.#leading?.primary;
		if (primary === undefined && (!isForReplica || this.copy.isBlank)) return this.#redirect();
		const { log } = this.copy;
		const refusal = this.#checkShard({ when: [], run: operations, otherwise: [] }, mapVersion);
		if (refusal !== null) return refusal;
		const at = log.positionAt(log.applied);
		if (comparePositions(at, after) < 0) return { kind: "unavailable", why: "behind" };
		const reply: ReadReply = {
			kind: "read",
			results: operations.map((operation) => log.state.data.read(operation)),
			at,
		};
		if (primary === undefined || !this.#hidesUncommitted) return reply;
		if (primary.isBusy) return { kind: "unavailable", why: "busy" };
		return (yield* primary.confirm()) ? reply : { kind: "unknown" };
	}

	*#pull(pull: Pull): Task<PullReply> {
		return this.#leading === null ? this.#redirect() : yield* this.#leading.moves.answer(pull);
	}

	#inspect(): Inspection {
		const { log, view } = this.copy;
		return {
			role: this.#leading === null ? "replica" : "primary",
			shard: this.config.shard,
			epoch: view.epoch,
			primary: view.primary,
			inSync: view.inSync,
			entries: log.last.index,
			applied: log.applied,
			keys: log.state.data.size,
		};
	}
}
