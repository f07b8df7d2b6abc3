/** Calls a progress thread. The thread starts on the first call, and again after it has exited. */
import { Worker } from "node:worker_threads";
import { deserialiseError, QuorateError } from "../../shared/errors.ts";
import { threadEntry } from "../threads/thread-entry.ts";
import type { ProgressReply, ProgressRequest, ProgressTargets, ProgressThreadData } from "./progress-protocol.ts";

const pendingMax = 1_024;
const heapMb = 1_024;

type Callable<Member> = Extract<Member, (...args: never[]) => unknown>;

export class ProgressClient<Target extends keyof ProgressTargets> {
	readonly #workerData: ProgressThreadData;
	readonly #pending: PromiseWithResolvers<ProgressReply>[] = [];
	#worker: Worker | null = null;
	#isClosed = false;

	constructor(libraryFolder: string, target: Target) {
		this.#workerData = { libraryFolder, target };
	}

	async call<Method extends keyof ProgressTargets[Target] & string>(
		method: Method,
		...args: Parameters<Callable<ProgressTargets[Target][Method]>>
	): Promise<ReturnType<Callable<ProgressTargets[Target][Method]>>> {
		if (this.#isClosed) throw new QuorateError("cancelled", "Quorate is closing");
		if (this.#pending.length >= pendingMax)
			throw new QuorateError("too-busy", "Too many requests are waiting", { advice: "Try again in a moment." });
		this.#worker ??= this.#start();
		this.#worker.postMessage({ method, args } satisfies ProgressRequest);
		const pending = Promise.withResolvers<ProgressReply>();
		this.#pending.push(pending);
		const reply = await pending.promise;
		if ("result" in reply) return reply.result as never;
		throw "bug" in reply ? reply.bug : deserialiseError(reply.error);
	}

	/** Completes the pending calls first: they may hold a student's last answer. */
	async close(): Promise<void> {
		this.#isClosed = true;
		await this.#pending.at(-1)?.promise;
		await this.#worker?.terminate();
	}

	#start(): Worker {
		const worker = new Worker(threadEntry("progress-thread"), {
			name: "progress",
			workerData: this.#workerData,
			resourceLimits: { maxOldGenerationSizeMb: heapMb },
		});
		let cause: unknown;
		worker.on("message", (reply: ProgressReply) => this.#pending.shift()?.resolve(reply));
		worker.on("error", (error) => {
			cause = error;
		});
		worker.on("exit", () => {
			this.#worker = null;
			for (const { resolve } of this.#pending.splice(0))
				resolve({ bug: new Error("The progress thread exited", { cause }) });
		});
		return worker;
	}
}
