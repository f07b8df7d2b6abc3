/**
 * Entry of a reader thread: answers the lab service's queries about recorded logs, interleaving them cooperatively and dropping
 * cancelled ones.
 */
import { parentPort } from "node:worker_threads";
import { registry } from "../../../os/registry.ts";
import { errorViewOf } from "../../../shared/contract/errors.ts";
import { assert } from "../../../shared/errors.ts";
import { LogReader } from "../../log-queries/log-reader.ts";
import type { AskedReader, FromReader, ToReader } from "../../log-queries/reader-protocol.ts";
import { calledOff, RequestScheduler } from "../../log-queries/request-scheduler.ts";
import { placeErrorOf } from "../../session-store/file-errors.ts";

const port = parentPort;
assert(port !== null, "the reader is a thread");
const reader = new LogReader({ registry });
const progressIntervalMs = 100;
let lastProgressMs = 0;

const post = (message: FromReader): void => port.postMessage(message);
const postError = (id: number, error: unknown): void =>
	post({ kind: "refusal", id, error: errorViewOf(placeErrorOf(error) ?? error), stack: error instanceof Error ? (error.stack ?? "") : String(error) });

async function runQuery({ id, question, asked }: AskedReader, rest: () => Promise<void>): Promise<void> {
	try {
		const reportProgress = (done: number, total: number): void => {
			const nowMs = performance.now();
			if (nowMs - lastProgressMs < progressIntervalMs && done < total) return;
			lastProgressMs = nowMs;
			post({ kind: "progress", id, done, total });
		};
		post({ kind: "answer", id, answer: await reader.answer(question, asked as never, { tell: reportProgress, rest }) });
	} catch (error) {
		postError(id, error);
	}
}

const scheduler = new RequestScheduler({
	answer: runQuery,
	drop: ({ id }) => postError(id, calledOff()),
	breathe: () => new Promise(setImmediate),
});
port.on("message", (message: ToReader) => (message.kind === "callOff" ? scheduler.callOff(message.id) : scheduler.take(message)));
