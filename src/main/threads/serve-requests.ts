/** The worker side of `TaskPool`. */
import workerpool from "workerpool";
import { type SerialisedError, serialiseError } from "../../shared/errors.ts";
import { toQuorateError } from "../files/unknown-error.ts";

/** Functions of one argument, by name. Arguments and results must survive structured cloning. */
export type TaskTable = { readonly [name: string]: (input: never) => unknown };

/** Errors are returned as plain data, because a thrown error loses its code when it crosses threads. */
export type TaskResult<Output> = { readonly output: Output } | { readonly error: SerialisedError };

function withErrorCapture(task: TaskTable[string]): (input: never) => Promise<TaskResult<unknown>> {
	return async (input) => {
		try {
			return { output: await task(input) };
		} catch (error) {
			return { error: serialiseError(toQuorateError(error), "thread") };
		}
	};
}

export function serveTasks(tasks: TaskTable): void {
	workerpool.worker(Object.fromEntries(Object.entries(tasks).map(([name, task]) => [name, withErrorCapture(task)])));
}
