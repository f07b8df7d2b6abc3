/**
 * The interface of the JavaScript sandbox, re-exported by core/node-api.ts.
 *
 * A sandbox has the standard built-ins of JavaScript and one more global, `quorateHost`. Its clock stands at 0, its
 * time zone is UTC, and `Math.random` has a fixed seed. `quorateHost.emit(text)` is the only way out. The scripts set
 * these hooks on `quorateHost`, and should then delete the global:
 *
 * - `onCall(input)` receives the text of `call` or `peek`.
 * - `onIdle()` (optional) runs whenever the queue of promise jobs is empty. Jobs that it queues are run, and then it
 *   runs again.
 * - `onRejection(reason)` (optional) runs last, for a rejected promise that still has no handler. Without it, the
 *   reason counts as thrown.
 *
 * Scripts whose names end in `.py` run in Python instead, with the hooks of docs/development/sandbox.md.
 */
import type { SandboxObstacle } from "../../shared/events/recorded-texts.ts";

/** Global code, in sloppy mode unless it says otherwise. `name` is the file name in stack traces. */
export interface SandboxScript {
	readonly name: string;
	readonly code: string;
}

/**
 * Why a sandbox stopped. Code cannot catch a limit. `fuel` is the limit of one call, and `work` that of all calls over
 * simulation time.
 */
export interface SandboxStop {
	readonly reason: "fuel" | "work" | "memory" | "stack" | "output" | "exception";
	/**
	 * For `exception`, the thrown value as text (`TypeError: ...`). Otherwise a sentence for users that names the limit.
	 */
	readonly message: string;
	/**
	 * Lines such as `    at f (lock.ts:3:7)`, innermost first. May be empty. At a limit, a frame's line is that of its latest call.
	 */
	readonly stack: string;
}

export interface SandboxResult {
	/** The texts passed to `emit`, in order, including those before a stop. */
	readonly output: readonly string[];
	readonly stop: SandboxStop | null;
	/** The fuel of a call or a peek, and the size of the memory after it. Absent if no code ran. */
	readonly fuel?: number;
	readonly memoryBytes?: number;
	/** A feature of real processes that a module has missed in this call. It may have handled the refusal. */
	readonly obstacle?: SandboxObstacle | undefined;
}

export interface Sandbox {
	/** Runs `onCall` and all promise jobs. After a stop, every call returns that stop again. */
	call(input: string): SandboxResult;
	/**
	 * Like `call`, but has less fuel and leaves no trace, even if it stops. Safe in `Service.inspect`. Copies the
	 * sandbox's memory, so it is slower.
	 */
	peek(input: string): SandboxResult;
}
