/** Starts a worker of the page. All run the same script. */
import { pageFiles, type WorkerStart } from "./page-protocol.ts";

let scriptUrl: string | undefined;

export function createBlobUrl(bytes: Uint8Array | undefined, type: string): string {
	return URL.createObjectURL(new Blob([bytes as Uint8Array<ArrayBuffer>], { type }));
}

export function startWorker(start: WorkerStart, onError: (error: Error) => void): Worker {
	scriptUrl ??= createBlobUrl(start.files[pageFiles.workerScript], "text/javascript");
	const worker = new Worker(scriptUrl, { name: start.role.kind === "thread" ? start.role.name : "service" });
	worker.onerror = (event) => {
		event.preventDefault();
		onError(new Error(event.message ?? "The browser did not start a worker"));
	};
	worker.postMessage(start, [start.role.port]);
	return worker;
}
