/**
 * Repeats a long live run a little behind it, on the thread that waits for the next job. A branch of that run takes the
 * kernel over, and so repeats only the last seconds.
 */
import type { Executor } from "../../core/executor.ts";
import type { RunTask } from "./cluster-protocol.ts";
import type { RunDriver } from "./run-driver.ts";

export interface TrailRequest {
	readonly runId: string;
	/** Its commands are those before `untilUs`, in order of time. */
	readonly task: RunTask;
	readonly untilUs: number;
}

export interface DrivenRun {
	readonly driver: RunDriver;
	readonly executor: Executor;
}

export class TrailingRun {
	#run: DrivenRun | null = null;
	#request: TrailRequest | null = null;

	/**
	 * Resolves when it has reached the request's time, or another request has replaced this one.
	 * @param start makes a run that has not begun
	 * @param yieldControl lets new requests arrive
	 */
	async follow(
		request: TrailRequest,
		start: (task: RunTask) => DrivenRun,
		yieldControl: () => Promise<void>,
	): Promise<void> {
		if (this.#request?.runId !== request.runId) this.drop();
		this.#request = request;
		// The branch point and the file are known only when a branch takes over.
		const recording = { kind: "from-fork", path: "", parent: 0, name: "" } as const;
		const fork = { atUs: Number.POSITIVE_INFINITY, expected: null };
		this.#run ??= start({ ...request.task, commands: [], initialCommands: [], fork, recording });
		const { driver } = this.#run;
		while (this.#request === request && !driver.trail(request.task, request.untilUs)) await yieldControl();
	}

	/** @returns null if the task is no branch of the run, or begins before its present time */
	takeOver(task: RunTask): DrivenRun | null {
		const run = this.#run;
		if (run?.driver.takeOver(task) === true) this.#run = null;
		const isTaken = run !== this.#run;
		this.drop();
		return isTaken ? run : null;
	}

	drop(): void {
		this.#run?.executor.close();
		this.#run = null;
		this.#request = null;
	}
}
