/**
 * Ends a job that is no longer needed without ending its thread, which would lose the compiled code. A busy thread
 * receives no messages, so the flag is in shared memory.
 */

import type { HeadlessRun, RunSequence } from "../../engine/run/headless-run.ts";
import { cancelledError } from "../threads/worker-protocol.ts";

export type CancelFlag = Int32Array;

/** A flag that is set when the signal is aborted. Thread: main. */
export function cancelFlagOf(signal: AbortSignal): CancelFlag {
	const flag = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
	const set = (): void => void Atomics.store(flag, 0, 1);
	if (signal.aborted) set();
	else signal.addEventListener("abort", set, { once: true });
	return flag;
}

function throwIfSet(flag: CancelFlag): void {
	if (Atomics.load(flag, 0) !== 0) throw cancelledError();
}

function watchingFlag(run: HeadlessRun, flag: CancelFlag): HeadlessRun {
	return {
		...run,
		drive(kernel) {
			const driver = run.drive?.(kernel) ?? kernel;
			return {
				advance(limit) {
					throwIfSet(flag);
					return driver.advance(limit);
				},
			};
		},
	};
}

/** @throws QuorateError `cancelled` soon after the flag is set, also in the middle of a run */
export function* untilCancelled<Result>(sequence: RunSequence<Result>, flag: CancelFlag): RunSequence<Result> {
	let step = sequence.next();
	while (step.done !== true) {
		throwIfSet(flag);
		step = sequence.next(yield watchingFlag(step.value, flag));
	}
	return step.value;
}
