/** Entry point of a work pool thread. */
import workerpool from "workerpool";
import { type SerialisedError, serialiseError } from "../../shared/errors.ts";
import { toQuorateError } from "../session-store/unknown-error.ts";
import { workerTasks } from "./worker-tasks.ts";

/** Errors are returned as plain data, because a thrown error loses its code when it crosses threads. */
export type TaskResult<Output> = { readonly output: Output } | { readonly error: SerialisedError };

function withErrorCapture<Input, Output>(task: (input: Input) => Output): (input: Input) => TaskResult<Output> {
	return (input) => {
		try {
			return { output: task(input) };
		} catch (error) {
			return { error: serialiseError(toQuorateError(error), "thread") };
		}
	};
}

workerpool.worker(Object.fromEntries(Object.entries(workerTasks).map(([name, task]) => [name, withErrorCapture<never, unknown>(task)])));
