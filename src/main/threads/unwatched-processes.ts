/**
 * Takes Python processes out of a watchdog's view. Fuel ends each of their steps, but loading the interpreter or many
 * steps in one handler can take longer than a handler may, and a slow computer must not crash a node. The rest of the
 * handler is still watched.
 */
import type { ProcessSandbox } from "../../core/sandbox/process-api.ts";
import { installedEngines, type SandboxEngines } from "../../core/sandbox/sandbox-engine.ts";

export interface Watch {
	pause(): void;
	/** Restarts the timeout. */
	resume(): void;
}

/** @param prepare runs before the engine is needed */
export function withUnwatchedProcesses(watch: Watch, prepare?: () => void): SandboxEngines {
	function unwatched<Result>(action: () => Result): Result {
		watch.pause();
		try {
			return action();
		} finally {
			watch.resume();
		}
	}
	const open = (): ProcessSandbox => {
		const sandbox = unwatched(() => {
			prepare?.();
			return installedEngines.process().open();
		});
		return { step: (input) => unwatched(() => sandbox.step(input)), close: () => sandbox.close() };
	};
	return { ...installedEngines, process: () => ({ open }) };
}
