/** The options of the commands that use a thread pool. Must not import the simulator; see `standby-pool.ts`. */
import type { Command } from "commander";
import type { WorkLimits } from "../threads/task-pool.ts";
import { heapMbRange, parsePositiveDuration, parseWholeNumber } from "./run-flags.ts";

export interface PoolFlags {
	readonly part?: string;
	readonly merge?: boolean;
	readonly threads?: string;
	readonly timeLimit: string;
	readonly memoryMb: string;
}

/** @param job what the command does many of, such as `run` */
export function addPoolOptions(command: Command, job: string): Command {
	command
		.option("--part <n/of>", `do only a part of the ${job}s, such as 3/16`)
		.option("--merge", "join the parts with the same --out");
	return addLimitOptions(command, job);
}

export function addLimitOptions(command: Command, job: string): Command {
	return command
		.option("--threads <n>", `${job}s at once (default: one for each core)`)
		.option("--time-limit <duration>", `time for each ${job}`, "5min")
		.option("--memory-mb <n>", `memory for each ${job}`, "1024");
}

export const parseMilliseconds = (option: string, text: string): number =>
	Math.max(1, Math.round(parsePositiveDuration(option, text) / 1_000));

export function parseWorkLimits({ threads, timeLimit, memoryMb }: PoolFlags): WorkLimits {
	return {
		threads: threads === undefined ? undefined : parseWholeNumber("--threads", threads, { min: 1 }),
		heapMb: parseWholeNumber("--memory-mb", memoryMb, { min: heapMbRange.min, max: 9_999_999 }),
		timeMs: parseMilliseconds("--time-limit", timeLimit),
	};
}
