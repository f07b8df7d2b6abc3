/**
 * A client of the workload `kafka`: a producer, and a consumer that polls its assigned keys and commits what it gets.
 *
 * @source Maelstrom, src/maelstrom/workload/kafka.clj; Jepsen, the generators of `jepsen.tests.kafka`
 */
import type { Task } from "../../../core/node-api.ts";
import { usPerSecond } from "../../../shared/units.ts";
import type { Driver, DriverContext } from "../driver.ts";
import type { Outcome, Phase, RequestBody } from "../fact-names.ts";
import { listedOffsets, polledLogs, sentOffset } from "./replies.ts";

/** How long a client repeats its final polls for a message that it does not get. */
export const finalPatienceUs = 10 * usPerSecond;
const finalPauseUs = usPerSecond;

const assignRatio = 1 / 16;
/** The share of assignments that add keys with messages that this client has sent but not polled. */
const catchUpRatio = 1 / 3;
/** Servers may need several requests to a service for each key, and must still reply in time. */
const keysPerPollMax = 4;
/** The final polls grow to this size while the server replies quickly. */
const keysPerFinalPollMax = 64;
/** Keeps the reply to a poll of all keys below the size limit of a message. */
const messagesPerPollMax = 32_768;

/** For each key, the offset at which the next poll begins. */
type Positions = Map<string, number>;
type SendRequest = (request: RequestBody) => Task<Outcome>;

export class KafkaDriver implements Driver {
	readonly #client: DriverContext;
	/** Empty until the first assignment, and after a crash. */
	#positions: Positions = new Map();
	/** The highest acknowledged offset of each key. Like `#unpolled`, it belongs to the test and survives crashes. */
	readonly #sent = new Map<string, number>();
	/** The keys for which no poll of this client has reached that offset. */
	readonly #unpolled = new Set<string>();
	#crashAtUs: number;
	#mustSend: boolean;
	#mustAssign = true;

	constructor(client: DriverContext) {
		this.#client = client;
		this.#crashAtUs = this.#drawCrashTime();
		this.#mustSend = client.isFirstClient;
	}

	*step(): Task {
		const { node, random } = this.#client;
		if (node.monoUs() >= this.#crashAtUs) this.#crash();
		const server = this.#client.pickServer();
		if (this.#mustSend || random.chance(0.5)) yield* this.#send(server);
		else if (this.#mustAssign || random.chance(2 * assignRatio)) yield* this.#assign(server);
		else yield* this.#poll(this.#positions, (request) => this.#request(server, "load", request));
	}

	finish(): readonly Task[] {
		return [this.#readBack()];
	}

	#drawCrashTime(): number {
		const { node, random, config } = this.#client;
		if (config.crashClientsUs === 0) return Number.POSITIVE_INFINITY;
		return node.monoUs() + random.exponential(config.crashClientsUs);
	}

	/** The consumer forgets its positions, so that it depends on the committed offsets. */
	#crash(): void {
		this.#positions = new Map();
		this.#mustAssign = true;
		this.#crashAtUs = this.#drawCrashTime();
	}

	*#request(server: string, phase: Phase, request: RequestBody): Task<Outcome> {
		if (phase === "final") return yield* this.#client.sendWithRetries(server, phase, () => request);
		const outcome = yield* this.#client.send(server, phase, request);
		// Jepsen replaces a client that does not know what its request did.
		if (outcome.kind === "unknown" && request.type !== "list_committed_offsets") this.#crash();
		return outcome;
	}

	*#send(server: string): Task {
		this.#mustSend = false;
		const write = this.#client.keyPool.nextWrite();
		const key = String(write.key);
		const offset = sentOffset(yield* this.#request(server, "load", { type: "send", key, msg: write.value }));
		if (offset === null) return;
		this.#sent.set(key, Math.max(offset, this.#sent.get(key) ?? 0));
		this.#unpolled.add(key);
	}

	/** Chooses new keys. The consumer keeps its position in those that it already has. */
	*#assign(server: string): Task {
		const { keyPool, random } = this.#client;
		const chosen = new Set([String(keyPool.nextRead()), String(keyPool.nextRead())]);
		if (random.chance(catchUpRatio))
			for (const key of this.#unpolled) {
				if (chosen.size === keysPerPollMax) break;
				chosen.add(key);
			}
		const keys = [...chosen];
		const outcome = yield* this.#request(server, "load", { type: "list_committed_offsets", keys });
		// After an error, the client polls what it has, which may be nothing.
		this.#mustAssign = false;
		if (outcome.kind !== "ok") return;
		const committed = new Map(listedOffsets(outcome));
		// Some servers list -1 for a key without a commit.
		const positionOf = (key: string): number => this.#positions.get(key) ?? Math.max(0, committed.get(key) ?? 0);
		this.#positions = new Map(keys.map((key) => [key, positionOf(key)]));
	}

