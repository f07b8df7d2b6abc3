/**
 * The shared database: a key-value store that behaves like a single copy on a server that never fails (linearizable;
 * see invariants.ts). It answers while a majority of its servers can communicate.
 *
 * Changes go through Raft's log. Reads do not; before a read, the server makes sure that it is still the leader (thesis
 * 6.4). Other servers answer with the name of the leader.
 */

import type {
	Inspection,
	Message,
	NodeContext,
	PlainValue,
	Service,
	ServiceDefinition,
	Task,
} from "../../core/node-api.ts";
import { isUnixShell } from "../../shared/plan/node-noun.ts";
import { storeServiceName } from "../raft/fact-names.ts";
import { raftInvariants } from "../raft/invariants.ts";
import { RaftServer, raftNames } from "../raft/server.ts";
import type { SessionCommand } from "../raft/sessions.ts";
import { storeClientNames } from "./client-names.ts";
import { readStoreConfig, type StoreConfig, storeSettings } from "./config.ts";
import {
	openMessage,
	type ReadRequest,
	type RunRequest,
	readMessage,
	runMessage,
	type StoreReply,
	storeBodies,
	type TransactionResult,
} from "./contract.ts";
import { CopyFacts } from "./copies.ts";
import { answerReceived, copyStored, requestSent } from "./fact-names.ts";
import { storeInvariants } from "./invariants.ts";
import { KeyValue } from "./key-value.ts";
import { readRequestError, runRequestError } from "./validate.ts";

const serveSpan = "store.serve";

class Store {
	readonly #ctx: NodeContext;
	readonly #config: StoreConfig;
	readonly #data: KeyValue;
	readonly #raft: RaftServer;

