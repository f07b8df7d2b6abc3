/**
 * Starts the workers, which all run the same script. Runs on the page, because in WebKit the worker of a page from a
 * file cannot start another.
 */
import { type ChildFailure, type ChildRequest, isForWorkers, pageFiles, type WorkerStart } from "./page-protocol.ts";

let scriptUrl: string | undefined;

export function createBlobUrl(bytes: Uint8Array | undefined, type: string): string {
	return URL.createObjectURL(new Blob([bytes as Uint8Array<ArrayBuffer>], { type }));
}

/** @returns a function that ends the worker and those that it asked for */
export function startWorker(start: WorkerStart, onError: (error: Error) => void): () => void {
	scriptUrl ??= createBlobUrl(start.files[pageFiles.workerScript], "text/javascript");
	const worker = new Worker(scriptUrl, { name: start.role.kind === "thread" ? start.role.name : "service" });
	worker.onerror = (event) => {
		event.preventDefault();
		onError(new Error(event.message ?? "The browser did not start a worker"));
	};
	const children = new Map<number, () => void>();
	worker.onmessage = ({ data: { id, thread } }: MessageEvent<ChildRequest>) => {
		const report = ({ message }: Error): void => worker.postMessage({ id, message } satisfies ChildFailure);
		children.get(id)?.();
		if (thread === null) children.delete(id);
		else children.set(id, startWorker({ files: start.files, role: thread }, report));
	};
	const { role } = start;
	const files = Object.fromEntries(Object.entries(start.files).filter(([path]) => isForWorkers(path)));
	worker.postMessage({ files, role }, role.kind === "service" ? [role.port, role.barePage.buffer] : [role.port]);
	return () => {
		worker.onmessage = null;
		worker.terminate();
		for (const stop of children.values()) stop();
	};
}
