/** The thread's side of `WorkerClient` and `TaskPool`. */
import { type MessagePort, parentPort } from "node:worker_threads";
import { required, serialiseError } from "../../shared/errors.ts";
import { translateFileSystemError } from "../files/file-errors.ts";
import { toQuorateError } from "../files/unknown-error.ts";
import { type FromWorker, type ToWorker, type WorkerRequest, warmUpTask } from "./worker-protocol.ts";

/** Functions of one argument, by name. Arguments and results must survive structured cloning. */
export type TaskTable = { readonly [name: string]: (input: never) => unknown };

const port: MessagePort = required(parentPort, "the port of a worker thread");

const post = (message: FromWorker): void => port.postMessage(message);

/** @param onCancel omitted if the thread cannot stop a request early */
export function receiveRequests(onRequest: (request: WorkerRequest) => void, onCancel?: (id: number) => void): void {
	port.on("message", (message: ToWorker) => (message.kind === "request" ? onRequest(message) : onCancel?.(message.id)));
}

export function reportProgress(id: number, done: number, total: number, partial?: unknown): void {
	post({ kind: "progress", id, done, total, partial });
}

/** Replies with the result or the error of `work`. Never rejects. */
export async function reply(id: number, work: () => unknown): Promise<void> {
	try {
		post({ kind: "result", id, result: await work() });
	} catch (error) {
		post({ kind: "error", id, error: serialiseError(translateFileSystemError(error) ?? error, "thread") });
	}
}

/** Answers a `TaskPool`. An unexpected error keeps its message, which the command line prints. */
export function serveTasks(tasks: TaskTable): void {
	const runTask = async ({ name, params }: WorkerRequest): Promise<unknown> => {
		try {
			return name === warmUpTask ? null : await required(tasks[name], `the task ${name}`)(params as never);
		} catch (error) {
			throw toQuorateError(error);
		}
	};
	receiveRequests((request) => void reply(request.id, () => runTask(request)));
}
