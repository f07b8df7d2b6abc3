/**
 * One client of a Maelstrom workload. It sends one request at a time, and publishes every request and outcome as facts.
 */

import type { Inspection, NodeContext, Service, Task } from "../../core/node-api.ts";
import { required } from "../../shared/errors.ts";
import type { MaelstromBody } from "../../shared/program/message.ts";
import { usPerSecond } from "../../shared/units.ts";
import { selectServers } from "../balancer/backend.ts";
import { type ClientConfig, clientService } from "./config.ts";
import type { Driver, DriverContext } from "./driver.ts";
import {
	type Outcome,
	type Phase,
	type RequestBody,
	recoveryEnded,
	requestCompleted,
	requestInvoked,
} from "./fact-names.ts";
import { isAnswer } from "./history.ts";
import { KafkaDriver } from "./kafka/driver.ts";
import { kafkaReplies } from "./kafka/replies.ts";
import { KeyPool } from "./key-pool.ts";
import { type ReplyFields, readOkReply } from "./reply-fields.ts";
import { RpcClient, type RpcResult } from "./rpc.ts";
import { buildTopology } from "./topology.ts";
import { type CompletedRequest, type Workload, workloads } from "./workloads.ts";

export const pauseTimer = "maelstrom.pause";
export const requestSpan = "maelstrom.request";

const attemptsMax = 3;
/** Keeps the values and request numbers of different boots apart. */
const numbersPerBoot = 100_000_000;

export function outcomeOf(replies: ReplyFields, request: RequestBody, result: RpcResult): Outcome {
	switch (result.kind) {
		case "ok":
			return readOkReply(replies, request, result.body);
		case "error":
			return { kind: result.isDefinite ? "failed" : "unknown", code: result.code, problem: result.problem };
		case "malformed":
			return { kind: "malformed", code: null, problem: result.problem };
		case "timeout":
			return { kind: "unknown", code: null, problem: result.problem };
	}
}

/** Drives a workload in which each operation is one request. */
function requestDriver(workload: Workload, client: DriverContext): Driver {
	let previous: CompletedRequest | null = null;
	function* sendFinalRequests(server: string): Task {
		for (const [position, request] of workload.final(client).entries()) {
			// A repeated write needs a value of its own.
			yield* client.sendWithRetries(server, "final", (attempt) =>
				attempt === 1 ? request : required(workload.final(client)[position], "the final request"),
			);
		}
	}
	return {
		*step() {
			const isFirst: boolean = client.isFirstClient && previous === null;
			const request: RequestBody = isFirst ? workload.first(client) : workload.next(client, previous);
			previous = { request, outcome: yield* client.send(client.pickServer(), "load", request) };
		},
		finish: () => client.assigned.map(sendFinalRequests),
	};
}

export class WorkloadClient implements Service {
	readonly on: RpcClient["on"];
	readonly #ctx: NodeContext;
	readonly #config: ClientConfig;
	readonly #replies: ReplyFields;
	readonly #rpc: RpcClient;
	readonly #driver: Driver;
	readonly #servers: readonly string[];
	/** This client's position among all clients. */
	readonly #index: number;
	readonly #clientCount: number;
	readonly #assigned: readonly string[];
	readonly #counts = { sent: 0, ok: 0, failed: 0, unknown: 0, malformed: 0 };

	constructor(ctx: NodeContext, config: ClientConfig) {
		const clients = ctx.nodes.filter(({ services }) => services.includes(clientService)).map(({ name }) => name);
		this.#ctx = ctx;
		this.#config = config;
		this.#rpc = new RpcClient(ctx);
		this.on = this.#rpc.on;
		this.#servers = selectServers(ctx.peers, config.servers).map(({ name }) => name);
		this.#index = clients.indexOf(ctx.self.name);
		this.#clientCount = clients.length;
		this.#assigned = this.#servers.filter((_, server) => server % clients.length === this.#index);
		const { workload } = config;
		const context = this.#createDriverContext();
		this.#replies = workload === "kafka" ? kafkaReplies : workloads[workload].replies;
		this.#driver = workload === "kafka" ? new KafkaDriver(context) : requestDriver(workloads[workload], context);
	}

