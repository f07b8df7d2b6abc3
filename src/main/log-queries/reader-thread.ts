/**
 * Entry of a reader thread: answers the lab service's queries about recorded logs, interleaving them cooperatively and
 * dropping cancelled ones.
 */
import { parentPort } from "node:worker_threads";
import { registry } from "../../os/registry.ts";
import { assert, serialiseError } from "../../shared/errors.ts";
import { translateFileSystemError } from "../files/file-errors.ts";
import { installSandbox } from "../threads/install-sandbox.ts";
import { LogReader } from "./log-reader.ts";
import type { FromReader, ReaderRequest, ToReader } from "./reader-protocol.ts";
import { cancelledError, RequestScheduler } from "./request-scheduler.ts";

const port = parentPort;
installSandbox();
assert(port !== null, "the reader is a thread");
const reader = new LogReader({ registry });
const progressIntervalMs = 100;
let lastProgressMs = 0;

const post = (message: FromReader): void => port.postMessage(message);
const postError = (id: number, error: unknown): void =>
	post({ kind: "error", id, error: serialiseError(translateFileSystemError(error) ?? error, "thread") });

async function runQuery({ id, query, params }: ReaderRequest, yieldControl: () => Promise<void>): Promise<void> {
	try {
		const reportProgress = (done: number, total: number): void => {
			const nowMs = performance.now();
			if (nowMs - lastProgressMs < progressIntervalMs && done < total) return;
			lastProgressMs = nowMs;
			post({ kind: "progress", id, done, total });
		};
		post({
			kind: "result",
			id,
			result: await reader.handle(query, params as never, { onProgress: reportProgress, yieldControl }),
		});
	} catch (error) {
		postError(id, error);
	}
}

const scheduler = new RequestScheduler({
	handle: runQuery,
	drop: ({ id }) => postError(id, cancelledError()),
	pollMessages: () => new Promise(setImmediate),
});
port.on("message", (message: ToReader) =>
	message.kind === "cancel" ? scheduler.cancel(message.id) : scheduler.enqueue(message),
);
