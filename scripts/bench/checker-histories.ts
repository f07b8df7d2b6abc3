/** Histories of correct servers for the benchmark of the workloads' checkers, made without the simulator. */
import { Choices } from "../../src/engine/faults/choices.ts";
import type { WorkloadName } from "../../src/os/maelstrom/config.ts";
import type { ReplyValue, RequestBody } from "../../src/os/maelstrom/fact-names.ts";
import type { Operation } from "../../src/os/maelstrom/history.ts";

type Exchange = readonly [request: RequestBody, reply: ReplyValue];

/** Invents the request with this number, and answers it. A final request is a read, if the workload has one. */
type Server = (number: number, isFinal: boolean, choices: Choices) => Exchange;

function setServer(add: (element: number) => RequestBody): Server {
	const elements: number[] = [];
	return (number, isFinal, choices) => {
		if (isFinal || choices.oneIn(2)) return [{ type: "read" }, [...elements]];
		elements.push(number);
		return [add(number), null];
	};
}

function counterServer(deltaMin: number): Server {
	let sum = 0;
	return (_, isFinal, choices) => {
		if (isFinal || choices.oneIn(2)) return [{ type: "read" }, sum];
		const delta = deltaMin + choices.below(5 - deltaMin);
		sum += delta;
		return [{ type: "add", delta }, null];
	};
}

function registerServer(): Server {
	const keyCount = 3;
	const values = new Map<number, number>();
	return (number, isFinal, choices) => {
		const key = choices.below(keyCount);
		const from = values.get(key);
		if (from !== undefined && (isFinal || choices.oneIn(2))) return [{ type: "read", key }, String(from)];
		values.set(key, number);
		if (from !== undefined && choices.oneIn(2)) return [{ type: "cas", key, from, to: number }, null];
		return [{ type: "write", key, value: number }, null];
	};
}

/** Uses one key at a time, and polls all of it before it moves on. */
function logServer(): Server {
	const messagesPerKey = 16;
	let keyNumber = 0;
	let log: [offset: number, message: number][] = [];
	return (number, isFinal, choices) => {
		const key = String(keyNumber);
		const isFull = log.length === messagesPerKey;
		if (isFinal || isFull || choices.oneIn(4)) {
			const poll: Exchange = [{ type: "poll", offsets: { [key]: 0 } }, { msgs: [[key, [...log]]] }];
			if (isFull) [keyNumber, log] = [keyNumber + 1, []];
			return poll;
		}
		if (log.length > 0 && choices.oneIn(4)) return [{ type: "commit_offsets", offsets: { [key]: 0 } }, null];
		if (choices.oneIn(16)) return [{ type: "list_committed_offsets", keys: [key] }, { offsets: [] }];
		log.push([log.length, number]);
		return [{ type: "send", key, msg: number }, log.length - 1];
	};
}

export type SimpleWorkload = Exclude<WorkloadName, `txn-${string}`>;

const servers: { readonly [name in SimpleWorkload]: () => Server } = {
	echo: () => (number) => [{ type: "echo", echo: `Please echo ${number}` }, `"Please echo ${number}"`],
	"unique-ids": () => (number) => [{ type: "generate" }, `"n0-${number}"`],
	broadcast: () => setServer((message) => ({ type: "broadcast", message })),
	"g-set": () => setServer((element) => ({ type: "add", element })),
	"g-counter": () => counterServer(0),
	"pn-counter": () => counterServer(-5),
	"lin-kv": registerServer,
	kafka: logServer,
};

/** Rounds in which each client has one request, all at the same time. The last round has the final requests. */
export function* roundsOf(
	workload: SimpleWorkload,
	{ count, clientCount }: { readonly count: number; readonly clientCount: number },
): Generator<readonly Operation[]> {
	const server = servers[workload]();
	const choices = new Choices(1);
	for (let first = 0; first < count + clientCount; first += clientCount) {
		const isFinal = first >= count;
		yield Array.from({ length: clientCount }, (_, client): Operation => {
			const [request, value] = server(first + client, isFinal, choices);
			return {
				client: `c${client + 1}`,
				server: `n${client}`,
				phase: isFinal ? "final" : "load",
				request,
				calledUs: 2 * first + client,
				completedUs: 2 * first + clientCount + client,
				outcome: { kind: "ok", value },
			};
		});
	}
}