	#createDriverContext(): DriverContext {
		const ctx = this.#ctx;
		const config = this.#config;
		const firstNumber = (ctx.incarnation - 1) * numbersPerBoot;
		let usedCount = 0;
		return {
			config,
			node: ctx,
			random: ctx.random,
			servers: this.#servers,
			assigned: this.#assigned,
			isFirstClient: this.#index === 0,
			keyPool: this.#createKeyPool(firstNumber),
			unique: () => firstNumber + this.#index + this.#clientCount * usedCount++,
			pickServer: () => this.#pickServer(),
			send: (server, phase, request) => this.#request(server, phase, request),
			sendWithRetries: (server, phase, requestOf) => this.#requestWithRetries(server, phase, requestOf),
			sleep: (durationUs) => ctx.sleep(durationUs, pauseTimer),
		};
	}

	#createKeyPool(firstKey: number): KeyPool {
		const ctx = this.#ctx;
		const { workload, keys, writesPerKey, transactionLength, rate, startAfterUs, timeLimitUs } = this.#config;
		const stepsMean = workload === "kafka" ? 1 : (1 + transactionLength) / 2;
		const stepCount = (stepsMean * rate * timeLimitUs) / usPerSecond;
		return new KeyPool({
			keyCount: keys,
			writesPerKey,
			writeCount: stepCount / 2,
			clientIndex: this.#index,
			clientCount: this.#clientCount,
			firstKey,
			random: ctx.random,
			elapsedRatio: () => (ctx.monoUs() - startAfterUs) / timeLimitUs,
		});
	}

	boot(): void {
		this.#ctx.after(this.#config.startAfterUs, pauseTimer, () => this.#load());
		this.#ctx.after(this.#config.finalAtUs, pauseTimer, () => this.#finish());
	}

	*#load(): Task {
		const ctx = this.#ctx;
		const { rate: ratePerSecond, recoveryAtUs } = this.#config;
		yield* this.#sendTopology();
		if (ratePerSecond === 0) return;
		const gapUsMean = (this.#clientCount * usPerSecond) / ratePerSecond;
		let dueUs = ctx.monoUs() + (this.#index === 0 ? 0 : ctx.random.exponential(gapUsMean));
		while (Math.max(dueUs, ctx.monoUs()) < recoveryAtUs) {
			if (dueUs > ctx.monoUs()) yield* ctx.sleep(dueUs - ctx.monoUs(), pauseTimer);
			dueUs = ctx.monoUs() + ctx.random.exponential(gapUsMean);
			yield* this.#driver.step();
		}
	}

	#pickServer(): string {
		if (this.#config.routing === "any") return this.#ctx.random.pick(this.#servers);
		return this.#assigned.length > 0
			? this.#ctx.random.pick(this.#assigned)
			: (this.#servers[this.#index % this.#servers.length] as string);
	}

	/**
	 * All servers get their topology at the same time, so that none hears from a peer before it knows its own neighbours.
	 */
	*#sendTopology(): Task {
		const ctx = this.#ctx;
		if (this.#config.topology === "none" || this.#assigned.length === 0) return;
		const topology = buildTopology(this.#config.topology, this.#servers);
		const done = ctx.signal<null>();
		let pendingCount = this.#assigned.length;
		const send = function* (attempts: Task<Outcome>): Task {
			yield* attempts;
			if (--pendingCount === 0) done.fire(null);
		};
		for (const server of this.#assigned)
			ctx.spawn(send(this.#requestWithRetries(server, "setup", () => ({ type: "topology" }), { topology })));
		yield* done.wait();
	}

	#finish(): void {
		this.#ctx.fact(recoveryEnded, null);
		for (const task of this.#driver.finish()) this.#ctx.spawn(task);
	}

	*#requestWithRetries(
		server: string,
		phase: Phase,
		requestOf: (attempt: number) => RequestBody,
		extraFields?: object,
	): Task<Outcome> {
		for (let attempt = 1; ; attempt++) {
			const request = requestOf(attempt);
			const outcome = yield* this.#request(server, phase, request, extraFields);
			if (outcome.kind === "malformed" || isAnswer({ request, outcome }) || attempt === attemptsMax) return outcome;
			yield* this.#ctx.sleep(Math.ceil(this.#config.timeoutUs / 10), pauseTimer);
		}
	}

	*#request(server: string, phase: Phase, request: RequestBody, extraFields?: object): Task<Outcome> {
		const ctx = this.#ctx;
		const id = (ctx.incarnation - 1) * numbersPerBoot + ++this.#counts.sent;
		const span = ctx.startSpan(requestSpan);
		ctx.fact(requestInvoked, { id, server, phase, request });
		const body: MaelstromBody = { ...request, ...extraFields };
		const outcome = outcomeOf(this.#replies, request, yield* this.#rpc.call(server, body, this.#config.timeoutUs));
		this.#counts[outcome.kind]++;
		ctx.fact(requestCompleted, { id, outcome });
		span.finish(isAnswer({ request, outcome }) ? "ok" : "error", { type: request.type, server });
		return outcome;
	}

	inspect(): Inspection {
		return { workload: this.#config.workload, ...this.#counts };
	}
}
