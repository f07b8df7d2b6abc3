/** A thread of the work pool: does one piece of work after another. */
import workerpool from "workerpool";
import { work } from "../../assignment/work.ts";
import { type PlainError, toPlain } from "../../session-store/recorder-protocol.ts";
import { toQuorateError } from "../../session-store/unknown-error.ts";

/** An error that is sent as it is loses its code on the way. */
export type Told<Output> = { readonly output: Output } | { readonly error: PlainError };

function telling<Input, Output>(act: (input: Input) => Output): (input: Input) => Told<Output> {
	return (input) => {
		try {
			return { output: act(input) };
		} catch (error) {
			return { error: toPlain(toQuorateError(error)) };
		}
	};
}

workerpool.worker(Object.fromEntries(Object.entries(work).map(([name, task]) => [name, telling<never, unknown>(task)])));
