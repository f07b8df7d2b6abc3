/**
 * The threads on which WebAssembly programs run. Each running program borrows one, because a module that waits keeps
 * its stack. They never keep the process alive, and end with the thread that started them.
 */
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from "node:worker_threads";
import {
	channelWords,
	ModuleChannel,
	type ModuleReply,
	type ModuleRequest,
	moduleThreadStates,
} from "./module-channel.ts";
import { threadStackMb } from "./wasi/host-limits.ts";
import type { StepResult } from "./wasi/module-process.ts";

export interface ModuleThreadData {
	readonly port: MessagePort;
	readonly words: Int32Array;
	readonly idleMsMax: number;
}

export interface ModuleThreadOptions {
	/** module-thread.ts, or its bundle. */
	readonly entry: URL;
	/** Real time after which an unused thread exits. */
	readonly idleMsMax?: number;
	/** Real time after which a thread counts as lost. Fuel ends every step long before, so this is never a verdict. */
	readonly replyMsMax?: number;
}

/** Waits are counted in slices, so that a suspended computer causes no false alarm. */
const sliceMs = 250;
/** The host's garbage is short-lived, and a lab can have hundreds of these threads. */
const youngHeapMb = 2;

export class ModuleThread {
	readonly #worker: Worker;
	readonly #words = new Int32Array(new SharedArrayBuffer(4 * Object.keys(channelWords).length));
	readonly #channel: ModuleChannel<ModuleRequest, ModuleReply>;
	readonly #replyMsMax: number;

	/** The thread starts as claimed. */
	constructor({ entry, idleMsMax = 10_000, replyMsMax = 120_000 }: ModuleThreadOptions) {
		const { port1: port, port2: threadPort } = new MessageChannel();
		this.#replyMsMax = replyMsMax;
		this.#channel = new ModuleChannel(
			{ post: (message) => port.postMessage(message), poll: () => receiveMessageOnPort(port) },
			this.#words,
			"requests",
		);
		this.#worker = new Worker(entry, {
			name: "module",
			workerData: { port: threadPort, words: this.#words, idleMsMax } satisfies ModuleThreadData,
			transferList: [threadPort],
			env: {},
			trackUnmanagedFds: false,
			resourceLimits: { stackSizeMb: threadStackMb, maxYoungGenerationSizeMb: youngHeapMb },
		});
		this.#worker.unref();
		// This thread blocks while it needs the other, so `request` has reported the loss before the event arrives.
		this.#worker.on("error", () => this.#retire());
	}

	/** @throws Error if the thread fails or does not answer; it is then terminated */
	request(request: ModuleRequest): StepResult {
		this.#channel.send(request);
		let reply: ModuleReply | undefined;
		for (let waitedMs = 0; reply === undefined && waitedMs < this.#replyMsMax; waitedMs += sliceMs)
			reply = this.#channel.receive(sliceMs);
		if (reply !== undefined && !("failure" in reply)) return reply;
		this.#retire();
		throw new Error(reply?.failure ?? "the thread of a WebAssembly program does not answer");
	}

	/** Returns false if the thread has retired. */
	claim(): boolean {
		const { idle, claimed } = moduleThreadStates;
		return Atomics.compareExchange(this.#words, channelWords.state, idle, claimed) === idle;
	}

	/** Ends the thread's module, if it still runs. */
	release(): void {
		this.#channel.send({ kind: "close" });
		Atomics.compareExchange(this.#words, channelWords.state, moduleThreadStates.claimed, moduleThreadStates.idle);
	}

	#retire(): void {
		Atomics.store(this.#words, channelWords.state, moduleThreadStates.retired);
		void this.#worker.terminate();
	}
}

export class ModuleThreadPool {
	readonly #options: ModuleThreadOptions;
	/** A stack, so that surplus threads stay unused and retire. */
	readonly #idle: ModuleThread[] = [];

	constructor(options: ModuleThreadOptions) {
		this.#options = options;
	}

	acquire(): ModuleThread {
		for (let thread = this.#idle.pop(); thread !== undefined; thread = this.#idle.pop())
			if (thread.claim()) return thread;
		return new ModuleThread(this.#options);
	}

	release(thread: ModuleThread): void {
		thread.release();
		this.#idle.push(thread);
	}
}
