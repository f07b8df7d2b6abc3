/**
 * Runs Raft's pure core on thousands of random walks. Checks the properties of thesis figure 3.2 after every step, and
 * convergence after the faults end. `QUORATE_SEEDS=300` runs a long search. raft-mutations.slow.test.ts shows that
 * the properties can fail.
 */
import { expect, test } from "vitest";
import { seedCount } from "../../support/depth.ts";
import { walk } from "../../support/services/raft-walk.ts";

const seeds = seedCount(300, 2_000);

test(`no property fails on ${seeds} random walks, and the servers agree afterwards`, () => {
	const failures: string[] = [];
	for (let seed = 1; seed <= seeds; seed++) {
		const failure = walk(seed);
		if (failure !== null) failures.push(`seed ${seed}: ${failure}`);
	}
	expect(failures).toEqual([]);
});

test.each(["oneAtATime", "any"] as const)("no property fails while wiped servers are readmitted (%s)", (wipes) => {
	const failures: string[] = [];
	for (let seed = 1; seed <= seeds; seed++) {
		const failure = walk(seed, { readmits: true }, { wipes, steps: 1_500 });
		if (failure !== null) failures.push(`seed ${seed}: ${failure}`);
	}
	expect(failures).toEqual([]);
});
