/** The thread's side of `WorkerClient` and `TaskPool`. */

import { required, serialiseError } from "../../shared/errors.ts";
import { translateFileSystemError } from "../files/file-errors.ts";
import { toQuorateError } from "../files/unknown-error.ts";
import { ownPort, type ThreadPort } from "./thread-port.ts";
import { type FromWorker, type ToWorker, type WorkerRequest, warmUpTask } from "./worker-protocol.ts";

/** Functions of one argument, by name. Arguments and results must survive structured cloning. */
export type TaskTable = { readonly [name: string]: (input: never) => unknown };

/** @param onCancel omitted if the thread cannot stop a request early */
export function receiveRequests(
	port: ThreadPort,
	onRequest: (request: WorkerRequest) => void,
	onCancel?: (id: number) => void,
): void {
	port.on("message", (message: ToWorker) => (message.kind === "request" ? onRequest(message) : onCancel?.(message.id)));
}

/** Replies with the result or the error of `work`. Never rejects. */
export async function reply(port: ThreadPort, id: number, work: () => unknown): Promise<void> {
	const post = (message: FromWorker): void => port.postMessage(message);
	try {
		post({ kind: "result", id, result: await work() });
	} catch (error) {
		post({ kind: "error", id, error: serialiseError(translateFileSystemError(error) ?? error, "thread") });
	}
}

/** Answers a `TaskPool`. An unexpected error keeps its message, which the command line prints. */
export function serveTasks(tasks: TaskTable, port: ThreadPort = ownPort()): void {
	const runTask = async ({ name, params }: WorkerRequest): Promise<unknown> => {
		try {
			return name === warmUpTask ? null : await required(tasks[name], `the task ${name}`)(params as never);
		} catch (error) {
			throw toQuorateError(error);
		}
	};
	receiveRequests(port, (request) => void reply(port, request.id, () => runTask(request)));
}

/** Answers each request with the method of its name. */
export function serveMethods(instance: object, port: ThreadPort = ownPort()): void {
	receiveRequests(port, ({ id, name, params }) => {
		void reply(port, id, () => Reflect.apply(Reflect.get(instance, name), instance, params as readonly unknown[]));
	});
}