	constructor(ctx: NodeContext, config: StoreConfig) {
		this.#ctx = ctx;
		this.#config = config;
		this.#data = new KeyValue(config.capacityBytes);
		const { copies, publishValues: publishesValues } = config;
		// The one computer has no operator who could change the members.
		const readmits = ctx.nodesWith("shell").some(isUnixShell);
		this.#raft = new RaftServer(
			ctx,
			{ ...config.raft, options: { ...config.raft.options, readmits } },
			copies === undefined ? this.#data : new CopyFacts(ctx, this.#data, { prefix: copies, publishesValues }),
		);
	}

	service(): Service {
		return {
			boot: () => this.#raft.boot(this.#firstVoters()),
			on: {
				...this.#raft.handlers(),
				[openMessage]: (message: Message) => this.#serve(message, () => this.#open()),
				[runMessage]: (message: Message) => this.#serve(message, (body) => this.#run(body)),
				[readMessage]: (message: Message) => this.#serve(message, (body) => this.#read(body)),
			},
			commands: ["members", "learner", "voter", "remove", "transfer"],
			ask: (line) => this.#ask(line),
			inspect: () => this.#inspect(),
		};
	}

	#firstVoters(): readonly string[] {
		const { voters } = this.#config.raft;
		if (voters.length > 0) return voters;
		return this.#ctx.nodes.filter(({ services }) => services.includes(storeServiceName)).map(({ name }) => name);
	}

	*#serve(message: Message, answer: (body: PlainValue) => Task<StoreReply>): Task {
		const span = this.#ctx.startSpan(serveSpan);
		yield* this.#ctx.compute(this.#config.workUs);
		let reply = yield* answer(message.body);
		if (reply.kind === "notLeader" && reply.leader !== null && isForward(message.body))
			reply = yield* this.#forward(message, reply.leader);
		this.#ctx.reply(message, reply);
		span.finish(reply.kind === "refused" || reply.kind === "expired" ? "error" : "ok", { kind: reply.kind });
	}

	/** For a client that cannot reach the leader. A request is forwarded only once. */
	*#forward(message: Message, leader: string): Task<StoreReply> {
		const body = { ...(message.body as { readonly [field: string]: PlainValue }), forward: false };
		const timeoutUs = 2 * this.#config.raft.options.electionUs;
		const result = yield* this.#ctx.call<StoreReply>(leader, message.name, body, { timeoutUs });
		return result.ok ? result.body : { kind: "unknown" };
	}

	#open(): Task<StoreReply> {
		return this.#execute({ kind: "open" });
	}

	*#run(body: PlainValue): Task<StoreReply> {
		const why = runRequestError(body);
		if (why !== null) return { kind: "refused", why };
		const { session, sequence, answered, transaction } = body as RunRequest;
		return yield* this.#execute({ kind: "run", session, sequence, answered, command: transaction });
	}

	*#read(body: PlainValue): Task<StoreReply> {
		const why = readRequestError(body);
		if (why !== null) return { kind: "refused", why };
		// Without the barrier, a follower or a deposed leader would answer from a copy that lacks acknowledged writes.
		const permit = yield* this.#raft.readBarrier();
		if (permit.kind !== "done") return permit;
		return { kind: "read", results: (body as ReadRequest).operations.map((operation) => this.#data.read(operation)) };
	}

	*#execute(command: SessionCommand): Task<StoreReply> {
		const outcome = yield* this.#raft.execute(command);
		if (outcome.kind !== "done") return outcome;
		const { value: answer } = outcome;
		return answer.kind === "answer" ? { kind: "ran", result: answer.value as TransactionResult | null } : answer;
	}

	*#ask(line: string): Task<string> {
		const [word = "", node = ""] = line.trim().split(/\s+/);
		if (word === "members") return JSON.stringify(this.#raft.inspect().members ?? null);
		if (word !== "learner" && word !== "voter" && word !== "remove" && word !== "transfer") {
			return "unknown command; use members, learner NODE, voter NODE, remove NODE or transfer NODE";
		}
		if (!this.#ctx.nodes.some(({ name }) => name === node)) return `unknown node ${JSON.stringify(node)}`;
		if (this.#raft.role !== "leader")
			return this.#raft.leader === null
				? "there is no leader at the moment"
				: `not the leader; ask ${this.#raft.leader}`;
		if (word === "transfer")
			return (yield* this.#raft.transfer(node))
				? `leadership is being handed over to ${node}`
				: `${node} cannot become the leader now`;
		const refusal = yield* this.#raft.changeMembers({ kind: word, node });
		return refusal === null ? "the change was started" : `not changed: ${refusal}`;
	}

	#inspect(): Inspection {
		return { ...this.#raft.inspect(), keys: this.#data.size, bytes: this.#data.bytes, version: this.#data.version };
	}
}

function isForward(body: PlainValue): boolean {
	return typeof body === "object" && body !== null && (body as { readonly forward?: PlainValue }).forward === true;
}

export const storeDefinition: ServiceDefinition = {
	name: storeServiceName,
	version: 5,
	faultRequests: [{ word: "remove", repair: "voter" }],
	names: [
		...raftNames,
		...raftInvariants.map(({ name }) => name),
		...storeInvariants.map(({ name }) => name),
		requestSent,
		answerReceived,
		copyStored,
		openMessage,
		runMessage,
		readMessage,
		serveSpan,
		...storeClientNames,
	],
	invariants: [...raftInvariants, ...storeInvariants],
	bodies: storeBodies,
	settings: storeSettings,
	needs: {
		needsDrive: true,
		isPassive: true,
		isCluster: true,
		needsMajority: true,
		sendsTo: [{ service: storeServiceName }],
		calls: [{ message: "raft.vote" }],
		answers: [{ message: "raft.vote" }],
	},
	configure: readStoreConfig,
	// Without sync, answers can refer to data that is not on the disk yet. The lab shows the result.
	outputCommit: ({ raft }: StoreConfig) => raft.sync,
	start: (ctx, config: StoreConfig) => new Store(ctx, config).service(),
};
