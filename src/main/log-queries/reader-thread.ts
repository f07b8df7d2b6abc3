/**
 * Entry of a reader thread: answers the lab service's queries about recorded logs, interleaving them cooperatively and
 * dropping cancelled ones.
 */
import { registry } from "../../os/registry.ts";
import { installSandbox } from "../threads/install-sandbox.ts";
import { receiveRequests, reply, reportProgress } from "../threads/serve-requests.ts";
import { cancelledError, type WorkerRequest } from "../threads/worker-protocol.ts";
import { LogReader } from "./log-reader.ts";
import type { QueryName } from "./reader-protocol.ts";
import { RequestScheduler } from "./request-scheduler.ts";

installSandbox();
const reader = new LogReader({ registry });
const progressIntervalMs = 100;
let lastProgressMs = 0;

function runQuery({ id, name, params }: WorkerRequest, yieldControl: () => Promise<void>): Promise<void> {
	const onProgress = (done: number, total: number, partial?: unknown): void => {
		const nowMs = performance.now();
		if (nowMs - lastProgressMs < progressIntervalMs && done < total) return;
		lastProgressMs = nowMs;
		reportProgress(id, done, total, partial);
	};
	return reply(id, () => reader.handle(name as QueryName, params as never, { onProgress, yieldControl }));
}

const scheduler = new RequestScheduler({
	handle: runQuery,
	drop: ({ id }) => void reply(id, () => Promise.reject(cancelledError())),
	pollMessages: () => new Promise(setImmediate),
});
receiveRequests(
	(request) => scheduler.enqueue(request),
	(id) => scheduler.cancel(id),
);
