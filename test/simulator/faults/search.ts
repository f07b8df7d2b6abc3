/** Applies the generator and the shrinker of `quorate search` to a service's test cluster. */

import type { Fault } from "../../../src/engine/faults/fault.ts";
import { replayOf, runsOfSeed } from "../../../src/engine/faults/seed-runs.ts";
import { shrinkWith } from "../../../src/engine/shrink/shrink.ts";
import { scheduledFaultLine } from "../../../src/shared/search/fault-kinds.ts";
import { joinShellWords } from "../../../src/shared/text/shell-words.ts";
import type { ServiceUnderTest } from "./cluster.ts";
import { type RunOptions, runUnderFaults } from "./run.ts";

export interface Failure {
	readonly seed: number;
	readonly problems: readonly string[];
	/** Null if the recorded faults do not repeat the failure, so that only the seed does. */
	readonly faults: readonly Fault[] | null;
}

type SearchHooks = Pick<RunOptions, "observers" | "onInvariantResults">;

/** Runs the faults of one seed. @returns null if no problem was found */
export function search(service: ServiceUnderTest, seed: number, hooks: SearchHooks = {}): Failure | null {
	for (const planned of runsOfSeed(service.cluster(seed), seed, service.runsMax)) {
		const { problems } = runUnderFaults({ cluster: service.cluster(seed), seed, planned, ...hooks });
		if (problems.length > 0) return { seed, problems, faults: planned.faults() };
	}
	return null;
}

/** The message up to its first colon; for a violation, the invariant's name. */
export function problemKind(problem: string): string {
	return problem.split(":")[0] ?? problem;
}

/** Removes faults as long as the first problem still occurs. */
export function shrink(service: ServiceUnderTest, failure: Failure): Failure {
	const { seed } = failure;
	const kind = problemKind(failure.problems[0] ?? "");
	const problemsWith = (faults: readonly Fault[]): readonly string[] =>
		runUnderFaults({ cluster: service.cluster(seed), seed, planned: replayOf(faults) }).problems;
	const stillFails = (faults: readonly Fault[]): boolean => problemsWith(faults).map(problemKind).includes(kind);
	if (failure.faults === null || !stillFails(failure.faults)) return { ...failure, faults: null };
	const faults = shrinkWith(failure.faults, stillFails);
	return { seed, problems: problemsWith(faults), faults };
}

/** The command line that reproduces a failure. */
export function reproCommand(service: string, { seed, faults }: Failure): string {
	const options = (faults ?? []).flatMap((fault) => ["--at", scheduledFaultLine(fault)]);
	return joinShellWords(["npm", "run", "-s", "faults", "--", service, "--seed", String(seed), ...options]);
}

/** @returns for each seed that fails, its problems and the command that repeats them with the fewest faults */
export function findFailures(
	service: ServiceUnderTest,
	seeds: readonly number[],
	hooks: SearchHooks = {},
): readonly string[] {
	return seeds.flatMap((seed) => {
		const failure = search(service, seed, hooks);
		return failure === null
			? []
			: [`${failure.problems.join(", ")}\n${reproCommand(service.name, shrink(service, failure))}`];
	});
}

/** The names of the services that run in the clusters of these seeds. */
export function serviceNamesIn({ cluster }: ServiceUnderTest, seeds: readonly number[]): readonly string[] {
	return seeds.flatMap((seed) =>
		cluster(seed).plan.nodes.flatMap(({ services }) => services.map(({ service }) => service)),
	);
}
