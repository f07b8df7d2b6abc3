/**
 * Starts the threads of a command with many runs before the rest of the CLI is loaded, so that they load the
 * simulator on otherwise idle cores. Must not import the simulator itself. Thread: main.
 */
import { isDeepStrictEqual } from "node:util";
import { Command, CommanderError } from "commander";
import { QuorateError } from "../../shared/errors.ts";
import { BatchPool } from "../batch/batch-pool.ts";
import type { WorkLimits } from "../threads/task-pool.ts";
import { addPoolOptions, type PoolFlags, parseWorkLimits } from "./pool-flags.ts";

const batchCommands: readonly string[] = ["measure", "sweep", "search", "why"];
/** The size of the batch is not known yet, and a small one would not use all cores of a large computer. */
const threadsMax = 4;

/**
 * Guesses the pool that a command line needs, without knowing its other options.
 * @returns null if it needs none or is invalid
 */
export function expectedWorkLimits([name = "", ...args]: readonly string[]): WorkLimits | null {
	if (!batchCommands.includes(name)) return null;
	const parser = addPoolOptions(new Command(), "run")
		.exitOverride()
		.configureOutput({ writeErr: () => undefined });
	try {
		const { unknown } = parser.parseOptions(args);
		const flags = parser.opts<PoolFlags>();
		const runsNothing = flags.merge === true || ["--summary", "--help", "-h"].some((flag) => unknown.includes(flag));
		return runsNothing ? null : parseWorkLimits(flags);
	} catch (error) {
		// The command's own parser reports it.
		if (error instanceof CommanderError || error instanceof QuorateError) return null;
		throw error;
	}
}

export class StandbyPool {
	#standby: { readonly limits: WorkLimits; readonly pool: BatchPool } | null;

	constructor(limits: WorkLimits | null) {
		this.#standby = limits === null ? null : { limits, pool: new BatchPool(limits) };
		this.#standby?.pool.startThreads(threadsMax);
	}

	/** Returns the started pool if it has these limits, or else a new one. The caller closes it. */
	take(limits: WorkLimits): BatchPool {
		const standby = this.#standby;
		if (standby === null || !isDeepStrictEqual(standby.limits, limits)) return new BatchPool(limits);
		this.#standby = null;
		return standby.pool;
	}

	/** Ends the threads that no command has taken. */
	async close(): Promise<void> {
		await this.#standby?.pool.close();
	}
}
