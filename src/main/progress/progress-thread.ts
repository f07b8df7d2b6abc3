/** Runs the methods of a ProgressStore or a ProgressTransfer, which wait for the disk and for other processes. */
import { parentPort, workerData } from "node:worker_threads";
import { assert, isUnloggedBug, serialiseError } from "../../shared/errors.ts";
import type { ProgressReply, ProgressRequest, ProgressThreadData } from "./progress-protocol.ts";
import { ProgressStore } from "./progress-store.ts";

const port = parentPort;
assert(port !== null, "progress is stored by a worker thread");
const { libraryFolder, target } = workerData as ProgressThreadData;
// Imported lazily: transfers need the session reader, and loading it would delay the store's start.
const instance = new (target === "store" ? ProgressStore : (await import("./progress-transfer.ts")).ProgressTransfer)(
	libraryFolder,
);

function handle({ method, args }: ProgressRequest): ProgressReply {
	try {
		return { result: Reflect.apply(Reflect.get(instance, method), instance, args) };
	} catch (error) {
		return isUnloggedBug(error) ? { bug: new Error((error as Error).stack) } : { error: serialiseError(error) };
	}
}

port.on("message", (request: ProgressRequest) => port.postMessage(handle(request)));
