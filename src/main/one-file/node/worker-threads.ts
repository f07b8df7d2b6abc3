/**
 * `node:worker_threads`. Web workers share no files, so each task goes to one of two instances of the thread: on a
 * worker of its own, or on the caller's worker, where threads take turns. Each starts with its first task. The host
 * chooses the instance; this module does not read the messages.
 */
import { required, serialiseError } from "../../../shared/errors.ts";
import { cancelledError, type FromWorker } from "../../threads/worker-protocol.ts";
import { Emitter } from "../emitter.ts";
import type { ThreadStart } from "../page-protocol.ts";
import { basename } from "./path.ts";

export type Place = "ownWorker" | "thisWorker";

/** The request is cancelled once its caller has set the flag. */
interface Cancellation {
	readonly requestId: number;
	readonly flag: Int32Array;
}

export interface Route {
	readonly place: Place;
	readonly cancellation?: Cancellation;
}

export interface ThreadHost {
	/** @returns null for a message about work that has already begun, which goes to each running instance */
	route(thread: string, message: unknown): Route | null;
	/** @returns a function that ends the thread */
	start(place: Place, thread: ThreadStart, onError: (error: Error) => void): () => void;
}

export interface WorkerOptions {
	readonly name?: string;
	readonly workerData?: unknown;
	/** Browsers have no such limits. */
	readonly resourceLimits?: object;
}

/** A cancelled task that ends within this time keeps its worker, whose replacement would take as long to start. */
const cancelPollMs = 500;

let threadHost: ThreadHost | undefined;

export function installThreadHost(host: ThreadHost): void {
	threadHost = host;
}

export class Worker extends Emitter<{ message: never; error: Error; exit: number; online: undefined }> {
	readonly #host = required(threadHost, "the host of threads");
	readonly #instances = new Map<Place, { readonly port: MessagePort; stop(): void }>();
	readonly #name: string;
	readonly #data: unknown;
	#cancelTimer: ReturnType<typeof setInterval> | undefined;
	#hasExited = false;

	constructor(entry: URL, { workerData }: WorkerOptions = {}) {
		super();
		this.#name = basename(entry.pathname, "-thread.js");
		this.#data = workerData;
		queueMicrotask(() => this.emit("online", undefined));
	}

	postMessage(message: unknown): void {
		if (this.#hasExited) return;
		const route = this.#host.route(this.#name, message);
		if (route === null) {
			for (const { port } of this.#instances.values()) port.postMessage(message);
			return;
		}
		const { place, cancellation } = route;
		(this.#instances.get(place)?.port ?? this.#start(place)).postMessage(message);
		if (cancellation !== undefined) this.#watchCancelFlag(cancellation);
	}

	async terminate(): Promise<void> {
		if (this.#hasExited) return;
		this.#hasExited = true;
		this.#stopInstances();
		// Lets a thread on this worker close its files.
		await new Promise((resolve) => setTimeout(resolve));
		this.emit("exit", 0);
	}

	ref(): void {}
	unref(): void {}

	/** Browsers do not report it. */
	async getHeapStatistics(): Promise<{ used_heap_size: number; external_memory: number }> {
		return { used_heap_size: 0, external_memory: 0 };
	}

	#start(place: Place): MessagePort {
		const { port1: port, port2 } = new globalThis.MessageChannel();
		port.onmessage = ({ data }) => {
			clearInterval(this.#cancelTimer);
			if (data === null) void this.terminate();
			else this.emit("message", data as never);
		};
		const stop = this.#host.start(
			place,
			{ kind: "thread", name: this.#name, data: this.#data, port: port2 },
			(error) => {
				this.emit("error", error);
				void this.terminate();
			},
		);
		this.#instances.set(place, { port, stop });
		return port;
	}

	#stopInstances(): void {
		clearInterval(this.#cancelTimer);
		for (const { port, stop } of this.#instances.values()) {
			port.onmessage = null;
			port.close();
			stop();
		}
		this.#instances.clear();
	}

	/** The other worker has only a copy of a task's flag, so cancelling ends that worker. A pool's thread has one task. */
	#watchCancelFlag({ requestId: id, flag }: Cancellation): void {
		this.#cancelTimer = setInterval(() => {
			if (flag[0] === 0) return;
			this.#stopInstances();
			const reply: FromWorker = { kind: "error", id, error: serialiseError(cancelledError(), "thread") };
			this.emit("message", reply as never);
		}, cancelPollMs);
	}
}

export const isMainThread = false;
export const threadId = 1;
/** Threads get their port as an argument. */
export const parentPort = null;
export const getEnvironmentData = (_key: string): unknown => undefined;
export const setEnvironmentData = (_key: string, _value: unknown): void => {};

export { leftOut as MessageChannel, leftOut as receiveMessageOnPort } from "./left-out.ts";
