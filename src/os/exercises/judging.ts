/** What the judges of the exercises have in common. Pure. */
import type { NodeContext, Task } from "../../core/node-api.ts";
import type { Setting } from "../../shared/lab/settings.ts";

export const ms = 1_000;
/** The default of a node's `bootDelay`. */
export const bootUs = 100 * ms;
export const judgeTimer = "exercise.wait";

export const settledSetting = {
	key: "settled",
	label: "Settled at",
	help: "From this time on, faults are over and the program must make progress.",
	type: { kind: "duration", from: "0us" },
	default: "3s",
	isBasic: true,
} as const satisfies Setting;

export const nodesSetting = {
	key: "nodes",
	label: "Nodes",
	help: "The nodes that run the program.",
	type: { kind: "nodes" },
	isRequired: true,
	isBasic: true,
} as const satisfies Setting;

/** Races get runs of their own. After the rounds, a failure would need all their faults just to keep its timing. */
export const raceRunsSetting = {
	key: "runs",
	label: "Runs",
	help: "With also-races, some runs repeat one sequence of faults, for a race that random faults rarely hit.",
	type: { kind: "choice", choices: ["rounds", "also-races"] },
	default: "rounds",
} as const satisfies Setting;
export const racesPerRun = 5;

/** A judge runs on an exact clock from the start of the run, so this is simulation time. */
export function* sleepUntil(ctx: NodeContext, atUs: number): Task {
	if (atUs > ctx.monoUs()) yield* ctx.sleep(atUs - ctx.monoUs(), judgeTimer);
}

/** A number that a program can learn only from a message. */
export const drawToken = (ctx: NodeContext): number => 100_000 + ctx.random.below(900_000);

/** Sleeps for a random time from `minUs` to below `maxUs`. */
export function sleepBetween(
	ctx: NodeContext,
	{ minUs, maxUs }: { readonly minUs: number; readonly maxUs: number },
): Task {
	return sleepUntil(ctx, ctx.monoUs() + minUs + ctx.random.below(maxUs - minUs));
}

/** A counter would give programs a clock that all nodes share and that survives their crashes. */
export const drawMessageId = (ctx: NodeContext): number => 1 + ctx.random.below(1_000_000_000);

/** Runs the tasks concurrently, and returns their results in order. */
export function* allOf<Result>(ctx: NodeContext, tasks: readonly Task<Result>[]): Task<readonly Result[]> {
	const signals = tasks.map((task) => {
		const signal = ctx.signal<Result>();
		ctx.spawn(
			(function* (): Task {
				signal.fire(yield* task);
			})(),
		);
		return signal;
	});
	const results: Result[] = [];
	for (const signal of signals) results.push(yield* signal.wait());
	return results;
}
