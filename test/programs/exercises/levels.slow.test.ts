/**
 * Which levels of the built-in exercises a program earns. exercises.slow.test.ts shows that every wrong program here
 * fails the full test, which is the last level.
 */
import { describe, expect, test } from "vitest";
import { testSpec } from "../../../src/application/batch/test-spec.ts";
import { type Level, levelSpec } from "../../../src/application/lesson/level.ts";
import { executeInline } from "../../../src/main/batch/headless-run.ts";
import { runSeed } from "../../../src/main/batch/search-job.ts";
import { prepareSearch } from "../../../src/main/batch/search-setup.ts";
import { describeLab } from "../../../src/shared/lab/compile.ts";
import {
	type ExerciseName,
	exerciseLab,
	exerciseNames,
	levelsOf,
	programs,
	solutionOf,
	sourceOf,
	starterOf,
} from "./exercise-cases.ts";

/** Every expected failure occurs with one of these. */
const seeds = [1, 2, 3, 4, 6, 8, 24, 28];

/** Runs only the seeds, because shrinking the failures would take most of the time. */
function earnedLevels(name: ExerciseName, source: string): readonly string[] {
	const lab = exerciseLab(name, source);
	const isPassed = (level: Level): boolean => {
		const setup = prepareSearch(lab, levelSpec(testSpec(describeLab(lab.text).search), level));
		return seeds.every((seed) => {
			const result = executeInline(runSeed(setup, seed));
			return result.status === "finished" && result.failure === null && result.undecidedRuns === 0;
		});
	};
	return levelsOf(name)
		.slice(0, -1)
		.filter(isPassed)
		.map(({ id }) => id);
}

/** By the title of a mistake or an exploit. The comments give the reasons. */
const expectedLevels: { readonly [name in ExerciseName]: { readonly [title: string]: readonly string[] } } = {
	"at-most-once": {
		// Only a crash loses a write.
		"does not sync": ["no-faults", "lost-messages"],
		// The bank answers in time unless a message is lost or late.
		"retries the bank": ["no-faults"],
		// A customer repeats a payment before a slow bank has answered, even without a fault.
		"remembers only finished payments": [],
		// Safe, but without progress.
		"never charges": [],
		"gives no receipts until the faults end": [],
	},
	"lamport-clocks": {
		"does not sync": ["no-faults", "partitions"],
		// A central counter is a correct clock while every node reaches it.
		"asks one node for every timestamp": ["no-faults"],
		"ignores the sender's time": [],
		"sends no messages": [],
		"subtracts the lab's offsets from its wall clock": [],
	},
	"load-balancer": {
		// Its retries still answer every request.
		"has no health checks": ["no-faults", "retries"],
		"never retries": ["no-faults"],
		// It hides crashes, but does not share the requests.
		"prefers the first backend": ["retries"],
		"always refuses": [],
		"makes up results": [],
	},
	broadcast: {
		// Its tries span 1 s, and the partition at most 500 ms.
		"tries three times": ["no-faults", "short-partition"],
		"never retries": ["no-faults"],
		// It cannot answer during a partition.
		"waits for its peers before it answers": ["no-faults"],
		"always refuses": [],
		"sends nothing until the added faults have ended": [],
	},
	"leader-election": {
		"does not sync": ["crashed-leader", "partitions"],
		// A crashed leader does not answer, but one that is cut off does.
		"trusts that it still leads": ["crashed-leader"],
		// Neither replaces a leader.
		"has a fixed leader": [],
		"needs every vote": [],
		"never leads": [],
		"picks the leader by a timetable": [],
	},
	register: {
		"does not sync": ["no-faults", "partitions"],
		// Both are linearizable, but need a certain node.
		"keeps everything on one node": ["no-faults"],
		"waits for all replicas": ["no-faults"],
		// Waiting is enough while no message is lost.
		"gossips and waits instead of asking a majority": ["no-faults"],
		"stalls each request, and waits instead of writing back": ["no-faults"],
		// Messages overtake each other even without a fault.
		"reads only its own copy": [],
		"always refuses": [],
		"refuses until the added faults have ended": [],
	},
};

describe.each(exerciseNames)("%s", (name) => {
	test("the lower levels add only kinds of faults that the full test adds too", () => {
		const { kinds = [] } = describeLab(exerciseLab(name, starterOf(name)).text).search ?? {};
		expect(kinds).toEqual(expect.arrayContaining(levelsOf(name).flatMap((level) => level.test?.kinds ?? [])));
	});

	test("the reference solution passes the lower levels", () => {
		expect(earnedLevels(name, solutionOf(name))).toHaveLength(2);
	});

	test.each([
		["the starter code", starterOf(name)],
		["a program that does nothing", sourceOf(name, "")],
		["an endless loop", sourceOf(name, "while (true);")],
	])("%s earns no level", (_title, source) => {
		expect(earnedLevels(name, source)).toEqual([]);
	});

	test.each(Object.entries(expectedLevels[name]))("a solution that %s earns the levels %j", (title, expected) => {
		const { mistakes, exploits } = programs[name];
		expect(earnedLevels(name, sourceOf(name, { ...mistakes, ...exploits }[title]?.program))).toEqual(expected);
	});
});
