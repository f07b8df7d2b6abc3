/** Answers the lab service's queries about recorded logs, interleaving them cooperatively and dropping cancelled ones. */
import { registry } from "../../os/registry.ts";
import { receiveRequests, reply } from "../threads/serve-requests.ts";
import type { ThreadPort } from "../threads/thread-port.ts";
import { cancelledError, type FromWorker, type WorkerRequest } from "../threads/worker-protocol.ts";
import { LogReader, type QueryName } from "./log-reader.ts";
import { RequestScheduler } from "./request-scheduler.ts";

const progressIntervalMs = 100;

export function serveQueries(port: ThreadPort): void {
	const reader = new LogReader({ registry });
	let lastProgressMs = 0;

	function runQuery({ id, name, params }: WorkerRequest, yieldControl: () => Promise<void>): Promise<void> {
		const onProgress = (done: number, total: number, partial?: unknown): void => {
			const nowMs = performance.now();
			if (nowMs - lastProgressMs < progressIntervalMs && done < total) return;
			lastProgressMs = nowMs;
			port.postMessage({ kind: "progress", id, done, total, partial } satisfies FromWorker);
		};
		return reply(port, id, () => reader.handle(name as QueryName, params as never, { onProgress, yieldControl }));
	}

	const scheduler = new RequestScheduler({
		handle: runQuery,
		drop: ({ id }) => void reply(port, id, () => Promise.reject(cancelledError())),
		pollMessages: () => new Promise((resolve) => setImmediate(resolve)),
	});
	receiveRequests(
		port,
		(request) => scheduler.enqueue(request),
		(id) => scheduler.cancel(id),
	);
	port.on("close", () => {
		scheduler.cancelAll();
		reader.close();
	});
}
