/**
 * A client that reads and writes one key, in the quorum store or through `StoreClient`. It publishes the history of its
 * requests, which the checker of the Raft store judges, so that the guarantees of the stores can be compared.
 */

import type { NodeContext, PlainValue, Service, ServiceDefinition, Task } from "../../core/node-api.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { listInstances } from "../../shared/plan/plan.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { eitherStore, StoreClient, storeRegister } from "../database/store-client.ts";
import { storeClientNames } from "../store/client-names.ts";
import { answerReceived, requestSent } from "../store/fact-names.ts";
import { Linearizable } from "../store/invariants.ts";
import { type Register, recordRequest } from "../store/recorded-request.ts";
import { type GetAnswer, getMessage, type PutRequest, putMessage } from "./contract.ts";
import { reconcile } from "./versions.ts";

const serviceName = "register-client";
const invariantName = "history.linearizable";
export const thinkTimer = "register-client.think";
export const requestSpan = "register-client.request";
const key = "x";
/** Enough to reach the third server of a cluster before the timeout. */
const raftTries = 4;
const valueCharsMax = 20;

const settings = [
	{
		key: "server",
		label: "Server",
		help: "The node of the quorum store that gets the requests.",
		type: { kind: "node" },
		isBasic: true,
		defaultText: "none: the client uses the Raft store, or else the database with a primary",
	},
	{
		key: "think",
		label: "Pause",
		help: "The pause between an answer and the next request; 0us: only when asked.",
		type: { kind: "duration", from: "0us", to: "1000h" },
		default: "0us",
		isBasic: true,
	},
	{
		key: "readRatio",
		label: "Share of reads",
		help: "The share of its own requests that are reads; the others write a number that counts up.",
		type: { kind: "number", from: 0, to: 1 },
		default: 0.5,
	},
	{
		key: "timeout",
		label: "Timeout",
		help: "How long the client waits for an answer.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "3s",
	},
] as const satisfies readonly Setting[];

type RegisterConfig = ConfigOf<typeof settings>;

function sharedRegister(ctx: NodeContext, timeoutUs: number): Register {
	const store = new StoreClient(ctx, { tryTimeoutUs: Math.ceil(timeoutUs / raftTries), patienceUs: timeoutUs });
	ctx.spawn(store.waitForLeader());
	return storeRegister(store, key);
}

/** Of several versions, a read returns the one with the latest time. */
function quorumRegister(ctx: NodeContext, server: string, timeoutUs: number): Register {
	const by = `${ctx.self.name}.${ctx.incarnation}`;
	let writes = 0;
	return {
		*read() {
			const answer = yield* ctx.call<GetAnswer>(server, getMessage, key, { timeoutUs });
			if (!answer.ok || !answer.body.isEnough) return undefined;
			return reconcile(answer.body.versions, "clock")[0]?.value ?? null;
		},
		*write(value) {
			const request: PutRequest = { key, items: [], value, vector: { [by]: ++writes }, by };
			const answer = yield* ctx.call<boolean>(server, putMessage, request, { timeoutUs });
			return answer.ok && answer.body;
		},
	};
}

function start(ctx: NodeContext, { server, thinkUs, readRatio, timeoutUs }: RegisterConfig): Service {
	let register: Register;
	let requests = 0;
	let writes = 0;

	/** @param written null for a read */
	function* request(written: string | null): Task<string> {
		const id = `${ctx.incarnation}.${++requests}`;
		const value = yield* recordRequest(ctx, register, { id, key, spanName: requestSpan, written });
		if (value === undefined)
			return written === null ? "the read failed" : "the write failed, but may still take effect";
		return `${written === null ? "read" : "wrote"} ${value ?? "nothing"}`;
	}

	return {
		*boot(): Task {
			register = server === undefined ? sharedRegister(ctx, timeoutUs) : quorumRegister(ctx, server, timeoutUs);
			while (thinkUs > 0) {
				yield* ctx.sleep(thinkUs, thinkTimer);
				yield* request(ctx.random.chance(readRatio) ? null : String(++writes));
			}
		},
		commands: ["read", "write"],
		*ask(line): Task<string> {
			const [command, value, ...others] = line.trim().split(/\s+/);
			if (command === "read" && value === undefined) return yield* request(null);
			if (command !== "write" || others.length > 0) return "unknown command; use read or write [VALUE]";
			if (value !== undefined && value.length > valueCharsMax) return `a value has at most ${valueCharsMax} characters`;
			return yield* request(value ?? String(++writes));
		},
	};
}

export const registerClientDefinition: ServiceDefinition = {
	name: serviceName,
	version: 1,
	names: [
		...storeClientNames,
		getMessage,
		putMessage,
		thinkTimer,
		requestSpan,
		requestSent,
		answerReceived,
		invariantName,
	],
	invariants: [
		{
			name: invariantName,
			shows: "The answers to reads and writes are those that a single copy could have given (Herlihy and Wing 1990).",
			facts: [requestSent, answerReceived],
			start: () => new Linearizable(true),
		},
	],
	settings,
	needs: { sendsTo: [eitherStore], calls: [{ message: getMessage }] },
	freePlay: {
		actions: [
			{ title: "Write a value", request: "write" },
			{ title: "Read the value", request: "read" },
		],
	},
	findUnmetNeed(given, _self, { nodes }) {
		const hasServer = readSettings(serviceName, settings, given).config.server !== undefined;
		const hasStore = ["store", "db-server"].some((service) => listInstances(nodes, service).length > 0);
		return hasServer || hasStore ? undefined : "the setting server, or a node that runs store or db-server";
	},
	configure: (given: PlainValue, lab?: LabContext) => readSettings(serviceName, settings, given, lab).config,
	start,
};
