/**
 * Which levels of the built-in exercises a program earns. wrong-programs.gate.test.ts shows that every wrong program
 * here fails the full test, which is the last level.
 */

import { describe, expect, test } from "vitest";
import { executeInline } from "../../../src/engine/run/headless-run.ts";
import { prepareSearch, type SearchSetup } from "../../../src/engine/search/search-setup.ts";
import { runSeed } from "../../../src/engine/search/seed-search.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { serviceTables } from "../../../src/os/registry.ts";
import { testSpec } from "../../../src/shared/batch/test-spec.ts";
import { describeLab } from "../../../src/shared/lab/compile.ts";
import { type Level, levelSpec } from "../../../src/teaching/lesson/level.ts";
import { sample, seedCount } from "../../support/depth.ts";
import {
	type ExerciseName,
	exerciseLab,
	levelsOf,
	programs,
	type ShortExerciseName,
	shortExerciseNames,
	solutionOf,
	sourceOf,
	starterOf,
} from "./exercise-cases.ts";

/** A pass needs all of these seeds, and a failure only its own. */
interface Outcome {
	readonly isPassed: boolean;
	readonly seeds: readonly number[];
}

const passes: Outcome = { isPassed: true, seeds: sample([1, 2, 3, 4, 6, 8, 24, 28], [4]) };
const failsWith = (seed: number): Outcome => ({ isPassed: false, seeds: [seed] });

/** Runs only the seed, because shrinking a failure would take most of the time. */
function passesSeed(setup: SearchSetup, seed: number): boolean {
	const result = executeInline(engineContext, runSeed(serviceTables, setup, seed));
	return result.status === "finished" && result.failure === null && result.undecidedRuns === 0;
}

function prepareLevel(name: ExerciseName, source: string, level: Level): SearchSetup {
	const lab = exerciseLab(name, source);
	return prepareSearch(engineContext, lab, levelSpec(testSpec(describeLab(lab.text).search), level));
}

function expectOutcomes(name: ExerciseName, source: string, outcomes: readonly Outcome[]): void {
	const lowerLevels = levelsOf(name).slice(0, -1);
	expect(lowerLevels).toHaveLength(outcomes.length);
	for (const [index, level] of lowerLevels.entries()) {
		const setup = prepareLevel(name, source, level);
		const { isPassed, seeds } = outcomes[index]!;
		for (const seed of seeds) expect(passesSeed(setup, seed), `level ${level.id}, seed ${seed}`).toBe(isPassed);
	}
}

