/** Searches for faults that make a service violate an invariant, and shrinks them to a minimal set. */
import type { ServiceUnderTest } from "./cluster.ts";
import { type Fault, type RunOptions, runUnderFaults } from "./run.ts";

export interface Failure {
	readonly seed: number;
	readonly problems: readonly string[];
	readonly faults: readonly Fault[];
}

const runsMaxDefault = 8;

/** Runs the faults of one seed. @returns null if no problem was found */
export function search(service: ServiceUnderTest, seed: number, hooks: Pick<RunOptions, "observers" | "onInvariantResults"> = {}): Failure | null {
	for (let variation = 0; variation < (service.runsMax ?? runsMaxDefault); variation++) {
		const { problems, faults, hasLostData } = runUnderFaults({ cluster: service.cluster(seed), seed, variation, ...hooks });
		if (problems.length > 0) return { seed, problems, faults };
		if (!hasLostData) return null;
	}
	return null;
}

/** The message up to its first colon; for a violation, the invariant's name. */
export function problemKind(problem: string): string {
	return problem.split(":")[0] ?? problem;
}

/** Removes whole faults, then single commands, as long as the first problem still occurs. */
export function shrink(service: ServiceUnderTest, failure: Failure, runsMax = 400): Failure {
	const kind = problemKind(failure.problems[0] ?? "");
	let smallest = failure;
	let runs = 0;
	const stillFails = (faults: readonly Fault[]): boolean => {
		if (runs++ >= runsMax) return false;
		const { seed } = failure;
		const { problems } = runUnderFaults({ cluster: service.cluster(seed), seed, faults });
		if (!problems.some((problem) => problemKind(problem) === kind)) return false;
		smallest = { seed, problems, faults };
		return true;
	};
	removeChunks(smallest.faults, stillFails);
	const commands = smallest.faults.flat().map((command) => [command]);
	removeChunks(commands, stillFails);
	return smallest;
}

/** Delta debugging: removes ever smaller chunks, starting from the end of the list. */
function removeChunks(faults: readonly Fault[], stillFails: (rest: readonly Fault[]) => boolean): void {
	let remaining = faults;
	for (let size = Math.ceil(remaining.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
		for (let end = remaining.length; end > 0; end -= size) {
			const rest = remaining.filter((_, index) => index < end - size || index >= end);
			if (rest.length < remaining.length && stillFails(rest)) remaining = rest;
		}
	}
}

/** The command line that reproduces a failure. */
export function reproCommand(service: string, { seed, faults }: Failure): string {
	const commands = faults.flat().map(([atUs, line]) => ` --at '${atUs}us ${line}'`);
	return `npm run -s faults -- ${service} --seed ${seed}${commands.join("")}`;
}