	/**
	 * Advances `positions`, and commits the last offset that it got for each key.
	 * @returns whether a position has advanced
	 */
	*#poll(positions: Positions, send: SendRequest): Task<boolean> {
		const outcome = yield* send({ type: "poll", offsets: Object.fromEntries(positions) });
		const processed: [string, number][] = [];
		for (const [key, entries] of polledLogs(outcome)) {
			const position = positions.get(key);
			const last = entries.reduce((highest, [offset]) => Math.max(highest, offset), 0);
			if (position === undefined || last < position) continue;
			positions.set(key, last + 1);
			processed.push([key, last]);
			if (last >= (this.#sent.get(key) ?? 0)) this.#unpolled.delete(key);
		}
		if (processed.length === 0) return false;
		yield* send({ type: "commit_offsets", offsets: Object.fromEntries(processed) });
		return true;
	}

	/**
	 * Polls every key that this client has sent to, from the beginning and up to its last message. For what its own
	 * server does not return, it asks all servers in turn until its patience ends.
	 */
	*#readBack(): Task {
		const { node, servers, keyPool } = this.#client;
		const deadlineUs = node.monoUs() + finalPatienceUs;
		const ownServer = this.#client.pickServer();
		const keys = keyPool.latestKeys().slice(0, keysPerPollMax).map(String);
		const send: SendRequest = (request) => this.#request(ownServer, "final", request);
		yield* send({ type: "list_committed_offsets", keys });
		if (this.#sent.size === 0) yield* this.#poll(new Map(keys.map((key) => [key, 0])), send);
		// The unpolled keys come first, because the run may end before the others have their turn.
		const remaining: Positions = new Map([...this.#unpolled, ...this.#sent.keys()].map((key) => [key, 0]));
		yield* this.#pollAtOnce(ownServer, remaining);
		yield* this.#drain(ownServer, remaining);
		for (let isLastRound = false; remaining.size > 0 && !isLastRound;) {
			yield* this.#client.sleep(Math.max(1, Math.min(finalPauseUs, deadlineUs - node.monoUs())));
			isLastRound = node.monoUs() >= deadlineUs;
			for (const server of new Set([ownServer, ...servers])) yield* this.#drain(server, remaining);
		}
	}

	/**
	 * Polls all keys in one request, as Maelstrom does. It is not retried: a server that needs longer than the timeout
	 * gets smaller polls from `#drain`.
	 */
	*#pollAtOnce(server: string, remaining: Positions): Task {
		const batch: Positions = new Map(
			[...remaining].slice(0, Math.floor(messagesPerPollMax / this.#client.config.writesPerKey)),
		);
		const send: SendRequest = (request) => this.#client.send(server, "final", request);
		while (batch.size > 0 && (yield* this.#poll(batch, send))) this.#recordProgress(batch, remaining);
	}

	/** Polls each key until the server returns nothing new. */
	*#drain(server: string, remaining: Positions): Task {
		const { node, config } = this.#client;
		const waiting = [...remaining].reverse();
		const batch: Positions = new Map();
		const send: SendRequest = (request) => this.#request(server, "final", request);
		let batchSize = keysPerPollMax;
		while (waiting.length > 0 || batch.size > 0) {
			const count = Math.min(waiting.length, Math.max(0, batchSize - batch.size));
			for (const [key, position] of waiting.splice(waiting.length - count).reverse()) batch.set(key, position);
			const startUs = node.monoUs();
			if (!(yield* this.#poll(batch, send))) batch.clear();
			if (node.monoUs() - startUs < config.timeoutUs / 4) batchSize = Math.min(keysPerFinalPollMax, 2 * batchSize);
			this.#recordProgress(batch, remaining);
		}
	}

	/** Copies the positions of `batch` to `remaining`, and removes the complete keys from both. */
	#recordProgress(batch: Positions, remaining: Positions): void {
		for (const [key, position] of batch) {
			remaining.set(key, position);
			if (position <= (this.#sent.get(key) ?? 0)) continue;
			remaining.delete(key);
			batch.delete(key);
		}
	}
}