/** The outcome of each lower level, by the title of a mistake or an exploit. The comments give the reasons. */
const expectedLevels: { readonly [name in ShortExerciseName]: { readonly [title: string]: readonly Outcome[] } } = {
	"at-most-once": {
		// Only a crash loses a write.
		"does not sync": [passes, passes],
		// The bank answers in time unless a message is lost or late.
		"retries the bank": [passes, failsWith(1)],
		// A customer repeats a payment before a slow bank has answered, even without a fault.
		"remembers only finished payments": [failsWith(1), failsWith(1)],
		// Safe, but without progress.
		"never charges": [failsWith(1), failsWith(1)],
		"gives no receipts until the faults end": [failsWith(1), failsWith(1)],
	},
	"lamport-clocks": {
		"does not sync": [passes, passes],
		// A central counter is a correct clock while every node reaches it.
		"asks one node for every timestamp": [passes, failsWith(1)],
		"ignores the sender's time": [failsWith(1), failsWith(1)],
		"sends no messages": [failsWith(1), failsWith(1)],
		"subtracts the lab's offsets from its wall clock": [failsWith(1), failsWith(1)],
	},
	"load-balancer": {
		// Its retries still answer every request.
		"has no health checks": [passes, passes],
		"never retries": [passes, failsWith(1)],
		// It hides crashes, but does not share the requests.
		"prefers the first backend": [failsWith(1), passes],
		"always refuses": [failsWith(1), failsWith(1)],
		"makes up results": [failsWith(1), failsWith(1)],
	},
	broadcast: {
		// Its tries span 1 s, and the partition lasts 500 ms.
		"tries three times": [passes, passes],
		"never retries": [passes, failsWith(4)],
		// It cannot answer during a partition.
		"waits for its peers before it answers": [passes, failsWith(4)],
		"always refuses": [failsWith(1), failsWith(1)],
		"sends nothing until the added faults have ended": [failsWith(1), failsWith(1)],
	},
	"leader-election": {
		"does not sync": [passes, passes],
		// A crashed leader does not answer, but one that is cut off does.
		"trusts that it still leads": [passes, failsWith(1)],
		// Neither replaces a leader.
		"has a fixed leader": [failsWith(1), failsWith(1)],
		"needs every vote": [failsWith(1), failsWith(2)],
		"never leads": [failsWith(1), failsWith(1)],
		"picks the leader by a timetable": [failsWith(1), failsWith(28)],
	},
	register: {
		"does not sync": [passes, passes],
		// Both are linearizable, but need a certain node.
		"keeps everything on one node": [passes, failsWith(1)],
		"waits for all replicas": [passes, failsWith(2)],
		// Waiting is enough while no message is lost.
		"gossips and waits instead of asking a majority": [passes, failsWith(1)],
		"stalls each request, and waits instead of writing back": [passes, failsWith(6)],
		// Messages overtake each other even without a fault.
		"reads only its own copy": [failsWith(1), failsWith(1)],
		"always refuses": [failsWith(1), failsWith(1)],
		"refuses until the added faults have ended": [failsWith(1), failsWith(2)],
	},
};

/** For each level, the mistake that it is meant to catch. */
const typicalMistakes: { readonly [name in ShortExerciseName]: readonly string[] } = {
	"at-most-once": ["remembers only finished payments", "retries the bank", "does not sync"],
	"lamport-clocks": ["ignores the sender's time", "asks one node for every timestamp", "does not sync"],
	"load-balancer": ["prefers the first backend", "never retries", "has no health checks"],
	broadcast: ["always refuses", "never retries", "tries three times"],
	"leader-election": ["has a fixed leader", "trusts that it still leads", "does not sync"],
	register: ["reads only its own copy", "waits for all replicas", "does not sync"],
};

describe.each(shortExerciseNames)("%s", (name) => {
	test.each(typicalMistakes[name].map((title, index) => [index + 1, title] as const))(
		"at level %i, at least one seed in ten catches a solution that %s",
		(number, title) => {
			const { mistakes, exploits } = programs[name];
			const source = sourceOf(name, { ...mistakes, ...exploits }[title]?.program);
			const setup = prepareLevel(name, source, levelsOf(name)[number - 1]!);
			const seeds = seedCount(30, 200);
			let failureCount = 0;
			// Secret seeds begin at a million.
			for (let offset = 0; offset < seeds && failureCount < seeds / 10; offset++)
				if (!passesSeed(setup, 1_000_000 + offset)) failureCount++;
			expect(failureCount).toBe(seeds / 10);
		},
	);

	test("the lower levels add only kinds of faults that the full test adds too", () => {
		const { kinds = [] } = describeLab(exerciseLab(name, starterOf(name)).text).search ?? {};
		expect(kinds).toEqual(expect.arrayContaining(levelsOf(name).flatMap((level) => level.test?.kinds ?? [])));
	});

	test("the reference solution passes the lower levels", () => {
		expectOutcomes(name, solutionOf(name), [passes, passes]);
	});

	test.each([
		["the starter code", starterOf(name)],
		["a program that does nothing", sourceOf(name, "")],
		["an endless loop", sourceOf(name, "while (true);")],
	])("%s earns no level", (_title, source) => {
		expectOutcomes(name, source, [failsWith(1), failsWith(1)]);
	});

	test.each(Object.entries(expectedLevels[name]))("a solution that %s earns the expected levels", (title, expected) => {
		const { mistakes, exploits } = programs[name];
		expectOutcomes(name, sourceOf(name, { ...mistakes, ...exploits }[title]?.program), expected);
	});
});
