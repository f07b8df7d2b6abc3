/** Typed calls to a progress thread, which runs them in order. */
import { Worker } from "node:worker_threads";
import { threadEntry } from "../../threads/thread-entry.ts";
import { WorkerClient } from "../../threads/worker-client.ts";
import type { ProgressTargets, ProgressThreadData } from "./progress-protocol.ts";

const pendingMax = 1_024;
const resourceLimits = { maxOldGenerationSizeMb: 1_024 };

type Callable<Member> = Extract<Member, (...args: never[]) => unknown>;

export class ProgressClient<Target extends keyof ProgressTargets> {
	readonly #client: WorkerClient;

	constructor(libraryFolder: string, target: Target) {
		const workerData: ProgressThreadData = { libraryFolder, target };
		this.#client = new WorkerClient({
			start: () => new Worker(threadEntry("progress-thread"), { name: "progress", workerData, resourceLimits }),
			pendingMax,
			crashError: (cause) => new Error("The progress thread exited", { cause }),
		});
	}

	call<Method extends keyof ProgressTargets[Target] & string>(
		method: Method,
		...args: Parameters<Callable<ProgressTargets[Target][Method]>>
	): Promise<ReturnType<Callable<ProgressTargets[Target][Method]>>> {
		return this.#client.request(method, args) as Promise<never>;
	}

	/** Completes the pending calls first: they may hold a student's last answer. */
	close(): Promise<void> {
		return this.#client.close("complete");
	}
}
