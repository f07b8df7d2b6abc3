/**
 * `node:worker_threads`. Web workers share no files, so each message goes to one of two instances of the thread: on a
 * worker of its own, or on the caller's worker, where threads take turns. Each starts with its first message.
 */
import { required, serialiseError } from "../../../shared/errors.ts";
import { cancelledError, type FromWorker } from "../../threads/worker-protocol.ts";
import { Emitter } from "../emitter.ts";
import type { ThreadStart } from "../page-protocol.ts";
import { basename } from "./path.ts";

/** The fields of the threads' messages that decide where they are handled, and when they are cancelled. */
export interface RoutedMessage {
	readonly id?: number;
	readonly name?: string;
	readonly job?: { readonly kind: string };
	readonly params?: { readonly folder?: string; readonly setup?: { readonly cancelFlag?: Int32Array } } | null;
}

export type Place = "ownWorker" | "thisWorker";

export interface ThreadHost {
	placeOf(thread: string, message: RoutedMessage): Place;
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
		const place = this.#host.placeOf(this.#name, message as RoutedMessage);
		(this.#instances.get(place)?.port ?? this.#start(place)).postMessage(message);
		this.#watchCancelFlag(message as RoutedMessage);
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
	#watchCancelFlag({ id, params }: RoutedMessage): void {
		const flag = params?.setup?.cancelFlag;
		if (flag === undefined || id === undefined) return;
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
